/** Splits a line among the variables of `read`. */
import { splitFields, textOf } from './fields.ts';
import type { Shell } from './Shell.ts';

/** @param isUnknown whether the line may have any number of words */
export function assignLine(
  shell: Shell,
  line: string,
  names: readonly string[],
  array: string | undefined,
  isUnknown = false,
): void {
  const fields = splitFields(shell, [{ kind: 'expanded', text: line }]).map(textOf);
  if (array !== undefined) shell.set(array, fields);
  else if (names.length === 0) shell.set('REPLY', [line]);
  else
    for (const [at, name] of names.entries()) {
      const isRest = at === names.length - 1 && fields.length > names.length;
      const own = isRest ? restOf(shell, line, fields.slice(0, at)) : (fields[at] ?? '');
      shell.set(name, [names.length > 1 && isUnknown ? line : own]);
    }
}

/** The last variable of `read` gets the rest of the line, with its separators. */
function restOf(shell: Shell, line: string, taken: readonly string[]): string {
  const separators = shell.get('IFS') ?? ' \t\n';
  const isSpace = (at: number): boolean =>
    /[ \t\n]/.test(line.charAt(at)) && separators.includes(line.charAt(at));
  let from = 0;
  let to = line.length;
  while (isSpace(from)) from++;
  for (const field of taken) {
    for (from += field.length; isSpace(from);) from++;
    if (separators.includes(line.charAt(from))) from++;
    while (isSpace(from)) from++;
  }
  while (to > from && isSpace(to - 1)) to--;
  return line.slice(from, to);
}
