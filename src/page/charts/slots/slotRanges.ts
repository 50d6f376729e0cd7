/**
 * Converts the table of slot owners to contiguous ranges that each have one owner, and counts the
 * slots per owner. The results are used to draw the slot map and its legend.
 */
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';

export interface SlotRun {
  readonly from: number;
  /** The last slot, inclusive. */
  readonly to: number;
  /** The owner's node index, or -1 if unassigned. */
  readonly owner: number;
}

export interface SlotOwner {
  readonly owner: number;
  readonly count: number;
  readonly runs: readonly SlotRun[];
}

/**
 * Merges consecutive slots with the same owner into ranges, and returns the ranges in slot order.
 * The result is empty if `owners` is empty, which happens when no panel has requested slot
 * ownership data from the simulation.
 */
export function slotRuns(owners: ArrayLike<number>): SlotRun[] {
  const runs: SlotRun[] = [];
  const count = Math.min(SLOT_COUNT, owners.length);
  for (let from = 0; from < count;) {
    const owner = owners[from] ?? -1;
    let to = from;
    while (to + 1 < count && owners[to + 1] === owner) to++;
    runs.push({ from, to, owner });
    from = to + 1;
  }
  return runs;
}

/** Groups slot ranges by owner, in node order, with unassigned slots last. */
export function slotOwners(runs: readonly SlotRun[]): SlotOwner[] {
  return [...Map.groupBy(runs, ({ owner }) => owner)]
    .map(([owner, list]) => ({
      owner,
      runs: list,
      count: list.reduce((sum, run) => sum + run.to - run.from + 1, 0),
    }))
    .sort((a, b) => rank(a.owner) - rank(b.owner));
}

/**
 * Returns the slot ranges whose owner differs between two tables, each with its owner in the second
 * table. The result is empty if either table is empty.
 */
export function slotDifferences(left: ArrayLike<number>, right: ArrayLike<number>): SlotRun[] {
  if (left.length !== right.length) return [];
  return slotRuns(right).flatMap((run) => splitByDifference(left, run));
}

function splitByDifference(left: ArrayLike<number>, run: SlotRun): SlotRun[] {
  const parts: SlotRun[] = [];
  for (let from = run.from; from <= run.to; from++) {
    if (left[from] === run.owner) continue;
    let to = from;
    while (to < run.to && left[to + 1] !== run.owner) to++;
    parts.push({ from, to, owner: run.owner });
    from = to;
  }
  return parts;
}

/** Formats a slot range as CLUSTER NODES does: `0-5460`, or `7` for a single slot. */
export function rangeText(run: Pick<SlotRun, 'from' | 'to'>): string {
  return run.from === run.to ? String(run.from) : `${run.from}-${run.to}`;
}

/** @param ranges comma-separated slot ranges, such as `0-5460,7000` */
export function parseRanges(ranges: string): readonly (readonly [first: number, last: number])[] {
  return ranges.split(',').map((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return [first, last];
  });
}

function rank(owner: number): number {
  return owner < 0 ? Number.MAX_SAFE_INTEGER : owner;
}
