/**
 * Records the intervals in which each shard's simulated clients were not served, because their
 * commands failed or got no reply. `analysis/outcome.ts` derives outages from these records.
 */
import type { Interruption } from '../../protocol/Interruption.ts';
import type { World } from '../kernel/World.ts';
import { keySlotOf } from '../keyspace/workloadKeys.ts';

/** The last successful command of each shard. */
interface LastSuccess {
  /** Time in µs, or -1 if no command has succeeded. */
  readonly atUs: Float64Array;
  /** The latency of the last successful command, in µs. */
  readonly latencyUs: Float64Array;
}

export interface Interruptions {
  /**
   * The last successful command of any kind, and the last successful write. They are tracked
   * separately because a master can serve reads while writes are blocked.
   */
  readonly lastOk: LastSuccess;
  readonly lastWrite: LastSuccess;
  /** Ongoing interruptions, by shard. */
  readonly open: Map<number, OpenInterruption>;
  /** Finished interruptions, oldest first. */
  readonly ended: Interruption[];
}

interface OpenInterruption {
  readonly lastOkUs: number;
  readonly fromUs: number;
  /**
   * If true, only a successful write ends the interruption, because a master can serve reads while
   * it rejects writes.
   */
  hasFailedWrite: boolean;
  /** Time of the first success since the last failure, or -1 if there is none yet. */
  firstOkUs: number;
}

/**
 * A slow reply counts as a service interruption if its latency is at least `STALL_US` and also
 * `STALL_FACTOR` times the latency of the shard's previous command.
 */
const STALL_US = 100_000;
const STALL_FACTOR = 4;
/**
 * Grace period at startup, when clients may connect to a replica before they find the master. If
 * their first write succeeds within this period, the earlier errors do not count as an outage.
 */
const STARTUP_US = 1_000_000;
/**
 * Maximum number of finished interruptions that are stored. Above this limit, the shortest are
 * dropped.
 */
const ENDED_MAX = 256;

export function createInterruptions(shards: number): Interruptions {
  const none = (): LastSuccess => ({
    atUs: new Float64Array(shards).fill(-1),
    latencyUs: new Float64Array(shards),
  });
  return { lastOk: none(), lastWrite: none(), open: new Map(), ended: [] };
}

export function noteServed(world: World, shard: number, startedUs: number, isWrite: boolean): void {
  const { interruptions } = world.clients.metrics;
  const { nowUs } = world;
  const open = interruptions.open.size === 0 ? undefined : interruptions.open.get(shard);
  if (open !== undefined) {
    if (open.firstOkUs < 0) open.firstOkUs = nowUs;
    if (isWrite || !open.hasFailedWrite) {
      interruptions.open.delete(shard);
      const { lastOkUs, fromUs, firstOkUs: toUs } = open;
      const isStartup = isWrite && nowUs < STARTUP_US && interruptions.lastWrite.atUs[shard] === -1;
      if (!isStartup) keep(interruptions, { shard, lastOkUs, fromUs, toUs });
    }
  } else if (nowUs - startedUs >= STALL_US) {
    const stall = stallOf(interruptions, { shard, startedUs, isWrite }, nowUs);
    if (stall !== null) keep(interruptions, { ...stall, toUs: nowUs });
  }
  noteSuccess(interruptions.lastOk, shard, startedUs, nowUs);
  if (isWrite) noteSuccess(interruptions.lastWrite, shard, startedUs, nowUs);
}

function noteSuccess(last: LastSuccess, shard: number, startedUs: number, nowUs: number): void {
  last.atUs[shard] = nowUs;
  last.latencyUs[shard] = nowUs - startedUs;
}

export function noteFailed(world: World, shard: number, startedUs: number, isWrite: boolean): void {
  const { interruptions } = world.clients.metrics;
  const lastOkUs = interruptions.lastOk.atUs[shard] ?? -1;
  // Errors before the shard's first successful command are part of startup, not an interruption.
  if (lastOkUs < 0) return;
  let open = interruptions.open.get(shard);
  if (open === undefined) {
    open = {
      lastOkUs,
      fromUs: Math.max(lastOkUs, startedUs),
      hasFailedWrite: false,
      firstOkUs: -1,
    };
    interruptions.open.set(shard, open);
  }
  open.hasFailedWrite ||= isWrite;
  open.firstOkUs = -1;
}

interface Waiting {
  readonly shard: number;
  readonly startedUs: number;
  readonly isWrite: boolean;
}

function stallOf(
  { lastOk, lastWrite }: Interruptions,
  { shard, startedUs, isWrite }: Waiting,
  nowUs: number,
): Interruption | null {
  const { atUs, latencyUs } = isWrite ? lastWrite : lastOk;
  const lastUs = atUs[shard] ?? -1;
  const hasServed = (lastOk.atUs[shard] ?? -1) >= 0;
  const fromUs = Math.max(lastUs, startedUs);
  const leastUs = Math.max(STALL_US, STALL_FACTOR * (latencyUs[shard] ?? 0));
  return !hasServed || nowUs - fromUs < leastUs
    ? null
    : { shard, lastOkUs: lastUs < 0 ? fromUs : lastUs, fromUs, toUs: -1 };
}

function keep({ ended }: Interruptions, interruption: Interruption): void {
  ended.push(interruption);
  if (ended.length <= ENDED_MAX) return;
  const lengths = ended.map(({ fromUs, toUs }) => toUs - fromUs);
  ended.splice(lengths.indexOf(Math.min(...lengths)), 1);
}

/** Lists the finished interruptions, then the ongoing ones. Has no side effects. */
export function listInterruptions({ clients, nowUs }: World): readonly Interruption[] {
  const { metrics, load, slotShard } = clients;
  const { interruptions } = metrics;
  const current = new Map<number, Interruption>();
  for (const [op, startedUs] of load.startedUs.entries()) {
    if (startedUs < 0 || nowUs - startedUs < STALL_US) continue;
    const shard = slotShard[keySlotOf(load.key[op] as number)] as number;
    const isWrite = load.isWrite[op] === 1;
    const stall = stallOf(interruptions, { shard, startedUs, isWrite }, nowUs);
    if (stall !== null && stall.fromUs < (current.get(shard)?.fromUs ?? Infinity))
      current.set(shard, stall);
  }
  for (const [shard, { lastOkUs, fromUs }] of interruptions.open)
    current.set(shard, { shard, lastOkUs, fromUs, toUs: -1 });
  return [...interruptions.ended, ...current.values()];
}
