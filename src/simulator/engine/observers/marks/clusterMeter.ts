/** Chooses the count that matters most on a Cluster node, and reads it from that node's own table. */
import type { Meter } from '../../../../model/protocol/Marks.ts';
import { clusterOf } from '../../cluster/ClusterState.ts';
import { authTimeoutMs } from '../../cluster/failover/election.ts';
import { findElectionObstacle } from '../../cluster/failover/electionPreconditions.ts';
import { isReporter, quorum, VALIDITY_TIMEOUTS } from '../../cluster/failureDetection/failure.ts';
import { isMaster, isVoter, masterOf } from '../../cluster/membership/roles.ts';
import { cellOf, NodeFlag, processOf } from '../../cluster/nodeTable/BusTable.ts';
import { wallMs } from '../../kernel/Host.ts';
import type { World } from '../../kernel/World.ts';
import { serverMs } from '../../server/eventLoop/clock.ts';
import type { ServerState } from '../../server/ServerState.ts';
import type { ElectionLog } from './ElectionLog.ts';
import { splitVoters } from './splitVoters.ts';
import type { TimeoutWatch } from './timeouts.ts';
import { asksAtUs } from '../failover/asksAtUs.ts';

/** An election takes about a millisecond, so the winner keeps its meter for this long. */
const WIN_SHOWN_US = 1_500_000;

export function clusterMeter(
  world: World,
  server: ServerState,
  elections: ElectionLog,
  watch: TimeoutWatch<number> | undefined,
): Meter | undefined {
  const own = votesMeter(world, server, elections) ?? reachMeter(world, server);
  if (own !== undefined || watch === undefined || watch.mark.state === 'overdue') return own;
  return isVoter(world, server, watch.subject) ? reportsMeter(world, server, watch) : undefined;
}

function votesMeter(world: World, server: ServerState, elections: ElectionLog): Meter | undefined {
  const node = server.process;
  const { election, myself, size } = clusterOf(server);
  const win = elections.wins.get(node);
  const hasWon =
    win !== undefined && world.nowUs - win.atUs < WIN_SHOWN_US && isVoter(world, server, myself);
  if (!hasWon && !isCandidate(world, server)) return undefined;
  const about = hasWon
    ? Number(win.facts['master'])
    : processOf(world, masterOf(world, server, myself));
  const names = elections.voters.get(node);
  const length = election.authSent ? election.authCount : 0;
  const counted = Array.from({ length }, (_, at) => names?.[at] ?? -1);
  // The winner has taken its old master's place among the voters.
  const voters = toNodes(world, listVoters(world, server)).map((one) =>
    one === node ? about : one,
  );
  const delay = !election.authSent && { delay: delayOf(world, server) };
  return {
    node,
    kind: 'votes',
    about,
    ...splitVoters(voters, counted),
    needed: quorum(size),
    ...delay,
  };
}

function delayOf(world: World, server: ServerState): NonNullable<Meter['delay']> {
  const nowMs = wallMs(world, world.processes[server.process]?.host ?? 0, world.nowUs);
  const leftMs = Math.round((asksAtUs(world, server) - world.nowUs) / 1_000);
  return { leftMs, wholeMs: nowMs + leftMs - clusterOf(server).election.scheduledMs };
}

function isCandidate(world: World, server: ServerState): boolean {
  const { election, nodeTimeoutMs } = clusterOf(server);
  const ageMs = serverMs(world, server) - election.authTimeMs;
  return ageMs <= authTimeoutMs(nodeTimeoutMs) && findElectionObstacle(world, server) === 'none';
}

function reachMeter(world: World, server: ServerState): Meter | undefined {
  const { bus } = world;
  const node = server.process;
  if (!isMaster(world, server, clusterOf(server).myself)) return undefined;
  const voters = listVoters(world, server);
  const reached = voters.filter(
    (column) =>
      ((bus.flags[cellOf(bus, node, column)] as number) & (NodeFlag.pfail | NodeFlag.fail)) === 0,
  );
  const needed = quorum(voters.length);
  if (voters.length === 0 || reached.length >= needed) return undefined;
  const boxes = splitVoters(toNodes(world, voters), toNodes(world, reached));
  return { node, kind: 'reach', about: node, ...boxes, needed };
}

function reportsMeter(
  world: World,
  server: ServerState,
  { subject, mark: { node, peer, state } }: TimeoutWatch<number>,
): Meter | undefined {
  const { myself, size } = clusterOf(server);
  const own = isReporter(world, server, myself) ? [node] : [];
  const counted = [...own, ...listReporters(world, server, subject)];
  const needed = quorum(size);
  // A node that was sent FAIL needs no reports, and its meter would wrongly look short of a majority.
  if (state === 'failed' && counted.length < needed) return undefined;
  const boxes = splitVoters(toNodes(world, listVoters(world, server)), counted);
  return { node, kind: 'reports', about: peer, ...boxes, needed };
}

/** The compact log of a large cluster gives only the number of the reporters. */
export function listReporters(
  world: World,
  server: ServerState,
  subject: number,
): readonly number[] {
  const { failReports, reportLog, nodeTimeoutMs } = clusterOf(server);
  // The server's own clock dates from its last event, and a report may have expired since then.
  const nowMs = wallMs(world, world.processes[server.process]?.host ?? 0, world.nowUs);
  const oldestMs = nowMs - nodeTimeoutMs * VALIDITY_TIMEOUTS;
  if (reportLog !== null)
    return Array.from({ length: reportLog.countSince(subject, oldestMs) }, () => -1);
  return [...(failReports.get(subject) ?? [])].flatMap(([reporter, atMs]) =>
    atMs < oldestMs ? [] : processOf(world, reporter),
  );
}

function listVoters(world: World, server: ServerState): readonly number[] {
  return clusterOf(server).known.filter((column) => isVoter(world, server, column));
}

function toNodes(world: World, columns: readonly number[]): readonly number[] {
  return columns.map((column) => processOf(world, column));
}
