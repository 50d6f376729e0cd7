/** The volume of cluster bus traffic, from the counters that CLUSTER INFO shows. */
import type { BusTraffic } from '../../../model/protocol/BusTraffic.ts';
import { gossipEntriesWanted } from '../cluster/gossip/gossip.ts';
import { GOSSIP_ENTRY_BYTES, HEADER_BYTES, MessageType } from '../cluster/bus/message.ts';
import type { World } from '../kernel/World.ts';
import { messagesSent } from './clusterViews.ts';

export function busTraffic(world: World): BusTraffic {
  const nodes = world.processes.length;
  let heartbeats = 0;
  for (let node = 0; node < nodes; node++)
    heartbeats +=
      messagesSent(world, node, MessageType.ping) + messagesSent(world, node, MessageType.pong);
  const gossipEntries = gossipEntriesWanted(nodes);
  const gossipBytes = GOSSIP_ENTRY_BYTES * gossipEntries;
  return { heartbeats, heartbeatBytes: HEADER_BYTES + gossipBytes, gossipEntries, gossipBytes };
}
