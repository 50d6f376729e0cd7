/** Outside a cluster, finds the nodes that must not be taken for the master although they may still act as one. */
import type { World } from '../kernel/World.ts';
import { nodeAt } from '../sentinel/addresses.ts';
import type { Master } from '../sentinel/SentinelState.ts';
import type { ServerState } from '../server/ServerState.ts';
import { shardOf } from '../topology/identity.ts';

/**
 * Where Sentinels run, the one with the newest configuration decides. Elsewhere the master that was promoted last has
 * replaced the others of its shard.
 *
 * @param running the servers that are up
 */
export function replacedMasters(
  world: World,
  running: readonly ServerState[],
): ReadonlySet<number> {
  const replaced = new Set<number>();
  const monitored = new Set<number>();
  for (const record of newestRecords(world)) {
    const current = currentMaster(world, record);
    for (const node of [record, ...record.replicas].map((one) => nodeAt(world, one))) {
      if (node < 0) continue;
      monitored.add(node);
      if (node !== current) replaced.add(node);
    }
  }
  const latest = latestPromotions(world, running);
  for (const { index } of world.processes) {
    const winner = latest.get(shardOf(world, index)) ?? index;
    if (winner !== index && !monitored.has(index)) replaced.add(index);
  }
  return replaced;
}

/** For each monitored name, the record with the greatest epoch among all Sentinels; a failover in progress is newer still. */
function newestRecords(world: World): Iterable<Master> {
  const newest = new Map<string, Master>();
  const epochOf = (record: Master): number =>
    hasPromoted(world, record) ? record.failoverEpoch : record.configEpoch;
  // Two failovers can end with the same epoch. Then the record counts whose node really is a master.
  const namesMaster = (record: Master): boolean =>
    world.servers[currentMaster(world, record)]?.isReplica === false;
  const isNewer = (record: Master, known: Master): boolean =>
    epochOf(record) === epochOf(known)
      ? namesMaster(record) && !namesMaster(known)
      : epochOf(record) > epochOf(known);
  for (const server of world.servers)
    for (const record of server?.sentinel?.masters ?? []) {
      const known = newest.get(record.name);
      if (known === undefined || isNewer(record, known)) newest.set(record.name, record);
    }
  return newest.values();
}

function hasPromoted(world: World, { promoted }: Master): boolean {
  return promoted !== null && world.servers[nodeAt(world, promoted)]?.isReplica === false;
}

function currentMaster(world: World, record: Master): number {
  return nodeAt(world, hasPromoted(world, record) ? (record.promoted ?? record) : record);
}

/** By shard, the running master that was promoted last. */
function latestPromotions(
  world: World,
  running: readonly ServerState[],
): ReadonlyMap<number, number> {
  const masters = new Set(running.filter((one) => !one.isReplica).map(({ process }) => process));
  const latest = new Map<number, number>();
  for (const { began, process } of world.ledger.terms.known.values())
    if (began === 'promoted' && masters.has(process)) latest.set(shardOf(world, process), process);
  return latest;
}
