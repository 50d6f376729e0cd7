/** A fix, as edits of the user's files. */
import { REDACTED } from '../../formats/redact.ts';
import { hideSpans } from '../secrets/secretSpans.ts';

/** Replaces the text between two offsets of a cleaned file. */
export interface TextEdit {
  readonly file: string;
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export interface Change {
  /** The keys and directives that are set, such as `replica.replicaCount: 3`. */
  readonly settings: readonly string[];
  readonly edits: readonly TextEdit[];
}

/** Returns null if there is no change. Equal edits, as for pods that share a file, count once. */
export function joinChanges(changes: readonly (Change | null | undefined)[]): Change | null {
  const edits = new Map(
    changes.flatMap((one) => one?.edits ?? []).map((edit) => [JSON.stringify(edit), edit]),
  );
  const settings = new Set(changes.flatMap((one) => one?.settings ?? []));
  return edits.size === 0 ? null : { settings: [...settings], edits: [...edits.values()] };
}

/** Like `joinChanges`, but returns null unless every change is possible. */
export function joinAll(changes: readonly (Change | null)[]): Change | null {
  return changes.includes(null) ? null : joinChanges(changes);
}

/** If two insertions have the same offset, the more indented one comes first, because it belongs to the inner map. */
export function applyEdits(text: string, edits: readonly TextEdit[]): string {
  const indentOf = (edit: TextEdit): number => /^\n */.exec(edit.text)?.[0].length ?? Infinity;
  return edits
    .toSorted((a, b) => b.from - a.from || indentOf(a) - indentOf(b))
    .reduce((now, edit) => now.slice(0, edit.from) + edit.text + now.slice(edit.to), text);
}

const SECRET = /pass|auth|secret|token|\buser\b|\s-a\s|:\/\/[^/\s]*@/i;
const LINE_MAX = 200;

/**
 * Returns a line of a diff. Of a line that is long or may contain a password, only the parts that differ from
 * `other` are shown, each after the word whose value it is.
 */
function shownLine(line: string, other = ''): string {
  if (line.length <= LINE_MAX && !SECRET.test(line)) return line;
  const [own = [], others = []] = [line, other].map((text) =>
    text.split(/(?<=[\s,[{:])(?!\s)|(?=\\n)/),
  );
  const parts = hunksOf(own, others, 0, 0).flatMap(({ oldStart, removed, added }) => {
    const changed = removed.join('').trim();
    if (changed === '') return [];
    // A fix adds only `masterauth` with a password, and the values that it replaces are single words.
    if (SECRET.test(changed))
      return `${/-{0,2}masterauth/.exec(changed)?.[0] ?? ''} ${REDACTED}`.trim();
    const key = own.slice(0, oldStart).findLast((word) => /\w/.test(word)) ?? '';
    // The word before `NAME=value` belongs to another setting, and may be its password.
    const isValue = removed.length === added.length && !/^-|[=:]/.test(changed);
    return isValue && !SECRET.test(key) ? key + changed : changed;
  });
  return `${/^\s*/.exec(line)?.[0]}${['', ...parts, ''].join(' … ').trim()}`;
}

/** Returns the numbers of equal items at the start and at the end of two lists. */
function commonEnds(a: readonly string[], b: readonly string[]): readonly [number, number] {
  const shorter = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shorter && a[head] === b[head]) head++;
  while (head + tail < shorter && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  return [head, tail];
}

/** Returns a unified diff without context lines and without passwords. */
export function diffOf(file: string, before: string, after: string): string {
  // A password may be on another line than its option, so the whole file is searched.
  const [old = [], edited = []] = [before, after].map((text) => hideSpans(text).split('\n'));
  const lines = hunksOf(old, edited, 0, 0).flatMap((hunk) => {
    const range = (start: number, { length }: readonly string[]) =>
      `${start + Number(length > 0)},${length}`;
    return [
      `@@ -${range(hunk.oldStart, hunk.removed)} +${range(hunk.newStart, hunk.added)} @@`,
      ...hunk.removed.map((line, at) => `-${shownLine(line, hunk.added[at])}`),
      ...hunk.added.map((line, at) => `+${shownLine(line, hunk.removed[at])}`),
    ];
  });
  return [`--- ${file}`, `+++ ${file}`, ...lines].join('\n');
}

interface Hunk {
  readonly oldStart: number;
  readonly newStart: number;
  readonly removed: readonly string[];
  readonly added: readonly string[];
}

/** Skips the common lines at both ends, and splits the rest at a line that each side has once. */
function hunksOf(
  a: readonly string[],
  b: readonly string[],
  oldAt: number,
  newAt: number,
): readonly Hunk[] {
  const [head, tail] = commonEnds(a, b);
  const [removed, added] = [a.slice(head, a.length - tail), b.slice(head, b.length - tail)];
  const [oldStart, newStart] = [oldAt + head, newAt + head];
  const isOnce = (lines: readonly string[], line: string): boolean =>
    lines.includes(line) && lines.indexOf(line) === lines.lastIndexOf(line);
  const anchor = removed.find((line) => isOnce(removed, line) && isOnce(added, line));
  if (anchor === undefined)
    return removed.length + added.length === 0 ? [] : [{ oldStart, newStart, removed, added }];
  const [i, j] = [removed.indexOf(anchor), added.indexOf(anchor)];
  return [
    ...hunksOf(removed.slice(0, i), added.slice(0, j), oldStart, newStart),
    ...hunksOf(removed.slice(i), added.slice(j), oldStart + i, newStart + j),
  ];
}
