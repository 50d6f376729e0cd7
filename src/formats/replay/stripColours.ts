/**
 * ANSI colour codes. A value cannot contain them literally, because the escape character is printed
 * as \x1b.
 */
const COLOURS = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g');

/** Removes ANSI colour codes from text copied from a terminal. */
export function stripColours(text: string): string {
  return text.replaceAll(COLOURS, '');
}
