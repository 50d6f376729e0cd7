import { holdsData } from '../../../../model/protocol/deployment.ts';
import type { InfoCommand } from '../../../../model/protocol/Measuring.ts';
import { clusterInfoText } from '../../cluster/commands/clusterInfo.ts';
import type { World } from '../../kernel/World.ts';
import { everyNode, isAlive } from '../../topology/identity.ts';
import { inspectNode } from '../inspector/inspectNode.ts';

/** The reply that each running server would give to INFO or CLUSTER INFO. Sentinels are left out. */
export function infoReplies(world: World, command: InfoCommand): readonly string[] {
  return everyNode(world).flatMap((node) => {
    const server = world.servers[node];
    if (!server || !holdsData(server) || !isAlive(world, node)) return [];
    if (command === 'info') return inspectNode(world, node, 'info').text;
    return server.cluster ? clusterInfoText(world, server) : [];
  });
}
