import type { BusSent } from '../../../../model/protocol/BusTraffic.ts';
import { MESSAGE_NAMES } from '../../cluster/bus/message.ts';
import { messagesOf, Traffic } from '../../cluster/nodeTable/BusTable.ts';
import type { World } from '../../kernel/World.ts';
import { clusterAt, isAlive } from '../../topology/identity.ts';

/** What a node has sent on the cluster bus since its latest start. CONFIG RESETSTAT has no effect on it. */
export function busSent(world: World, node: number): BusSent {
  const { bus } = world;
  let messages = 0;
  let bytes = 0;
  for (let type = 0; node < bus.rows && type < MESSAGE_NAMES.length; type++) {
    messages += messagesOf(bus, node, type, Traffic.sent);
    bytes += messagesOf(bus, node, type, Traffic.sentBytes);
  }
  const isRunning = isAlive(world, node) && clusterAt(world, node) !== null;
  return { messages, bytes, isRunning, incarnation: world.processes[node]?.incarnation ?? 0 };
}
