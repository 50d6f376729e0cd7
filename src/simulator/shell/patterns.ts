/** Converts the shell's patterns and POSIX regular expressions to the syntax of RE2. */

const CLASSES: Readonly<Record<string, string>> = {
  space: '\t-\r ',
  blank: '\t ',
  digit: '0-9',
  xdigit: '0-9A-Fa-f',
  lower: 'a-z',
  upper: 'A-Z',
  alpha: 'A-Za-z',
  alnum: '0-9A-Za-z',
};
const BRACKET = String.raw`(?:\[:\w+:\]|[^\]]){0,200}?\]`;
const GLOB_PART = new RegExp(
  String.raw`\\.|\[(?:[!^]|(?![!^]))(?:\]|(?!\]))(?:\\.|\[:\w+:\]|[^\]\\[]|\[(?!:)){0,200}\]|.`,
  'gs',
);
const POSIX_PART = new RegExp(
  String.raw`\[(?:\^|(?!\^))(?:\]|(?!\]))${BRACKET}|\\?\{\d+(?:,\d*)?\\?\}|\\.|.`,
  'gs',
);

export function withClasses(set: string): string {
  return set.replaceAll(/\[:(\w+):\]/g, (whole, name: string) =>
    Object.hasOwn(CLASSES, name) ? (CLASSES[name] ?? '') : whole,
  );
}

/** Returns null for a class that is not supported. */
function bracketSource(bracket: string, hasEscapes: boolean): string | null {
  const [, negation = '', set = ''] = /^\[([!^]?)(.*)\]$/s.exec(bracket) ?? [];
  const plain = withClasses(set);
  if (/\[[:.=]|^:.*:$/.test(plain)) return null;
  const escaped = plain.replaceAll(hasEscapes ? /\\.|[[\]]/gs : /[[\]\\]/g, (part) =>
    /^\\\w$/.test(part) ? part.slice(1) : `\\${part.at(-1)}`,
  );
  return `[${negation === '!' && hasEscapes ? '^' : negation}${escaped}]`;
}

/** Escapes a literal for POSIX's extended syntax, which lacks the `\xNN` escapes of `RegExp.escape`. */
export function escapePattern(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

/** Converts a pattern such as `redis-[0-9]*`, or returns null if it is not supported. */
export function globSource(pattern: string): string | null {
  const parts = (pattern.match(GLOB_PART) ?? []).map((part) => {
    if (part === '*' || part === '?') return part === '*' ? '.*' : '.';
    if (part === '\\') return null;
    return /^\[./s.test(part) ? bracketSource(part, true) : escapePattern(part.at(-1) ?? '');
  });
  return parts.includes(null) ? null : parts.join('');
}

/**
 * In a basic expression, `( ) { } + ? |` are special only after a backslash, and `^` and `$` only at the ends.
 *
 * @returns null for a back-reference, or anything else that implementations read differently
 */
export function posixSource(pattern: string, isExtended: boolean): string | null {
  const tokens = (pattern.match(POSIX_PART) ?? []).map((part) => {
    if (isExtended || !/^\\?[(){}+?|]/.test(part)) return part;
    return part.startsWith('\\') ? part.replaceAll('\\', '') : escapePattern(part);
  });
  const parts = tokens.map((token, at) => {
    const [before = '(', after = ')'] = [tokens[at - 1], tokens[at + 1]];
    if (token.startsWith('[')) return token === '[' ? null : bracketSource(token, false);
    if (/^(?:[*+?]|\{.*)$/.test(token))
      return token === '{' || /^(?:[(|^$*+?]|\{.*|\\b)$/.test(before) ? null : token;
    if (token === '^' && !isExtended && !/^[(|]$/.test(before)) return '\\^';
    if (token === '$' && !isExtended && !/^[)|]$/.test(after)) return '\\$';
    if (!token.startsWith('\\')) return token;
    return /^\\(?:[sSwWb]|[^\w<>`'])/.test(token) ? token : null;
  });
  return parts.includes(null) ? null : parts.join('');
}
