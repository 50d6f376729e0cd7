/** Records when each shard finishes its startup, becomes unavailable and becomes available again. */
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import {
  UNAVAILABLE_ERRORS,
  type UnavailableReason,
} from '../../../../model/protocol/Availability.ts';
import type { ShardPhase, ShardRecord } from '../../clients/AvailabilityState.ts';
import { keepPeriod } from '../../clients/outages.ts';
import type { World } from '../../kernel/World.ts';
import type { FoundShard } from './unavailableShards.ts';

/**
 * The longest startup. It covers the two seconds in which a new cluster master rejects writes, and a
 * first full sync that `min-replicas-to-write` waits for. If a shard needs longer, all of that time
 * is an outage.
 */
export const STARTUP_US_MAX = 10 * SECOND_US;
/** The time that clients get after the startup, because they may try a replica before the master. */
export const GRACE_US = SECOND_US;

const NORMAL_AT_STARTUP: ReadonlySet<UnavailableReason> = new Set([
  'loading',
  'notMaster',
  'masterLinkDown',
  'clusterDown',
  'tooFewReplicas',
  'noOwner',
]);

export function recordShards(
  world: World,
  unavailable: ReadonlyMap<number, FoundShard>,
  atUs: number,
): void {
  const { shards } = world.availability;
  let isAnyStarting = false;
  for (let shard = 0; shard < shards.length; shard++) {
    const record = shards[shard] as ShardRecord;
    const found = unavailable.get(shard);
    if (record.startupEndUs >= 0) recordShard(world, shard, found, atUs);
    else if (found !== undefined && isStarting(world, found, atUs)) {
      isAnyStarting = true;
      noteStartupPhase(record, found, atUs);
    } else endStartup(world, shard, found, atUs);
  }
  if (!isAnyStarting) world.availability.startupDueUs = Infinity;
}

function isStarting(world: World, { reason, node }: FoundShard, atUs: number): boolean {
  const isYetToStart = reason === 'down' && world.processes[node]?.incarnation === 0;
  return atUs < world.availability.startupDueUs && (isYetToStart || NORMAL_AT_STARTUP.has(reason));
}

function noteStartupPhase(record: ShardRecord, found: FoundShard, atUs: number): void {
  if (!isSamePhase(record.startupPhases.at(-1), found))
    record.startupPhases = [...record.startupPhases, phaseOf(found, atUs)];
}

function endStartup(
  world: World,
  shard: number,
  found: FoundShard | undefined,
  atUs: number,
): void {
  const { availability } = world;
  const record = availability.shards[shard] as ShardRecord;
  const isOverdue = found !== undefined && atUs >= availability.startupDueUs;
  record.startupEndUs = isOverdue ? availability.startupFromUs : atUs;
  record.availableSinceUs = record.startupEndUs;
  record.unavailableSinceUs = record.startupEndUs;
  if (found === undefined) record.graceEndUs = atUs + GRACE_US;
  else {
    noteStartupPhase(record, found, atUs);
    const phases = record.startupPhases;
    const startOf = (at: number): number =>
      Math.max(record.startupEndUs, at === 0 ? 0 : (phases[at]?.fromUs ?? 0));
    for (const [at, phase] of phases.slice(0, -1).entries())
      keepPeriod(world, { ...phase, shard, fromUs: startOf(at), toUs: startOf(at + 1) });
    openPeriod(record, found, startOf(phases.length - 1));
  }
  record.startupPhases = [];
}

function recordShard(
  world: World,
  shard: number,
  found: FoundShard | undefined,
  atUs: number,
): void {
  const { availability } = world;
  const record = availability.shards[shard] as ShardRecord;
  const { open } = record;
  if (isSamePhase(open ?? undefined, found)) return;
  if (open !== null) {
    keepPeriod(world, { ...open, shard, toUs: atUs });
    record.open = null;
    record.availableSinceUs = atUs;
  }
  if (found === undefined) return;
  // Work of unknown length is noticed only after it has lasted for a while.
  const sinceUs = found.reason === 'busy' ? availability.blockedSinceUs.get(found.node) : atUs;
  const fromUs = Math.max(sinceUs ?? atUs, record.availableSinceUs);
  if (open === null) record.unavailableSinceUs = fromUs;
  openPeriod(record, found, fromUs);
}

function isSamePhase(phase: ShardPhase | undefined, found: FoundShard | undefined): boolean {
  if (phase?.reason !== found?.reason || phase?.node !== found?.node) return false;
  return (
    phase?.views === found?.views || JSON.stringify(phase?.views) === JSON.stringify(found?.views)
  );
}

function phaseOf({ reason, node, views }: FoundShard, fromUs: number): ShardPhase {
  return { fromUs, reason, node, error: UNAVAILABLE_ERRORS[reason], ...(views && { views }) };
}

function openPeriod(record: ShardRecord, found: FoundShard, fromUs: number): void {
  record.open = phaseOf(found, fromUs);
  record.graceEndUs = 0;
}
