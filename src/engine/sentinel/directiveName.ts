const PREFIX = 'sentinel ';

export function isSentinelDirective(name: string): boolean {
  return name.startsWith(PREFIX);
}

/**
 * Splits a line into its arguments after `sentinel`. The value may contain spaces unless it is an
 * address.
 */
export function argumentsOf(name: string, value: string): string[] {
  const words = name.slice(PREFIX.length).split(' ').filter(isWord);
  if (value === '') return words;
  return [...words, ...(words[0] === 'monitor' ? value.split(' ').filter(isWord) : [value])];
}

/**
 * Filters out the empty strings between consecutive spaces, which occur where a host name did not
 * resolve.
 */
function isWord(text: string): boolean {
  return text !== '';
}
