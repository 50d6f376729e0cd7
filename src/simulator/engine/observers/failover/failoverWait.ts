/**
 * Determines what is blocking a failover, temporarily or permanently. It checks the conditions in
 * the same order as Redis and reports the first that fails.
 */
import { judgeElection } from '../../../../model/protocol/failover/judgeElection.ts';
import { keyCount } from '../../persistence/dataset.ts';
import { cellOf, NEAR, Near, NodeFlag } from '../../cluster/nodeTable/BusTable.ts';
import type { ClusterState } from '../../cluster/ClusterState.ts';
import type { FailoverWait } from '../../../../model/protocol/failover/Failover.ts';
import type { VoteDenial } from '../../../../model/protocol/causes/causes.table.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import type { NodeIndex } from '../../../../model/protocol/WorldInput.ts';
import { authTimeoutMs } from '../../cluster/failover/election.ts';
import { findElectionObstacle } from '../../cluster/failover/electionPreconditions.ts';
import { quorum, VALIDITY_TIMEOUTS } from '../../cluster/failureDetection/failure.ts';
import { wallMs } from '../../kernel/Host.ts';
import type { World } from '../../kernel/World.ts';
import { configNumber } from '../../server/config/config.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { wasEverInSync } from '../../replication/ReplicationState.ts';
import { secondsSinceMasterInteraction } from '../../replication/role.ts';
import type { FailoverCase } from './FailoverCase.ts';
import { clusterAt, columnAt, isAlive, virtualUs } from '../../topology/identity.ts';
import { NO_OWNER } from '../../topology/SlotMap.ts';
import type { ClusterSnapshot } from '../ClusterSnapshot.ts';
import { syncFailureOf } from '../causes/ongoingCauses.ts';
import { asksAtUs } from './asksAtUs.ts';

const NEVER = -1;
const NONE = -1;
/**
 * FAIL is broadcast immediately. If a node has not received it after this many µs, the message was
 * lost, and the node must detect the failure itself.
 */
const FAIL_PROPAGATION_US = 1_000_000;

export function failoverWait(snapshot: ClusterSnapshot, one: FailoverCase): FailoverWait {
  // Detecting the failure needs at least one other running member.
  if (snapshot.running.every((node) => node === one.master)) return wait('alone');
  const { obstacle, ...candidacy } = judgeElection(snapshot, one.master);
  const mayEnd = obstacle === 'noReplica' && one.fail === null && awaitsSpare(snapshot, one.master);
  const isMasterUp = obstacle === 'noReplica' && isBack(snapshot, one.master);
  if (obstacle !== null && !mayEnd)
    return wait(obstacle, { ...candidacy, ...(isMasterUp && { isMasterUp }) });
  if (one.fail === null) return detection(snapshot, one, candidacy.need);
  return election(snapshot, one);
}

/** Whether a replica of another master has started the delay after which it migrates to this one. */
function awaitsSpare({ world, running, clusters }: ClusterSnapshot, master: NodeIndex): boolean {
  const column = columnAt(world, master);
  return running.some(
    (node) => clusters[node]?.mayMigrate && clusters[node].orphanedMs.has(column),
  );
}

function wait(kind: FailoverWait['kind'], facts: Partial<FailoverWait> = {}): FailoverWait {
  return { ...NOTHING, ...facts, kind };
}

const NOTHING = {
  have: 0,
  need: 1,
  block: 'none',
  untilUs: NEVER,
  candidate: NONE,
  keys: 0,
  ageUs: NEVER,
  syncProblem: null,
  denial: null,
  denier: NONE,
} as const;

/** Running processes that are configured to replicate from this master. */
function candidatesOf({ followers }: ClusterSnapshot, master: NodeIndex): readonly NodeIndex[] {
  return followers.get(master) ?? [];
}

/**
 * Running nodes that currently flag the master as PFAIL or FAIL. Dead and paused nodes are
 * excluded, because they send no reports.
 */
function nodesFlagging(
  { world, suspicious }: ClusterSnapshot,
  master: NodeIndex,
): readonly NodeIndex[] {
  const { bus } = world;
  const column = columnAt(world, master);
  return suspicious.filter(
    (node) =>
      ((bus.flags[cellOf(bus, node, column)] ?? 0) & (NodeFlag.pfail | NodeFlag.fail)) !== 0,
  );
}

/**
 * Whether a master that was marked PFAIL has recovered, and no running node still flags it. A node that
 * returns with an outdated flag does not resume the failover, unless it could start an election.
 */
export function isCleared(
  snapshot: ClusterSnapshot,
  { master, firstPfail, outdated }: FailoverCase,
): boolean {
  if (firstPfail === null || !isBack(snapshot, master)) return false;
  return nodesFlagging(snapshot, master).every(
    (node) => outdated.has(node) && !candidatesOf(snapshot, master).includes(node),
  );
}

/** Whether a master is running with its slots, and every running node reaches it. */
function isBack(snapshot: ClusterSnapshot, master: NodeIndex): boolean {
  return (
    isAlive(snapshot.world, master) &&
    snapshot.running.every((node) => snapshot.electorate.canTalk(master, node)) &&
    !hasAbandonedSlots(snapshot, master)
  );
}

/** Whether a master came back without its slots, under a new ID, and they still have no owner. */
function hasAbandonedSlots({ owners }: ClusterSnapshot, master: NodeIndex): boolean {
  return owners.has(NO_OWNER) && !owners.has(master);
}

/**
 * Determines what is blocking a failover before the master is marked FAIL: either no node has
 * marked it PFAIL, or too few masters have.
 */
function detection(snapshot: ClusterSnapshot, one: FailoverCase, need: number): FailoverWait {
  const flagging = nodesFlagging(snapshot, one.master);
  if (flagging.length === 0) return wait('pfail', { untilUs: firstPfailUs(snapshot, one.master) });
  // A node acts on failure reports only if it has marked the master PFAIL itself.
  const have = mostReports(snapshot, flagging, one.master);
  const suspecting = flagging.filter((node) => snapshot.owners.has(node)).length;
  return wait('agreement', { have, need, suspecting });
}

/**
 * The highest count of valid failure reports about the master that any of these nodes has,
 * including the node's own vote.
 */
export function mostReports(
  snapshot: ClusterSnapshot,
  nodes: Iterable<NodeIndex>,
  master: NodeIndex,
): number {
  const { world, clusters, voters } = snapshot;
  const column = columnAt(world, master);
  let most = 0;
  for (const node of nodes) {
    const cluster = clusters[node];
    if (!cluster) continue;
    // Counting the valid reports is slow in a large cluster, so the stored ones are counted first.
    const stored = cluster.reportLog?.counts[column] ?? cluster.failReports.get(column)?.size ?? 0;
    const own = Number(voters.has(node) && snapshot.owners.has(node));
    if (stored + own > most)
      most = Math.max(most, validReports(world, node, cluster, column) + own);
  }
  return most;
}

/** Counts like CLUSTER COUNT-FAILURE-REPORTS, but does not delete the expired reports. */
function validReports(
  world: World,
  node: NodeIndex,
  { reportLog, failReports, nodeTimeoutMs }: ClusterState,
  column: number,
): number {
  const nowMs = wallMs(world, world.processes[node]?.host ?? NONE, world.nowUs);
  const oldestMs = nowMs - nodeTimeoutMs * VALIDITY_TIMEOUTS;
  if (reportLog !== null) return reportLog.countSince(column, oldestMs);
  return [...(failReports.get(column)?.values() ?? [])].filter((atMs) => atMs >= oldestMs).length;
}

/** The earliest time at which some node's timeout for the master can expire. */
function firstPfailUs({ world, running, clusters }: ClusterSnapshot, master: NodeIndex): number {
  let earliest = Infinity;
  const { bus } = world;
  const column = columnAt(world, master);
  for (const node of running) {
    if (node === master) continue;
    const sentMs = bus.near[cellOf(bus, node, column) * NEAR + Near.pingSentMs] ?? 0;
    if (sentMs === 0) continue;
    const dueMs = sentMs + (clusters[node]?.nodeTimeoutMs ?? Infinity);
    earliest = Math.min(earliest, virtualUs(world, node, dueMs));
  }
  return earliest === Infinity ? NEVER : earliest;
}

/**
 * Determines what is blocking a failover after the master is marked FAIL, according to the
 * candidate that is closest to winning.
 */
function election(snapshot: ClusterSnapshot, one: FailoverCase): FailoverWait {
  const waits = candidatesOf(snapshot, one.master).map((node) =>
    candidateWait(snapshot.world, one, node),
  );
  const order = (a: FailoverWait, b: FailoverWait): number =>
    rankOf(a) - rankOf(b) || a.untilUs - b.untilUs;
  return waits.toSorted(order)[0] ?? wait('schedule');
}

/**
 * Ranks the reasons why candidates are waiting, so that the candidate closest to winning comes
 * first.
 */
function rankOf({ kind, block }: FailoverWait): number {
  if (kind === 'votes') return 0;
  if (kind === 'delay') return 1;
  if (kind === 'schedule') return 2;
  return block === 'expired' ? 3 : 4;
}

function candidateWait(world: World, one: FailoverCase, candidate: NodeIndex): FailoverWait {
  const server = world.servers[candidate] as ServerState;
  const cluster = clusterAt(world, candidate);
  if (cluster === null) return wait('schedule', { candidate });
  const block = findElectionObstacle(world, server);
  // Right after the FAIL broadcast, the candidate may simply not have received the FAIL yet, so a
  // missing FAIL flag is not reported as blocking the election. Any other reason does block it.
  const isFresh = world.nowUs - (one.fail?.atUs ?? world.nowUs) < FAIL_PROPAGATION_US;
  if (block === 'masterNotFail' && isFresh) return wait('schedule', { candidate });
  if (block !== 'none')
    return wait('blocked', { candidate, block, ...replicaDataOf(world, server) });
  const isForgotten = cluster.election.authTimeMs === 0;
  if (isForgotten || !one.attempts.some((each) => each.candidate === candidate))
    return wait('schedule', { candidate });
  const { denial } = one.attempts.findLast((each) => each.candidate === candidate) ?? {};
  return { ...attemptWait(world, server, cluster, candidate), ...denialOf(denial) };
}

/**
 * Describes the data that the shard would be left with if this replica were elected in its current
 * state.
 */
function replicaDataOf(
  world: World,
  server: ServerState,
): Pick<FailoverWait, 'keys' | 'ageUs' | 'syncProblem'> {
  const keys = keyCount(server);
  const ageUs = wasEverInSync(server) ? secondsSinceMasterInteraction(server) * 1_000_000 : NEVER;
  return { keys, ageUs, syncProblem: syncFailureOf(world, server) };
}

function denialOf(denial: TraceEvent | null | undefined): Partial<FailoverWait> {
  if (denial === null || denial === undefined) return {};
  return { denial: denial.facts['reason'] as VoteDenial, denier: denial.node };
}

function attemptWait(
  world: World,
  server: ServerState,
  { election: { authTimeMs, authSent, authCount }, size }: ClusterState,
  candidate: NodeIndex,
): FailoverWait {
  const startsUs = virtualUs(world, candidate, authTimeMs);
  const timeoutUs = authTimeoutMs(configNumber(server, 'cluster-node-timeout')) * 1_000;
  const votes = { candidate, have: authSent ? authCount : 0, need: quorum(size) };
  if (world.nowUs > startsUs + timeoutUs)
    return wait('blocked', { ...votes, block: 'expired', untilUs: startsUs + 2 * timeoutUs });
  if (!authSent) return wait('delay', { candidate, untilUs: asksAtUs(world, server) });
  return wait('votes', { ...votes, untilUs: startsUs + timeoutUs });
}
