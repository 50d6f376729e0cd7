/** Decides which stopped nodes still belong to a lab. The others are marked as removed. */
import { holdsData } from '../../../../model/protocol/deployment.ts';
import type { World } from '../../kernel/World.ts';
import { nodeAt } from '../../sentinel/addresses.ts';
import { hasInNodeTable, masterNodeOf, presentNodes } from '../../topology/identity.ts';
import { CLUSTER_GROUP, deploymentGroupOf } from '../../kernel/Deployment.ts';
import { isInRemovedContainer } from '../../labState/Container.ts';
import type { Lab } from '../../labState/Lab.ts';

/** The servers of each group that have not been removed. */
export function listLabGroups(world: World): ReadonlyMap<number, readonly number[]> {
  const servers = presentNodes(world).filter((node) => holdsData(world.processes[node]));
  return Map.groupBy(servers, (node) => deploymentGroupOf(world, node));
}

export function areStopped({ servers }: World, nodes: readonly number[]): boolean {
  return nodes.every((node) => servers[node] === null);
}

/**
 * A removed node returns when a running one refers to it. A cluster node is removed once the cluster
 * has forgotten it and it has been shut down, as after `--cluster del-node`. A node leaves with its
 * container, unless a deployment is in service, for which a removed container is a failure.
 */
export function reviewLabMembers(world: World, lab: Lab): void {
  const hasCluster = lab.stage === 'inService' && world.servers.some((server) => server?.cluster);
  for (const process of world.processes) {
    const { index, state, isRemoved, port } = process;
    if (state !== 'dead' || port === 0) continue;
    const isSpare =
      deploymentGroupOf(world, index) === CLUSTER_GROUP &&
      world.availability.nodes[index]?.claims.length === 0;
    const hasLeft = lab.stage !== 'inService' && isInRemovedContainer(world, index);
    if (isRemoved || hasLeft || (hasCluster && isSpare && process.shutdownUs >= 0))
      process.isRemoved = !isReferredTo(world, index);
  }
}

function isReferredTo(world: World, node: number): boolean {
  return world.servers.some((server) => {
    if (server === null) return false;
    if (server.cluster) return hasInNodeTable(world, server.process, node);
    const monitored = server.sentinel?.masters.flatMap((one) => [
      one,
      ...one.replicas,
      ...one.sentinels,
    ]);
    return (
      monitored?.some((one) => nodeAt(world, one) === node) ??
      masterNodeOf(world, server.process) === node
    );
  });
}
