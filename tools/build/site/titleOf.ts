/** The first heading of a document. */
export function titleOf(markdown = ''): string {
  return /^# (.*)/.exec(markdown)?.[1] ?? '';
}
