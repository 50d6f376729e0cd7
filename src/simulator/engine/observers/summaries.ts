/** Summaries of nodes and shards, with their names. */
import type { NodeSummary, ShardSummary } from '../../../model/protocol/Summary.ts';
import { nodeId } from '../cluster/nodeTable/BusTable.ts';
import type { World } from '../kernel/World.ts';
import { columnAt, presentNodes } from '../topology/identity.ts';
import { listChangingMembers } from './operationViews.ts';
import { labShardSummaries } from './lab/summarizeLab.ts';
import { holdsData } from '../../../model/protocol/deployment.ts';
import type { DeploymentSummary } from '../../../model/protocol/DeploymentSummary.ts';
import type {
  ContainerView,
  SupervisorView,
} from '../../../model/protocol/supervisor/SupervisorView.ts';
import { segmentOfHost, siteOfHost } from '../network/faults.ts';
import { dataShardOf, originalShardOf, presentShardOf } from '../kernel/Shards.ts';

export function shownName(world: World, node: number): string {
  return world.shared.processes[node]?.label ?? world.processes[node]?.name ?? '';
}

export function nodeSummaries(world: World): readonly NodeSummary[] {
  const changing = listChangingMembers(world);
  return world.shared.processes.map(({ kind, label }, index) => {
    const process = world.processes[index];
    const membership = process?.isRemoved ? 'removed' : changing.get(index);
    return {
      index,
      kind,
      name: shownName(world, index),
      ...(label !== undefined && { setupName: process?.name ?? '' }),
      id: nodeId(world, columnAt(world, index)),
      machine: segmentOfHost(world, process?.host ?? -1),
      ...(world.net.options.sites && { site: siteOfHost(world.net, process?.host ?? -1) + 1 }),
      ip: world.hosts[process?.host ?? -1]?.ip ?? '',
      port: process?.port ?? 0,
      originalShard: originalShardOf(world, index),
      presentShard: presentShardOf(world, index),
      dataShard: dataShardOf(world, index),
      ...(membership && { membership }),
    };
  });
}

export function shardSummaries(world: World): readonly ShardSummary[] {
  return labShardSummaries(world) ?? initialShards(world);
}

/** The deployment that a setup defines. */
export function deploymentSummary(
  world: World,
  supervisor: SupervisorView | undefined,
): DeploymentSummary {
  const members = presentNodes(world).filter((node) => holdsData(world.processes[node]));
  const isDue = ({ node, phase }: ContainerView): boolean =>
    (phase === 'waiting' || phase === 'starting') && !world.servers[node] && members.includes(node);
  return {
    stage: 'inService',
    members,
    others: [],
    serviceFromUs: 0,
    serviceUntilUs: -1,
    mayRestart: supervisor?.containers.filter(isDue).map(({ node }) => node) ?? [],
    blocked: null,
  };
}

/**
 * The shards of the initial layout, each named after its first node. A node that belongs to no shard
 * forms a shard of its own, which is empty once that node is listed under another.
 */
function initialShards(world: World): readonly ShardSummary[] {
  const shards: { index: number; letter: string; nodes: number[] }[] = [];
  world.shared.processes.forEach(({ shard }, node) => {
    if (shard >= 0) shards[shard] ??= { index: shard, letter: shownName(world, node), nodes: [] };
  });
  world.shards.nodes.forEach(({ original }, node) => shards[original]?.nodes.push(node));
  return shards;
}
