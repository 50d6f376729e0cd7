/**
 * Tab completion and the grey syntax hint of the console, based on the list of commands that the
 * simulation worker reports.
 */
import type { CommandHelp } from '../../protocol/CommandHelp.ts';

/**
 * Returns the command names that start with the typed text, ignoring case. The results are in upper
 * case.
 */
export function completionsOf(typed: string, commands: readonly CommandHelp[]): readonly string[] {
  const start = typed.trimStart().toUpperCase().replace(/\s+/g, ' ');
  if (start === '') return [];
  return commands.map((one) => one.name.toUpperCase()).filter((name) => name.startsWith(start));
}

/**
 * Returns the syntax hint for a partly typed command: the arguments that have not been typed yet,
 * or '' if there are none. The command is identified by the longest command name that the line
 * starts with.
 */
export function hintFor(typed: string, commands: readonly CommandHelp[]): string {
  const words = typed.trimStart().split(/\s+/);
  const line = words.join(' ').toUpperCase();
  const known = commands
    .filter(({ name }) => line === name.toUpperCase() || line.startsWith(`${name.toUpperCase()} `))
    .sort((a, b) => b.name.length - a.name.length)[0];
  if (!known || known.syntax === '') return '';
  const given = words.length - known.name.split(' ').length - (words.at(-1) === '' ? 1 : 0);
  const rest = splitSyntax(known.syntax).slice(Math.max(0, given));
  if (rest.length === 0) return '';
  return (typed.endsWith(' ') ? '' : ' ') + rest.join(' ');
}

/** Splits a syntax line into its top-level parts, without splitting inside brackets. */
function splitSyntax(syntax: string): readonly string[] {
  const parts: string[] = [];
  let depth = 0;
  let part = '';
  for (const char of syntax) {
    if (char === '[') depth++;
    if (char === ']') depth--;
    if (char === ' ' && depth === 0) {
      if (part) parts.push(part);
      part = '';
    } else part += char;
  }
  return part ? [...parts, part] : parts;
}
