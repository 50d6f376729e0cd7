/** Keeps the cells of the last-writes chart still for long enough to be read and pointed at. */
import type { LastWrites } from '../../../protocol/LastWrites.ts';

export interface HeldCells {
  readonly writes: LastWrites;
  /** Whether writes arrive too fast to show each one, so that the cells are periodic samples. */
  readonly isSampled: boolean;
  /** When the cells were taken, in real time. */
  readonly takenMs: number;
}

export interface Viewing {
  readonly nowMs: number;
  readonly isPlaying: boolean;
  readonly isPointedAt: boolean;
}

const SAMPLE_MS = 500;
/** The cells are sampled once this many writes arrive between two updates. */
const FAST_WRITES = 4;

/** The counts beside the cells are always current, and so is any change of role or of status. */
export function holdCells(held: HeldCells | null, next: LastWrites, viewing: Viewing): HeldCells {
  const { nowMs, isPlaying, isPointedAt } = viewing;
  if (held === null || !isPlaying) return { writes: next, isSampled: false, takenMs: nowMs };
  const isEarly = isPointedAt || (held.isSampled && nowMs - held.takenMs < SAMPLE_MS);
  if (shapeOf(next) !== shapeOf(held.writes)) return { ...held, writes: next, takenMs: nowMs };
  if (!isEarly) {
    const isSampled = newestNumber(next) - newestNumber(held.writes) >= FAST_WRITES;
    return { writes: next, isSampled, takenMs: nowMs };
  }
  const rows = next.rows.map((row, at) => {
    const { shared, cells } = held.writes.rows[at] ?? row;
    return { ...row, shared, cells };
  });
  return { ...held, writes: { ...next, rows } };
}

function shapeOf({ shard, isForked, typed, rows }: LastWrites): string {
  const states = rows.map(({ node, kind, atRisk, lost }) => [node, kind, atRisk > 0, lost > 0]);
  return [shard, isForked, typed?.serial, states].join();
}

function newestNumber({ rows }: LastWrites): number {
  return Math.max(0, ...rows.map(({ cells }) => cells.at(-1)?.number ?? 0));
}
