/** Splits an expanded word into fields, and replaces file patterns by the names that they match. */
import { baseName, folderOf } from '../paths.ts';
import { Pattern } from '../Pattern.ts';
import type { Shell } from './Shell.ts';
import { hasUnknown, hasUnknownOutput } from '../../twin/shell/Unknowns.ts';

/** Only `expanded` text is split, and `quoted` text is no pattern. A `break` separates the elements of `"$@"`. */
export interface Piece {
  readonly kind: 'quoted' | 'plain' | 'expanded' | 'break';
  readonly text: string;
}

export function textOf(pieces: readonly Piece[]): string {
  return pieces.map(({ text }) => text).join('');
}

export function patternOf(pieces: readonly Piece[]): string {
  const parts = pieces.map(({ kind, text }) =>
    kind === 'quoted' ? text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&') : text,
  );
  return parts.join('');
}

/** Source: POSIX, "Field Splitting". A separator that is not white space also ends an empty field. */
export function splitFields(shell: Shell, pieces: readonly Piece[]): readonly (readonly Piece[])[] {
  const { steps, progress } = shell.machine;
  const separators = shell.get('IFS') ?? ' \t\n';
  if (hasUnknown(separators)) shell.report('unsupported', 'IFS');
  const fields: Piece[][] = [];
  let field = [] as Piece[];
  let isAfterSpace = false;
  const end = (isSpace: boolean): void => {
    if (field.length > 0 || (!isSpace && !isAfterSpace)) fields.push(field);
    [field, isAfterSpace] = [[], isSpace && (isAfterSpace || field.length > 0)];
  };
  for (const piece of pieces) {
    const { kind, text } = piece;
    if (kind === 'break') end(true);
    else if (kind !== 'expanded') field.push(piece);
    else {
      steps.spend((text.length * (64 + separators.length)) / 128);
      let from = 0;
      for (let at = 0; at <= text.length; at++) {
        const character = text.charAt(at);
        if (hasUnknownOutput(character)) progress.lists.add(character);
        if (!separators.includes(character)) continue;
        if (at > from) field.push({ kind, text: text.slice(from, at) });
        if (character !== '') end(' \t\n'.includes(character));
        from = at + 1;
      }
    }
  }
  end(true);
  return fields;
}

/** A pattern that matches no known file stays as it is. */
export function matchingFiles(shell: Shell, field: readonly Piece[]): readonly string[] {
  const { files, steps } = shell.machine;
  const text = textOf(field);
  const isPattern = field.some((one) => one.kind !== 'quoted' && /[*?[]/.test(one.text));
  if (!isPattern || !/[*?\]]/.test(text) || shell.options.has('noglob')) return [text];
  const glob = patternOf(field);
  const start = text.slice(0, text.lastIndexOf('/') + 1);
  const pattern = Pattern.glob(baseName(glob), steps);
  if (/(?<!\\)[*?[]/.test(folderOf(glob)) && /^[\w./*?-]+$/.test(text))
    return [shell.unknown(text)];
  const names = files.list(shell.pathOf(start || '.')).map(baseName);
  if (pattern === null) return names.length === 0 ? [text] : [shell.unknown(text)];
  const found = names.filter(
    (name) => (!name.startsWith('.') || baseName(text).startsWith('.')) && pattern.test(name),
  );
  return found.length > 0 ? found.map((name) => start + name) : [text];
}
