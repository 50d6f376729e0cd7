/** Records when each shard finishes its startup, becomes unavailable and becomes available again. */
import { SECOND_US } from '../../../base/timeUnits.ts';
import {
  UNAVAILABLE_ERRORS,
  type UnavailableReason,
  type UnavailableShard,
} from '../../../protocol/Availability.ts';
import type { ShardRecord } from '../../clients/AvailabilityState.ts';
import { keepPeriod } from '../../clients/outages.ts';
import type { World } from '../../kernel/World.ts';

/**
 * The longest startup. It covers the two seconds in which a new cluster master rejects writes, and a
 * first full sync that `min-replicas-to-write` waits for. If a shard needs longer, all of that time
 * is an outage.
 */
export const STARTUP_US_MAX = 10 * SECOND_US;
/** The time that clients get after the startup, because they may try a replica before the master. */
const GRACE_US = SECOND_US;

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
  unavailable: ReadonlyMap<number, UnavailableShard>,
  atUs: number,
): void {
  const { shards } = world.availability;
  let isAnyStarting = false;
  for (let shard = 0; shard < shards.length; shard++) {
    const record = shards[shard] as ShardRecord;
    const found = unavailable.get(shard);
    if (record.startupEndUs >= 0) recordShard(world, shard, found, atUs);
    else if (found !== undefined && isStarting(world, found, atUs)) isAnyStarting = true;
    else endStartup(world, record, found, atUs);
  }
  if (!isAnyStarting) world.availability.startupDueUs = Infinity;
}

function isStarting(world: World, { reason, node }: UnavailableShard, atUs: number): boolean {
  const isYetToStart = reason === 'down' && world.processes[node]?.incarnation === 0;
  return atUs < world.availability.startupDueUs && (isYetToStart || NORMAL_AT_STARTUP.has(reason));
}

function endStartup(
  { availability }: World,
  record: ShardRecord,
  found: UnavailableShard | undefined,
  atUs: number,
): void {
  const isOverdue = found !== undefined && atUs >= availability.startupDueUs;
  record.startupEndUs = isOverdue ? availability.firstClaimUs : atUs;
  record.availableSinceUs = record.startupEndUs;
  record.unavailableSinceUs = record.startupEndUs;
  if (found === undefined) record.graceEndUs = atUs + GRACE_US;
  else openPeriod(record, found, record.startupEndUs);
}

function recordShard(
  { availability }: World,
  shard: number,
  found: UnavailableShard | undefined,
  atUs: number,
): void {
  const record = availability.shards[shard] as ShardRecord;
  const { open } = record;
  if (open?.reason === found?.reason && open?.node === found?.node) return;
  if (open !== null) {
    keepPeriod(availability, { ...open, shard, toUs: atUs });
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

function openPeriod(record: ShardRecord, { reason, node }: UnavailableShard, fromUs: number): void {
  record.open = { fromUs, reason, node, error: UNAVAILABLE_ERRORS[reason] };
  record.graceEndUs = 0;
}
