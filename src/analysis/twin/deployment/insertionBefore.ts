export interface Insertion {
  readonly index: number;
  readonly text: string;
}

/**
 * Returns the text that adds a directive before the first `--option` of a command, in the syntax
 * of that command: words of a string, items of a block list, or items of a list in brackets.
 *
 * @param directive words that need no quotes in a shell, such as `appendonly yes`
 */
export function insertionBefore(area: string, option: string, directive: string): Insertion | null {
  const pattern = new RegExp(
    String.raw`(?<![^\s"'[(,])--${RegExp.escape(option)}(?![^\s"',\]])`,
    'gi',
  );
  for (const { index, 0: found } of area.matchAll(pattern)) {
    const lineStart = area.lastIndexOf('\n', index) + 1;
    const before = area.slice(lineStart, index);
    if (before.trimStart().startsWith('#')) continue;
    const quote = /["']$/.exec(before)?.[0] ?? '';
    const quoteStart = index - quote.length;
    const lead = area.slice(lineStart, quoteStart);
    // Without quotes, YAML reads `yes` and `5000` as other types than a string.
    const items = `--${directive}`.split(' ').map((word) => JSON.stringify(word));
    if (/^ *- +$/.test(lead))
      return { index: lineStart, text: items.map((item) => `${lead}${item}\n`).join('') };
    const end = index + found.length;
    if (/[[,]/.test(lead.trimEnd().slice(-1)) || area.startsWith(`${quote},`, end))
      return { index: quoteStart, text: `${items.join(', ')}, ` };
    const isQuotedAlone = quote !== '' && area[end] === quote;
    return { index: isQuotedAlone ? quoteStart : index, text: `--${directive} ` };
  }
  return null;
}
