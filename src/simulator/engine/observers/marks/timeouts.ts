/** Finds the timeout that is running out, or has run out, on a node. */
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { TimeoutMark } from '../../../../model/protocol/Marks.ts';
import { clusterOf } from '../../cluster/ClusterState.ts';
import { isVoter, masterOf } from '../../cluster/membership/roles.ts';
import { cellOf, NEAR, Near, NodeFlag, processOf } from '../../cluster/nodeTable/BusTable.ts';
import type { World } from '../../kernel/World.ts';
import { Flag, has, type Master, type Monitored } from '../../sentinel/SentinelState.ts';
import { configNumber } from '../../server/config/config.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { masterNodeOf, replicationChain, virtualUs } from '../../topology/identity.ts';
import { listedNode } from '../listedNode.ts';

/** A shorter wait is not overdue, because it may just be the round trip of a PING. */
const WAIT_MIN_US = 200_000;
/** A master or a Sentinel may wait this long for its next turn to send a PING. */
const PING_SLACK_US = SECOND_US;
/** clusterCron runs no timeout for such a peer. */
const UNWATCHED = NodeFlag.myself | NodeFlag.noaddr | NodeFlag.handshake;

/** A lower rank matters more. A failed node without slots comes last, because no failover follows. */
const MASTER_RANKS = { failed: 0, suspected: 1, overdue: 2 } as const;
const OTHER_RANKS = { suspected: 3, overdue: 4, failed: 5 } as const;

type Wait = Pick<TimeoutMark, 'state' | 'timeoutUs' | 'waitedUs'>;

/** A mark, with the node's own record of the peer. */
export interface TimeoutWatch<Subject> {
  readonly mark: TimeoutMark;
  readonly subject: Subject;
}

interface RankedWatch<Subject> extends TimeoutWatch<Subject> {
  readonly rank: number;
}

/**
 * The subject is a column of the node table. Among equals, a replica's own master comes first.
 *
 * @param only the only peer to consider, if several nodes are suspected
 */
export function clusterWatch(
  world: World,
  server: ServerState,
  only?: number,
): TimeoutWatch<number> | undefined {
  const { known, myself } = clusterOf(server);
  const own = masterOf(world, server, myself);
  const watches: RankedWatch<number>[] = [];
  for (const subject of known) {
    const wait = clusterWait(world, server, subject);
    if (wait === null) continue;
    const ranks = isVoter(world, server, subject) ? MASTER_RANKS : OTHER_RANKS;
    const peer = processOf(world, subject);
    const mark = { ...wait, node: server.process, peer, setting: 'cluster-node-timeout' } as const;
    watches.push({ mark, subject, rank: ranks[wait.state] * 2 + (subject === own ? 0 : 1) });
  }
  return mostImportant(watches, only);
}

function clusterWait(world: World, server: ServerState, column: number): Wait | null {
  const { bus } = world;
  const cell = cellOf(bus, server.process, column);
  const flags = bus.flags[cell] as number;
  const timeoutUs = clusterOf(server).nodeTimeoutMs * 1_000;
  if ((flags & NodeFlag.fail) !== 0) return expired('failed', timeoutUs);
  if ((flags & NodeFlag.pfail) !== 0) return expired('suspected', timeoutUs);
  return pingWait(world, server, column);
}

/** As in clusterCron, the timeout runs from the ping or from the peer's last packet, whichever is later. */
function pingWait(world: World, server: ServerState, column: number): Wait | null {
  const { bus } = world;
  const cell = cellOf(bus, server.process, column);
  const flags = bus.flags[cell] as number;
  const timeoutUs = clusterOf(server).nodeTimeoutMs * 1_000;
  const pingMs = bus.near[cell * NEAR + Near.pingSentMs] as number;
  if (pingMs === 0 || (flags & UNWATCHED) !== 0) return null;
  const sinceMs = Math.max(pingMs, bus.near[cell * NEAR + Near.dataMs] as number);
  return overdue(world.nowUs - virtualUs(world, server.process, sinceMs), timeoutUs);
}

export function sentinelWatch(
  world: World,
  server: ServerState,
  only?: number,
): TimeoutWatch<Master> | undefined {
  const watches = (server.sentinel?.masters ?? []).flatMap((subject) => {
    const wait = sentinelWait(world, server, subject);
    if (wait === null) return [];
    const peer = listedNode(world, subject);
    const setting = 'down-after-milliseconds' as const;
    const mark = { ...wait, node: server.process, peer, setting };
    return { mark, subject, rank: MASTER_RANKS[wait.state] };
  });
  return mostImportant(watches, only);
}

function sentinelWait(world: World, server: ServerState, master: Master): Wait | null {
  const timeoutUs = master.downAfterMs * 1_000;
  if (has(master, Flag.oDown)) return expired('failed', timeoutUs);
  if (has(master, Flag.sDown)) return expired('suspected', timeoutUs);
  return linkWait(world, server, master);
}

function linkWait(
  world: World,
  server: ServerState,
  { link, downAfterMs }: Monitored,
): Wait | null {
  const timeoutUs = downAfterMs * 1_000;
  const { actPingMs, isDisconnected, lastAvailMs } = link;
  // A Sentinel in TILT mode marks no node as down, however long it has waited.
  if (server.sentinel?.isTilt || (actPingMs === 0 && !isDisconnected)) return null;
  const sinceUs = virtualUs(world, server.process, actPingMs || lastAvailMs);
  // After a change of address the timeout starts at once, up to a period before the first PING is sent.
  const normalUs = actPingMs === lastAvailMs ? PING_SLACK_US + WAIT_MIN_US : WAIT_MIN_US;
  return overdue(world.nowUs - sinceUs, timeoutUs, normalUs);
}

/** The peers whose reply to a PING is overdue, whether or not the node has flagged them. */
export function listOverduePeers(world: World, server: ServerState): readonly number[] {
  const monitored = (server.sentinel?.masters ?? [])
    .flatMap((master) => [master, ...master.replicas, ...master.sentinels])
    .filter((one) => linkWait(world, server, one) !== null);
  const pinged = (server.cluster?.known ?? []).filter(
    (one) => pingWait(world, server, one) !== null,
  );
  return [
    ...monitored.map((one) => listedNode(world, one)),
    ...pinged.map((one) => processOf(world, one)),
  ];
}

/** A connected replica should receive at least the PINGs of the master at the top of its chain. */
export function replicaTimeout(world: World, server: ServerState): TimeoutMark | undefined {
  const { process: node, replication } = server;
  if (replication.link !== 'connected') return undefined;
  const top = world.servers[replicationChain(world, node).at(-1) ?? node] ?? server;
  const periodUs = configNumber(top, 'repl-ping-replica-period') * SECOND_US;
  const timeoutUs = configNumber(server, 'repl-timeout') * SECOND_US;
  const waitedUs = world.nowUs - (replication.master?.lastInteractionUs ?? world.nowUs);
  const wait = overdue(waitedUs, timeoutUs, periodUs + PING_SLACK_US);
  if (wait === null) return undefined;
  return { ...wait, node, peer: masterNodeOf(world, node), setting: 'repl-timeout' };
}

function expired(state: Wait['state'], timeoutUs: number): Wait {
  return { state, timeoutUs, waitedUs: timeoutUs };
}

/** If the timeout is no longer than a normal wait, the ring appears halfway through the timeout. */
function overdue(waitedUs: number, timeoutUs: number, normalUs = WAIT_MIN_US): Wait | null {
  if (waitedUs < (normalUs < timeoutUs ? normalUs : timeoutUs / 2)) return null;
  return { state: 'overdue', timeoutUs, waitedUs: Math.min(waitedUs, timeoutUs) };
}

function mostImportant<Subject>(
  watches: readonly RankedWatch<Subject>[],
  only: number | undefined,
): TimeoutWatch<Subject> | undefined {
  return watches
    .filter(({ mark }) => only === undefined || mark.peer === only)
    .toSorted(
      (a, b) => a.rank - b.rank || b.mark.waitedUs - a.mark.waitedUs || a.mark.peer - b.mark.peer,
    )[0];
}
