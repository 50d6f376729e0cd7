/**
 * Outside a cluster, finds the nodes that have been replaced as master although they may still act
 * as one.
 */
import type { World } from '../kernel/World.ts';
import { getCurrentMasterAddress, nodeAt } from '../sentinel/addresses.ts';
import type { Master } from '../sentinel/SentinelState.ts';
import type { ServerState } from '../server/ServerState.ts';
import { shardOf } from '../topology/identity.ts';

/**
 * Returns the masters that have been replaced, outside a cluster. With Sentinel, the newest
 * Sentinel configuration determines the current master. Otherwise the most recently promoted master
 * has replaced the other masters of its shard.
 *
 * @param running the servers that are up
 */
export function replacedMasters(
  world: World,
  running: readonly ServerState[],
): ReadonlySet<number> {
  const replaced = new Set<number>();
  const monitored = new Set<number>();
  const named = new Set<number>();
  for (const record of newestRecords(world).values()) {
    const current = currentMaster(world, record);
    if (current >= 0) named.add(current);
    for (const node of [record, ...listKnownReplicas(world, record)].map((one) =>
      nodeAt(world, one),
    )) {
      if (node < 0) continue;
      monitored.add(node);
      if (node !== current) replaced.add(node);
    }
  }
  const latest = latestPromotions(world, running);
  // Clients stay with a named master, even if a replica that no Sentinel knows has been promoted.
  for (const { process, isReplica } of running)
    if (named.has(process) && !isReplica) latest.set(shardOf(world, process), process);
  const namedShards = new Set([...named].map((node) => shardOf(world, node)));
  for (const { index } of world.processes) {
    if (monitored.has(index) || named.has(index)) continue;
    const shard = shardOf(world, index);
    // A node can also start as a master that the Sentinels have never seen, as a new pod may.
    if ((latest.get(shard) ?? (namedShards.has(shard) ? -1 : index)) !== index) replaced.add(index);
  }
  return replaced;
}

/** After SENTINEL RESET, a Sentinel lacks replicas that the others with its configuration know. */
function listKnownReplicas({ servers }: World, { name, configEpoch }: Master): Master['replicas'] {
  return servers
    .flatMap((server) => server?.sentinel?.masters ?? [])
    .filter((record) => record.name === name && record.configEpoch === configEpoch)
    .flatMap(({ replicas }) => replicas);
}

/**
 * For each monitored master name, the record with the greatest configuration epoch among all
 * Sentinels. A promotion counts only after the failover leader has seen and announced it, because
 * until then the failover can still be aborted.
 */
export function newestRecords(world: World): ReadonlyMap<string, Master> {
  const newest = new Map<string, Master>();
  // Two failovers can end with the same epoch. In that case, prefer the record whose node really is
  // a master.
  const namesMaster = (record: Master): boolean =>
    world.servers[currentMaster(world, record)]?.isReplica === false;
  const isNewer = (record: Master, known: Master): boolean =>
    record.configEpoch === known.configEpoch
      ? namesMaster(record) && !namesMaster(known)
      : record.configEpoch > known.configEpoch;
  for (const server of world.servers)
    for (const record of server?.sentinel?.masters ?? []) {
      const known = newest.get(record.name);
      if (known === undefined || isNewer(record, known)) newest.set(record.name, record);
    }
  return newest;
}

export function currentMaster(world: World, record: Master): number {
  return nodeAt(world, getCurrentMasterAddress(record));
}

/** For each shard, the running master that was promoted last. */
function latestPromotions(world: World, running: readonly ServerState[]): Map<number, number> {
  const masters = new Set(running.filter((one) => !one.isReplica).map(({ process }) => process));
  const latest = new Map<number, number>();
  for (const { began, process } of world.ledger.terms.known.values())
    if (began === 'promoted' && masters.has(process)) latest.set(shardOf(world, process), process);
  return latest;
}
