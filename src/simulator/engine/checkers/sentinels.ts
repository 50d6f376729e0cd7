/**
 * After convergence, all Sentinels must report the same node, that node must be a master, and all
 * other nodes of its shard must replicate from it.
 */
import { holdsData } from '../../../model/protocol/deployment.ts';
import { nameOf } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { addressNamed } from '../network/names.ts';
import { nodeAt } from '../sentinel/addresses.ts';
import type { Master } from '../sentinel/SentinelState.ts';
import { broken, excepted, type Finding } from './Finding.ts';
import { listenerAt } from '../network/nodeAtAddress.ts';
import { originalShardOf } from '../kernel/Shards.ts';

interface SentinelView {
  readonly sentinel: string;
  readonly master: Master;
}

export function checkSentinels(world: World): Finding[] {
  const byName = new Map<string, SentinelView[]>();
  for (const server of world.servers) {
    const sentinel = nameOf(world, server?.process ?? -1);
    for (const master of server?.sentinel?.masters ?? [])
      byName.set(master.name, [...(byName.get(master.name) ?? []), { sentinel, master }]);
  }
  return [...byName.values()].flatMap((opinions) => checkMaster(world, opinions));
}

function checkMaster(world: World, opinions: readonly SentinelView[]): Finding[] {
  const [first] = opinions;
  if (first === undefined) return [];
  const { name } = first.master;
  const places = opinions.map(({ master }) => nodeAt(world, master));
  if (new Set(places).size > 1) {
    const views = opinions.map(
      ({ sentinel, master }) => `${sentinel} ${master.ip || master.hostname}:${master.port}`,
    );
    return [broken('sentinels', `${name} is at ${views.join(', ')}`)];
  }
  if (opinions.every(({ master }) => cannotBeReplaced(world, master)))
    return [excepted('sentinels', 'noPromotableReplica', `${name} is at a replica`)];
  const busy = opinions.filter(({ master }) => master.failoverState !== 'none');
  const findings = busy.map(({ sentinel, master }) =>
    broken('sentinels', `${sentinel} still fails ${name} over: ${master.failoverState}`),
  );
  return [...findings, ...checkRoles(world, nodeAt(world, first.master), opinions)];
}

/** Whether the monitored node is a replica, and the Sentinel may promote none of the other nodes. */
function cannotBeReplaced(world: World, master: Master): boolean {
  const isReplica = (world.servers[nodeAt(world, master)]?.replication.masterHost ?? null) !== null;
  const { replicas } = master;
  return isReplica && replicas.length > 0 && replicas.every((one) => one.slavePriority === 0);
}

function checkRoles(world: World, master: number, opinions: readonly SentinelView[]): Finding[] {
  const seen = new Set(
    opinions.flatMap((one) => one.master.replicas.map((replica) => nodeAt(world, replica))),
  );
  const shard = originalShardOf(world, master);
  const wrong = world.servers.flatMap((server, node) => {
    if (server === null || !holdsData(server)) return [];
    if (originalShardOf(world, node) !== shard) return [];
    const { masterHost, masterPort } = server.replication;
    const follows =
      masterHost === null ? -1 : listenerAt(world, addressNamed(world, masterHost), masterPort);
    return follows === (node === master ? -1 : master) ? [] : [{ node, follows }];
  });
  return wrong.map(({ node, follows }) => {
    const whom = follows < 0 ? 'no node' : nameOf(world, follows);
    const detail = `${nameOf(world, node)} follows ${whom}, not ${nameOf(world, master)}`;
    const isSeen = seen.has(node) || node === master;
    return isSeen ? broken('sentinels', detail) : excepted('sentinels', 'unseenReplica', detail);
  });
}
