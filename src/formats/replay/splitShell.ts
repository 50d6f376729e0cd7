/**
 * Splits a line of a shell script into words, as far as that needs no shell.
 *
 * Quotes and backslashes mean what they mean to sh. The line ends at a comment, at a pipe and where output is sent to a
 * file. What only a shell could know (variables, patterns, further commands) makes it null.
 */
export function splitShell(line: string): readonly string[] | null {
  const words: string[] = [];
  let word: string | null = null;
  for (let rest = line; rest !== '';) {
    const part = PARTS.find(({ pattern }) => pattern.test(rest));
    const [whole = '', text = ''] = part?.pattern.exec(rest) ?? [];
    if (part === undefined || whole === '') return null;
    if (part.kind === 'end' && (word === null || !whole.startsWith('#'))) break;
    if (part.kind === 'space') {
      if (word !== null) words.push(word);
      word = null;
    } else word = (word ?? '') + (part.kind === 'double' ? text.replaceAll(ESCAPED, '$1') : text);
    rest = rest.slice(whole.length);
  }
  return word === null ? words : [...words, word];
}

/** Escapes within double quotes; a backslash before anything else is itself. */
const ESCAPED = /\\(["\\$`])/g;

const PARTS = [
  { kind: 'space', pattern: /^[ \t]+/ },
  { kind: 'end', pattern: /^(?:\||\d?>|#|;\s*$|&\s*$)()/ },
  { kind: 'single', pattern: /^'([^']*)'/ },
  { kind: 'double', pattern: /^"((?:[^"\\$`]|\\.)*)"/ },
  { kind: 'escape', pattern: /^\\(.)/ },
  { kind: 'plain', pattern: /^([^\s'"\\|>#;&$`*?<()]+|#)/ },
] as const;
