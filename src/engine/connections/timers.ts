/**
 * Timers of the clients' process. The event's `slot` encodes a kind and an index, and a stamp
 * identifies stale timers.
 */
import type { World } from '../kernel/World.ts';

export const TimerKind = {
  tick: 0,
  /**
   * A client's next batch is due. The index is the client, and the stamp is the workload's
   * generation.
   */
  batch: 1,
  /** Retries a client's operations after back-off. Index and stamp are as for `batch`. */
  retry: 2,
  refresh: 3,
  replay: 4,
  /** A paced writer's next step. The index is the writer, and the stamp is its step. */
  paced: 5,
  bound: 6,
  console: 7,
  /** Repeats the cluster ready check. The stamp is the replay's generation. */
  readyCheck: 8,
  /**
   * Resumes the master search, either with the same Sentinel (index 0) or from the first Sentinel
   * (index 1). The stamp is the search's step.
   */
  search: 9,
  /**
   * Wakes a sleeping `redis-cli --cluster` job. The index is its console, and the stamp is its
   * reply count.
   */
  operator: 10,
  /** A mixed client's next operation or retry. The index is the client. */
  mixed: 11,
  /**
   * Rechecks a node that was loading. The index is the connection, and the stamp is its open time.
   */
  loadingCheck: 12,
} as const;

const INDEX_BITS = 20;

export function timerSlot(kind: number, index: number): number {
  return (kind << INDEX_BITS) | index;
}

type Timer = (world: World, index: number, stamp: number) => void;

const timers: (Timer | undefined)[] = [];

export function onTimer(kind: number, run: Timer): void {
  timers[kind] = run;
}

export function runTimer(world: World, slot: number, stamp: number): void {
  timers[slot >>> INDEX_BITS]?.(world, slot & ((1 << INDEX_BITS) - 1), stamp);
}
