/**
 * Records when the simulated clients of each shard were not served: their commands failed, or waited without a reply.
 * `analysis/outcome.ts` makes outages of these records.
 */
import type { Interruption } from '../../protocol/Summary.ts';
import type { World } from '../kernel/World.ts';
import { keySlotOf } from './keys.ts';

export interface Interruptions {
  /** By shard: when a command last succeeded, µs; -1 = none has yet. */
  readonly lastOkUs: Float64Array;
  /** By shard: how long that command took, µs. */
  readonly lastLatencyUs: Float64Array;
  /** By shard. */
  readonly open: Map<number, OpenInterruption>;
  /** Oldest first. */
  readonly ended: Interruption[];
}

interface OpenInterruption {
  readonly lastOkUs: number;
  readonly fromUs: number;
  /** Then only a successful write ends it: a master can serve reads while it rejects writes. */
  hasFailedWrite: boolean;
  /** The first success since the last failure; -1 = none yet. */
  firstOkUs: number;
}

/** A wait counts from this length on, and only if it is several times as long as the shard's previous command took. */
const STALL_US = 100_000;
const STALL_FACTOR = 4;
/** Beyond this many, the shortest are forgotten. */
const ENDED_MAX = 256;

export function createInterruptions(shards: number): Interruptions {
  const lastOkUs = new Float64Array(shards).fill(-1);
  return { lastOkUs, lastLatencyUs: new Float64Array(shards), open: new Map(), ended: [] };
}

export function noteServed(world: World, shard: number, startedUs: number, isWrite: boolean): void {
  const { interruptions } = world.clients.metrics;
  const { nowUs } = world;
  const open = interruptions.open.size === 0 ? undefined : interruptions.open.get(shard);
  if (open !== undefined) {
    if (open.firstOkUs < 0) open.firstOkUs = nowUs;
    if (isWrite || !open.hasFailedWrite) {
      interruptions.open.delete(shard);
      keep(interruptions, {
        shard,
        lastOkUs: open.lastOkUs,
        fromUs: open.fromUs,
        toUs: open.firstOkUs,
      });
    }
  } else if (nowUs - startedUs >= STALL_US) {
    const stall = stallOf(interruptions, shard, startedUs, nowUs);
    if (stall !== null) keep(interruptions, { ...stall, toUs: nowUs });
  }
  interruptions.lastOkUs[shard] = nowUs;
  interruptions.lastLatencyUs[shard] = nowUs - startedUs;
}

export function noteFailed(world: World, shard: number, startedUs: number, isWrite: boolean): void {
  const { interruptions } = world.clients.metrics;
  const lastOkUs = interruptions.lastOkUs[shard] ?? -1;
  // A deployment that is still starting has not been interrupted.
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

function stallOf(
  { lastOkUs, lastLatencyUs }: Interruptions,
  shard: number,
  startedUs: number,
  nowUs: number,
): Interruption | null {
  const lastUs = lastOkUs[shard] ?? -1;
  const fromUs = Math.max(lastUs, startedUs);
  const leastUs = Math.max(STALL_US, STALL_FACTOR * (lastLatencyUs[shard] ?? 0));
  return lastUs < 0 || nowUs - fromUs < leastUs
    ? null
    : { shard, lastOkUs: lastUs, fromUs, toUs: -1 };
}

function keep({ ended }: Interruptions, interruption: Interruption): void {
  ended.push(interruption);
  if (ended.length <= ENDED_MAX) return;
  const lengths = ended.map(({ fromUs, toUs }) => toUs - fromUs);
  ended.splice(lengths.indexOf(Math.min(...lengths)), 1);
}

/** Those that have ended, then those that go on. Changes nothing. */
export function listInterruptions({ clients, nowUs }: World): readonly Interruption[] {
  const { metrics, load, slotShard } = clients;
  const { interruptions } = metrics;
  const current = new Map<number, Interruption>();
  for (const [op, startedUs] of load.startedUs.entries()) {
    if (startedUs < 0 || nowUs - startedUs < STALL_US) continue;
    const shard = slotShard[keySlotOf(load.key[op] as number)] as number;
    const stall = stallOf(interruptions, shard, startedUs, nowUs);
    if (stall !== null && stall.fromUs < (current.get(shard)?.fromUs ?? Infinity))
      current.set(shard, stall);
  }
  for (const [shard, { lastOkUs, fromUs, firstOkUs }] of interruptions.open)
    current.set(shard, { shard, lastOkUs, fromUs, toUs: firstOkUs });
  return [...interruptions.ended, ...current.values()];
}
