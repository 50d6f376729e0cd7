/** Lists what one node knows about the others, from its own tables. Has no side effects. */
import type { NewsKind, NodeFact } from '../../../../model/protocol/Gossip.ts';
import { clusterOf } from '../../cluster/ClusterState.ts';
import { cellOf, NONE, NodeFlag, processOf } from '../../cluster/nodeTable/BusTable.ts';
import type { World } from '../../kernel/World.ts';
import { Flag, has, type Master, type SentinelState } from '../../sentinel/SentinelState.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { masterNodeOf } from '../../topology/identity.ts';
import { listedNode } from '../listedNode.ts';
import { listReporters } from '../marks/clusterMeter.ts';

/** Stands for a node that the table does not record. In news, it is the sender of the message. */
export const SENDER = -2;

export function fact(kind: NewsKind, subject: number, other = NONE, amount = 0): NodeFact {
  return { kind, subject, other, amount };
}

export function factsOf(world: World, node: number): readonly NodeFact[] {
  const server = world.servers[node];
  if (!server) return [];
  const { sentinel, cluster, isReplica } = server;
  if (sentinel !== undefined)
    return sentinel.masters
      .flatMap((master) => [
        ...watchFacts(world, master),
        ...voteFacts(world, node, sentinel, master),
      ])
      .filter(({ subject }) => subject !== NONE);
  if (cluster !== null) return clusterFacts(world, server);
  return [isReplica ? fact('replica', node, masterNodeOf(world, node)) : fact('master', node)];
}

function clusterFacts(world: World, server: ServerState): readonly NodeFact[] {
  const { known, handshakes, election, lastVoteEpoch } = clusterOf(server);
  return [
    ...known.flatMap((column) => peerFacts(world, server, column)),
    ...handshakes.map(({ number }) => fact('meeting', SENDER, NONE, number)),
    fact('voted', SENDER, NONE, lastVoteEpoch),
    ...(election.authCount > 0 ? [fact('vote', server.process, SENDER, election.authCount)] : []),
  ];
}

function peerFacts(world: World, server: ServerState, column: number): readonly NodeFact[] {
  const { flags, slaveOf, numSlots } = world.bus;
  const cell = cellOf(world.bus, server.process, column);
  const peer = processOf(world, column);
  if (peer === NONE) return [];
  const hasFlag = (flag: number): boolean => ((flags[cell] as number) & flag) !== 0;
  const slots = numSlots[cell] as number;
  const facts = hasFlag(NodeFlag.myself) ? [] : [fact('known', peer, NONE, column)];
  if (hasFlag(NodeFlag.master)) facts.push(fact('master', peer));
  if (hasFlag(NodeFlag.slave))
    facts.push(fact('replica', peer, processOf(world, slaveOf[cell] as number)));
  if (slots > 0) facts.push(fact('slots', peer, NONE, slots));
  if (hasFlag(NodeFlag.pfail)) facts.push(fact('suspected', peer));
  if (hasFlag(NodeFlag.fail)) facts.push(fact('failed', peer));
  for (const reporter of listReporters(world, server, column))
    if (reporter !== NONE) facts.push(fact('reported', peer, reporter));
  return facts;
}

function watchFacts(world: World, master: Master): readonly NodeFact[] {
  const monitored = listedNode(world, master);
  const facts = [fact('monitored', monitored)];
  for (const one of [master, ...master.replicas, ...master.sentinels]) {
    const node = listedNode(world, one);
    facts.push(fact('known', node));
    if (has(one, Flag.sDown)) facts.push(fact(has(one, Flag.oDown) ? 'failed' : 'suspected', node));
    if (has(one, Flag.masterDown)) facts.push(fact('reported', monitored, node));
    if ('roleReported' in one && one.roleReported !== null)
      facts.push(fact(one.roleReported === 'master' ? 'master' : 'replica', node));
  }
  return facts;
}

function voteFacts(
  world: World,
  node: number,
  { id }: SentinelState,
  master: Master,
): readonly NodeFact[] {
  const nodeWithId = (leader: string): number =>
    leader === id ? node : world.servers.findIndex((other) => other?.sentinel?.id === leader);
  return [master, ...master.sentinels].flatMap((one) => {
    if (one.leader === null) return [];
    const candidate = nodeWithId(one.leader);
    return one === master
      ? fact('voted', candidate, NONE, one.leaderEpoch)
      : fact('vote', candidate, listedNode(world, one), one.leaderEpoch);
  });
}

/**
 * A checksum of everything that `factsOf` reads from a cluster node, or NaN for any other node. It allocates
 * nothing, so the facts need not be listed twice for each routine heartbeat.
 */
export function checksumOfFacts(world: World, node: number): number {
  const server = world.servers[node];
  if (!server?.cluster) return Number.NaN;
  const { known, handshakes, nextHandshake, election, lastVoteEpoch, failReports } = server.cluster;
  const { flags, slaveOf, numSlots } = world.bus;
  let sum = [nextHandshake, handshakes.length, election.authCount, lastVoteEpoch].reduce(mix, 1);
  for (const column of known) {
    const cell = cellOf(world.bus, node, column);
    sum = mix(mix(sum, column), flags[cell] as number);
    sum = mix(mix(sum, slaveOf[cell] as number), numSlots[cell] as number);
    if (failReports.has(column)) sum = listReporters(world, server, column).reduce(mix, sum);
  }
  return sum;
}

/** One step of the FNV-1a hash. */
function mix(sum: number, value: number): number {
  return Math.imul(sum ^ value, 0x0100_0193);
}
