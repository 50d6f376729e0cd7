/** Joins whole sentences, without empty and repeated ones. A Chinese full stop needs no space after it. */
export function joinSentences(sentences: readonly string[]): string {
  const shown = [...new Set(sentences)].filter((sentence) => sentence !== '');
  return shown.join(' ').replaceAll('。 ', '。');
}
