/**
 * Replies to CLUSTER INFO, SHARDS and LINKS, from one node's view of the cluster.
 *
 * Source: redis 7.0.15, cluster.c, clusterCommand, clusterGenNodesSlotsInfo,
 * addNodeDetailsToShardReply, addReplyClusterLinkDescription. Rules CQ1, CQ4, CQ5 in
 * cluster/SPEC.md.
 */
import type { World } from '../../kernel/World.ts';
import { allocated } from '../../keyspace/memory.ts';
import { SOCKET_TIMES, Time } from '../../network/Network.ts';
import { isOpen } from '../../network/sockets.ts';
import { wallMs } from '../../kernel/Host.ts';
import type { Process } from '../../kernel/Process.ts';
import { rulesOf } from '../../server/profile.ts';
import type { Reply } from '../../server/resp/Reply.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { migrationInfoLines } from '../atomic/targetCommands.ts';
import {
  cellOf,
  firstCellOf,
  NONE,
  NodeFlag,
  nodeId,
  processOf,
  Traffic,
} from '../nodeTable/BusTable.ts';
import { clusterOf } from '../ClusterState.ts';
import { preferredEndpoint, slotRanges } from './describe.ts';
import { nodesInOrder } from '../nodeTable/dict.ts';
import { gossipEntriesWanted } from '../gossip/gossip.ts';
import { GOSSIP_ENTRY_BYTES, HEADER_BYTES, MESSAGE_NAMES, MessageType } from '../bus/message.ts';
import { isLink } from '../socketless/Link.ts';
import { isMaster, isVoter, masterOf, replicasOf } from '../membership/roles.ts';
import { shardIdOf } from '../membership/shardIds.ts';
import { sendBufferOf } from '../bus/sendBuffers.ts';
import { zoneFields, announcedOffset, isFailed } from './slotsReply.ts';
import { clientAddressOf } from '../bus/foreignPeers.ts';
import { trafficSinceReset } from '../bus/statistics.ts';
import { unsentMemory } from '../bus/linkMemory.ts';

/** The text of CLUSTER INFO. Each line ends with CRLF. */
export function clusterInfoText(world: World, server: ServerState): string {
  const cluster = clusterOf(server);
  const counts = countSlots(world, server);
  const { busStatistics } = rulesOf(server);
  const master = masterOf(world, server, cluster.myself);
  const base = firstCellOf(world.bus, server.process);
  const lines = [
    `cluster_state:${cluster.state}`,
    `cluster_slots_assigned:${counts.assigned}`,
    `cluster_slots_ok:${counts.assigned - counts.pfail - counts.fail}`,
    `cluster_slots_pfail:${counts.pfail}`,
    `cluster_slots_fail:${counts.fail}`,
    ...(busStatistics ? failedNodeLines(world, server) : []),
    `cluster_known_nodes:${cluster.known.length + cluster.handshakes.length}`,
    `cluster_size:${cluster.size}`,
    `cluster_current_epoch:${cluster.currentEpoch}`,
    `cluster_my_epoch:${world.bus.configEpoch[base + (master === NONE ? cluster.myself : master)]}`,
    ...messageLines(world, server, 'sent'),
    ...messageLines(world, server, 'received'),
    ...(busStatistics ? byteLines(world, server) : []),
    `total_cluster_links_buffer_limit_exceeded:${cluster.linksBufferLimitExceeded}`,
    ...migrationInfoLines(server),
  ];
  return lines.map((line) => `${line}\r\n`).join('');
}

function countSlots(
  world: World,
  server: ServerState,
): { assigned: number; pfail: number; fail: number } {
  const cluster = clusterOf(server);
  const { bus } = world;
  const base = firstCellOf(bus, server.process);
  const counts = { assigned: 0, pfail: 0, fail: 0 };
  for (const column of cluster.known) {
    const slots = bus.numSlots[base + column] as number;
    const flags = bus.flags[base + column] as number;
    counts.assigned += slots;
    if ((flags & NodeFlag.fail) !== 0) counts.fail += slots;
    else if ((flags & NodeFlag.pfail) !== 0) counts.pfail += slots;
  }
  return counts;
}

function failedNodeLines(world: World, server: ServerState): string[] {
  const { known } = clusterOf(server);
  const base = firstCellOf(world.bus, server.process);
  const groups = {
    nodes: known,
    voting_nodes: known.filter((node) => isVoter(world, server, node)),
  };
  return Object.entries(groups).flatMap(([name, nodes]) =>
    (['pfail', 'fail'] as const).map((flag) => {
      const flagged = nodes.filter(
        (node) => ((world.bus.flags[base + node] as number) & NodeFlag[flag]) !== 0,
      );
      return `cluster_${name}_${flag}:${flagged.length}`;
    }),
  );
}

/** The message types that each pair of byte counters includes, by the counters' prefix. */
const BYTE_COUNTERS: Readonly<Record<string, readonly number[]>> = {
  '': Object.values(MessageType),
  pubsub_: [MessageType.publish, MessageType.publishShard],
  module_: [MessageType.module],
};

function byteLines(world: World, server: ServerState): string[] {
  return Object.entries(BYTE_COUNTERS).flatMap(([prefix, types]) =>
    (['sent', 'received'] as const).map((way) => {
      const counts = types.map((type) =>
        trafficSinceReset(world, server, type, Traffic[`${way}Bytes`]),
      );
      return `cluster_stats_${prefix}bytes_${way}:${counts.reduce((sum, bytes) => sum + bytes, 0)}`;
    }),
  );
}

function messageLines(world: World, server: ServerState, way: 'sent' | 'received'): string[] {
  const lines: string[] = [];
  let total = 0;
  MESSAGE_NAMES.forEach((name, type) => {
    const count = trafficSinceReset(world, server, type, Traffic[way]);
    total += count;
    if (count > 0) lines.push(`cluster_stats_messages_${name}_${way}:${count}`);
  });
  return [...lines, `cluster_stats_messages_${way}:${total}`];
}

/** CLUSTER SHARDS: one element for each shard, including shards without slots. */
export function clusterShardsReply(world: World, server: ServerState): Reply {
  const ranges = slotRanges(clusterOf(server));
  const isHidden = (nodes: readonly number[]): boolean =>
    rulesOf(server).hidesSlotsOfFailedShards &&
    nodes.every((node) => isFailed(world, server, node));
  return shardsOf(world, server).map((nodes) => ({
    map: [
      'slots',
      isHidden(nodes) ? [] : (nodes.map((node) => ranges.get(node)).find(Boolean) ?? []).flat(),
      'nodes',
      nodes.map((node) => shardNode(world, server, node)),
      ...(rulesOf(server).showsShardIds ? ['id', shardIdOf(world, server, nodes[0] ?? NONE)] : []),
    ],
  }));
}

/** The nodes of each shard. Without shard IDs, a shard is a master and its replicas. */
function shardsOf(world: World, server: ServerState): number[][] {
  const nodes = [...nodesInOrder(world, clusterOf(server))];
  const masters = nodes.filter((column) => isMaster(world, server, column));
  if (!rulesOf(server).shardIds)
    return masters.map((master) => [master, ...replicasOf(world, server, master)]);
  const shards = Map.groupBy(new Set([...masters, ...nodes]), (column) =>
    shardIdOf(world, server, column),
  );
  return [...shards.values()];
}

function shardNode(world: World, server: ServerState, column: number): Reply {
  const isReplica = !isMaster(world, server, column);
  const address = clientAddressOf(world, server, column);
  const { ip, port, hostname } = address;
  const offset = announcedOffset(world, server, column);
  const health = isFailed(world, server, column)
    ? 'fail'
    : isReplica && offset === 0
      ? 'loading'
      : 'online';
  return {
    map: [
      'id',
      nodeId(world, column),
      // A node that has lost its address has no port.
      ...(port === 0 ? [] : ['port', port]),
      'ip',
      ip,
      'endpoint',
      preferredEndpoint(server, address),
      ...(hostname === '' ? [] : ['hostname', hostname]),
      'role',
      isReplica ? 'replica' : 'master',
      'replication-offset',
      offset,
      'health',
      health,
      ...zoneFields(server, address),
    ],
  };
}

/** CLUSTER LINKS: the outbound and inbound link of every known peer. */
export function clusterLinksReply(world: World, server: ServerState): Reply {
  const cluster = clusterOf(server);
  const { bus } = world;
  const base = firstCellOf(bus, server.process);
  const links: Reply[] = [];
  for (const column of nodesInOrder(world, cluster)) {
    if (column === cluster.myself) continue;
    const out = bus.outLink[base + column] as number;
    const incoming = bus.inLink[base + column] as number;
    if (isLink(out)) links.push(linkReply(world, server, 'to', column, out));
    if (incoming < NONE || (incoming !== NONE && isOpen(world.net, incoming)))
      links.push(linkReply(world, server, 'from', column, incoming));
  }
  return links;
}

/** Size of the sds header of a string of up to 64 KB, plus the terminating zero. */
const SDS_BYTES = 6;

/**
 * Returns the bytes allocated for a link's empty send buffer. The buffer keeps its last allocation,
 * twice the size of a heartbeat, until the next cron tick. Differs from Redis: this is not modelled
 * for an idle link whose sockets are not simulated. Source: redis 7.0.15, cluster.c,
 * clusterNodeCronResizeBuffers; sds.c, sdsMakeRoomFor.
 */
function spareBytes(world: World, server: ServerState, socket: number): number {
  if (socket < 0) return 0;
  const sentUs = world.net.times[socket * SOCKET_TIMES + Time.lastSentUs] as number;
  if (sentUs <= server.cronRanUs) return 0;
  const { known, handshakes } = clusterOf(server);
  const entries = gossipEntriesWanted(known.length + handshakes.length);
  const bytes = 2 * (HEADER_BYTES + entries * GOSSIP_ENTRY_BYTES);
  return allocated(bytes + SDS_BYTES) - SDS_BYTES;
}

function linkReply(
  world: World,
  server: ServerState,
  direction: string,
  column: number,
  socket: number,
): Reply {
  const { host } = world.processes[server.process] as Process;
  const { bus, net } = world;
  const cell =
    direction === 'to'
      ? cellOf(bus, server.process, column)
      : cellOf(bus, processOf(world, column), clusterOf(server).myself);
  const createdUs = socket < 0 ? bus.linkedUs[cell] : net.createdUs[socket >> 1];
  const createdMs = wallMs(world, host, createdUs as number);
  const buffer = sendBufferOf(clusterOf(server), socket);
  const queueBytes = rulesOf(server).sharesBusMessages ? unsentMemory(server, buffer) : undefined;
  return {
    map: [
      'direction',
      direction,
      'node',
      nodeId(world, column),
      'create-time',
      createdMs,
      'events',
      buffer === undefined ? 'r' : 'rw',
      'send-buffer-allocated',
      queueBytes ?? buffer?.allocatedBytes ?? spareBytes(world, server, socket),
      'send-buffer-used',
      queueBytes ?? buffer?.bytes ?? 0,
    ],
  };
}
