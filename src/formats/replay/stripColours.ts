/** The codes by which a terminal colours; in a value they would be written as \x1b. */
const COLOURS = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g');

/** Text as it was copied from a terminal, without its colours. */
export function stripColours(text: string): string {
  return text.replaceAll(COLOURS, '');
}
