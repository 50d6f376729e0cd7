/** Joins whole sentences, and skips empty ones. A Chinese full stop needs no space after it. */
export function joinSentences(sentences: readonly string[]): string {
  return sentences
    .filter((sentence) => sentence !== '')
    .join(' ')
    .replaceAll('。 ', '。');
}
