/**
 * Run files that were written without a checksum for any order of names, and then sorted by a tool.
 *
 * Whoever writes a run gives its names one and the same order, so writing it again shows whether it is whole. Only the
 * order of directives was the person's own: with a few of them, each is tried.
 */
import type { Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import {
  packRun,
  readPackedRun,
  type OpenedRun,
  type PackedRun,
  type RunReader,
} from './packedRun.ts';

/** Characters to look through, all orders together: a second's work. */
const WORK_MAX = 100_000_000;

/** @returns null when no order gives what was written */
export function readSortedRun(
  run: unknown,
  reader: RunReader,
  isWhole: (packed: PackedRun) => boolean,
): Result<OpenedRun, RequestError> | null {
  const opened = readPackedRun(run, 2, reader);
  if (!opened.ok || opened.value.run.outcome === null) return null;
  const { run: read, dropped } = opened.value;
  const { outcome, setup } = read;
  let left = WORK_MAX;
  const chars = JSON.stringify(run).length;
  for (const directives of ordersOf(Object.entries(setup.config))) {
    const inOrder = { ...setup, config: Object.fromEntries(directives) };
    const tried = { ...read, outcome: outcome as NonNullable<typeof outcome>, setup: inOrder };
    if (isWhole(packRun(tried))) return { ok: true, value: { run: tried, dropped } };
    left -= chars;
    if (left < 0) return null;
  }
  return null;
}

/** Every order of a list, its own first. */
function* ordersOf<T>(list: readonly T[]): Generator<readonly T[]> {
  if (list.length < 2) return yield list;
  for (const [at, first] of list.entries())
    for (const rest of ordersOf(list.toSpliced(at, 1))) yield [first, ...rest];
}
