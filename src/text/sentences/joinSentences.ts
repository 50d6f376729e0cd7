/**
 * Joins whole sentences, without empty and repeated ones. Chinese needs no space after a full stop, or
 * around a placeholder that was filled with Chinese words instead of a name.
 */
export function joinSentences(sentences: readonly string[]): string {
  const shown = [...new Set(sentences)].filter((sentence) => sentence !== '');
  return shown.join(' ').replaceAll(/(?<=。) |(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '');
}

/**
 * Splits a paragraph without losing a character. An English sentence that begins in lower case, as with
 * the name of a directive, stays with the previous one.
 */
export function splitSentences(text: string): readonly string[] {
  return text.split(/(?<=[.?] )(?=\p{Lu})|(?<=。)(?![”）」])(?=.*\S)/u);
}
