/** Summaries of nodes and shards, with their names. */
import type { NodeSummary, ShardSummary } from '../../protocol/Summary.ts';
import { nodeId } from '../cluster/nodeTable/BusTable.ts';
import type { World } from '../kernel/World.ts';
import { columnAt } from '../topology/identity.ts';
import { listChangingMembers } from './operationViews.ts';

export function nodeSummaries(world: World): readonly NodeSummary[] {
  const changing = listChangingMembers(world);
  return world.shared.processes.map(({ kind, shard }, index) => {
    const process = world.processes[index];
    const membership = process?.isRemoved ? 'removed' : changing.get(index);
    return {
      index,
      kind,
      name: process?.name ?? '',
      id: nodeId(world, columnAt(world, index)),
      machine: process?.host ?? -1,
      ip: world.hosts[process?.host ?? -1]?.ip ?? '',
      port: process?.port ?? 0,
      shard,
      ...(membership && { membership }),
    };
  });
}

/** The shards of the initial layout. A node that belongs to no shard forms a shard of its own. */
export function shardSummaries(world: World): readonly ShardSummary[] {
  const nodes: number[][] = [];
  world.shared.processes.forEach(({ shard }, index) => {
    if (shard >= 0) (nodes[shard] ??= []).push(index);
  });
  return nodes.map((members, index) => ({
    index,
    letter: world.processes[members[0] ?? -1]?.name ?? '',
    nodes: members,
  }));
}
