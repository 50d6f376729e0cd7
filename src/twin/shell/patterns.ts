/** Converts the shell's patterns and POSIX regular expressions to JavaScript's. */

export function escapeRegExp(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

/** Returns the source of a regular expression for a pattern such as `redis-[0-9]*`. */
export function globSource(pattern: string): string {
  return pattern.replaceAll(/\\(.)|\[[!^]?\]?[^\]]*\]|./gs, (part, escaped?: string) => {
    if (escaped !== undefined) return escapeRegExp(escaped);
    if (part === '*' || part === '?') return part === '*' ? '[^]*' : '[^]';
    return part.length > 1 ? withClasses(part.replace('[!', '[^')) : escapeRegExp(part);
  });
}

const CLASSES: Readonly<Record<string, string>> = {
  space: String.raw`\s`,
  blank: String.raw` \t`,
  digit: '0-9',
  lower: 'a-z',
  upper: 'A-Z',
  alpha: 'a-zA-Z',
  alnum: 'a-zA-Z0-9',
};

export function withClasses(pattern: string): string {
  return pattern.replaceAll(/\[:(\w+):\]/g, (whole, name: string) => CLASSES[name] ?? whole);
}

/**
 * In a basic expression, `( ) { } + ? |` are special only after a backslash, and `^` and `$` only at the ends.
 *
 * @returns null if JavaScript rejects the expression
 */
export function posixRegExp(pattern: string, isExtended: boolean, flags = ''): RegExp | null {
  const source = isExtended
    ? withClasses(pattern)
    : withClasses(pattern).replaceAll(
        /\[\^?\]?[^\]]*\]|\\.|[(){}+?|]|\$(?!$|\\[)|])|(?<!^|\\[(|])\^|^\*/g,
        (part) => {
          if (part.length === 1) return `\\${part}`;
          return /^\\[(){}+?|]$/.test(part) ? part.slice(1) : part;
        },
      );
  try {
    return new RegExp(source, flags);
  } catch {
    return null;
  }
}
