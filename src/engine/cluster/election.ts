/**
 * Failover elections: which replica starts one and when, which masters vote, and who wins.
 *
 * Each step gathers its inputs, decides (`decideElection`, a pure function) and acts. As in Redis,
 * the vote count is not reset after a win or a demotion, so a node that needs another election
 * within the auth timeout "wins" it with the old votes (rule FO9 in cluster/SPEC.md, Redis's
 * stale-vote bug).
 *
 * Source: redis 7.0.15, cluster.c, clusterHandleSlaveFailover, clusterGetSlaveRank,
 * clusterRequestFailoverAuth, clusterSendFailoverAuthIfNeeded, clusterFailoverReplaceYourMaster.
 * Rules FO1-FO11 in cluster/SPEC.md.
 */
import { nextBelow } from '../../base/random.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { emit } from '../kernel/trace.ts';
import type { World } from '../kernel/World.ts';
import { configNumber } from '../server/config.ts';
import { serverMs } from '../server/clock.ts';
import { log, type ServerState } from '../server/ServerState.ts';
import { replicationOffset } from '../replication/role.ts';
import { cellOf, firstCellOf, NONE, NodeFlag, nodeId, processOf } from './BusTable.ts';
import { clusterOf } from './ClusterState.ts';
import { updateClusterState } from './clusterStatus.ts';
import { electionBlock, logCantFailover, voteRefusal } from './electionPreconditions.ts';
import { quorum } from './failure.ts';
import { resetManualFailover } from './manualState.ts';
import { HEADER_BYTES, MessageFlag, MessageType, type BusMessage } from './message.ts';
import { traceOwnedSlots } from './ownSlots.ts';
import { outSocket } from './socketless/createSockets.ts';
import { becomeMaster, isMaster, masterOf, replicasOf } from './roles.ts';
import { broadcastMessage, broadcastPong, buildMessage, sendMessage } from './send.ts';
import { addSlot, delSlot } from './slots.ts';

/** Fixed part of the election delay. It gives FAIL time to reach the voting masters. */
const DELAY_FIXED_MS = 500;
/**
 * Exclusive upper bound of the random part of the election delay, which keeps replicas from
 * requesting votes simultaneously.
 */
const DELAY_RANDOM_MS = 500;
/** Election delay added for each better-ranked replica of the same master. */
const DELAY_RANK_MS = 1_000;
/** Lower bound of the election timeout. */
const AUTH_TIMEOUT_MS_MIN = 2_000;

/** How long votes are accepted after they were requested, in ms. */
export function authTimeoutMs(nodeTimeoutMs: number): number {
  return Math.max(nodeTimeoutMs * 2, AUTH_TIMEOUT_MS_MIN);
}

/** The next step of an election, computed from `ElectionInputs` without side effects. */
export type ElectionDecision =
  | { readonly kind: 'schedule' }
  | { readonly kind: 'waitDelay' }
  | { readonly kind: 'expired' }
  | { readonly kind: 'askVotes' }
  | { readonly kind: 'waitVotes' }
  | { readonly kind: 'won' };

export interface ElectionInputs {
  readonly nowMs: number;
  /**
   * Age of the election attempt, in ms. The age is computed before the attempt is postponed because
   * of a worse replica rank, so a rank change cannot revive an expired attempt.
   */
  readonly ageMs: number;
  readonly authTimeMs: number;
  readonly authSent: boolean;
  readonly votes: number;
  readonly needed: number;
  readonly authTimeoutMs: number;
}

/**
 * Decides the next step of an election. A new attempt is scheduled once the age of the previous
 * attempt exceeds twice the election timeout (`authTimeoutMs`). Rules FO4-FO8 in cluster/SPEC.md.
 */
export function decideElection(facts: ElectionInputs): ElectionDecision {
  if (facts.ageMs > facts.authTimeoutMs * 2) return { kind: 'schedule' };
  if (facts.nowMs < facts.authTimeMs) return { kind: 'waitDelay' };
  if (facts.ageMs > facts.authTimeoutMs) return { kind: 'expired' };
  if (!facts.authSent) return { kind: 'askVotes' };
  return facts.votes >= facts.needed ? { kind: 'won' } : { kind: 'waitVotes' };
}

/**
 * Runs in every cron tick of a replica, and whenever a vote arrives. Source: cluster.c,
 * clusterHandleSlaveFailover.
 */
export function handleReplicaFailover(world: World, server: ServerState): void {
  const cluster = clusterOf(server);
  const { election } = cluster;
  cluster.todo.failover = false;
  const block = electionBlock(world, server);
  if (block !== 'none') return logCantFailover(world, server, block);
  const nowMs = serverMs(world, server);
  const needed = quorum(cluster.size);
  const timeout = authTimeoutMs(configNumber(server, 'cluster-node-timeout'));
  const ageMs = nowMs - election.authTimeMs;
  const isByHand = cluster.manual.endMs !== 0;
  if (ageMs <= timeout * 2 && !election.authSent && !isByHand) raiseRank(world, server);
  const decision = decideElection({
    nowMs,
    ageMs,
    authTimeMs: election.authTimeMs,
    authSent: election.authSent,
    votes: election.authCount,
    needed,
    authTimeoutMs: timeout,
  });
  switch (decision.kind) {
    case 'schedule':
      return schedule(world, server, nowMs);
    case 'askVotes':
      return requestFailoverAuth(world, server, needed);
    case 'won':
      return win(world, server);
    case 'waitDelay':
      return logCantFailover(world, server, 'waitingDelay');
    case 'expired':
      return logCantFailover(world, server, 'expired');
    case 'waitVotes':
      return logCantFailover(world, server, 'waitingVotes');
  }
}

function schedule(world: World, server: ServerState, nowMs: number): void {
  const { election, myself, failureCause, manual, todo } = clusterOf(server);
  const master = masterOf(world, server, myself);
  // A manual failover has no election delay. The random part of the delay is generated anyway and
  // then ignored.
  const isByHand = manual.endMs !== 0;
  const randomMs = nextBelow(world.random, server.random, DELAY_RANDOM_MS);
  const rank = isByHand ? 0 : getReplicaRank(world, server);
  const delayMs = isByHand ? 0 : DELAY_FIXED_MS + randomMs + rank * DELAY_RANK_MS;
  if (isByHand) todo.failover = true;
  election.authTimeMs = nowMs + delayMs;
  election.authCount = 0;
  election.authSent = false;
  election.authRank = rank;
  const offset = replicationOffset(server);
  log(
    world,
    server,
    'warning',
    `Start of election delayed for ${delayMs} milliseconds (rank #${rank}, offset ${offset}).`,
  );
  const facts = { master: processOf(world, master), delayMs, rank, offset };
  election.scheduledCause = emit(
    world,
    server.process,
    'failover.scheduled',
    facts,
    failureCause.get(master) ?? -1,
  );
  world.cause = election.scheduledCause;
  broadcastPong(world, server, 'siblings');
}

/**
 * Number of sibling replicas that announced a greater offset than ours; equal offsets share a rank.
 * Replicas flagged `nofailover` do not count. Source: cluster.c, clusterGetSlaveRank.
 */
export function getReplicaRank(world: World, server: ServerState): number {
  const cluster = clusterOf(server);
  const { bus } = world;
  const base = firstCellOf(bus, server.process);
  const master = masterOf(world, server, cluster.myself);
  if (master === NONE) return 0;
  const own = replicationOffset(server);
  let rank = 0;
  for (const column of replicasOf(world, server, master)) {
    if (
      column === cluster.myself ||
      ((bus.flags[base + column] as number) & NodeFlag.noFailover) !== 0
    )
      continue;
    if ((bus.replOffset[base + column] as number) > own) rank++;
  }
  return rank;
}

/**
 * Extends the election delay if another replica has announced a greater replication offset since
 * the election was scheduled. This replica's rank can only get worse, never better.
 */
function raiseRank(world: World, server: ServerState): void {
  const { election } = clusterOf(server);
  const rank = getReplicaRank(world, server);
  if (rank <= election.authRank) return;
  const addedMs = (rank - election.authRank) * DELAY_RANK_MS;
  election.authTimeMs += addedMs;
  election.authRank = rank;
  log(
    world,
    server,
    'warning',
    `Replica rank updated to #${rank}, added ${addedMs} milliseconds of delay.`,
  );
  emit(world, server.process, 'failover.rankRaised', { rank, addedMs }, election.scheduledCause);
}

/** Source: cluster.c, clusterRequestFailoverAuth. */
function requestFailoverAuth(world: World, server: ServerState, needed: number): void {
  const cluster = clusterOf(server);
  const { election } = cluster;
  cluster.currentEpoch++;
  election.authEpoch = cluster.currentEpoch;
  log(world, server, 'warning', `Starting a failover election for epoch ${cluster.currentEpoch}.`);
  election.startedCause = emit(
    world,
    server.process,
    'failover.started',
    { epoch: cluster.currentEpoch, needed },
    election.scheduledCause,
  );
  world.cause = election.startedCause;
  const messageFlags = cluster.manual.endMs === 0 ? 0 : MessageFlag.forceAck;
  const request = buildMessage(world, server, MessageType.authRequest, HEADER_BYTES, {
    messageFlags,
  });
  broadcastMessage(world, server, request);
  election.authSent = true;
  cluster.todo.saveConfig = cluster.todo.updateState = cluster.todo.fsync = true;
}

/** Handles AUTH_ACK, a vote for this node. Redis does not check for duplicate votes. */
export function onAuthAck(world: World, server: ServerState, message: BusMessage): void {
  const cluster = clusterOf(server);
  const { election } = cluster;
  const cell = cellOf(world.bus, server.process, message.sender);
  const isVoter =
    isMaster(world, server, message.sender) && (world.bus.numSlots[cell] as number) > 0;
  if (!isVoter || message.heading.currentEpoch < election.authEpoch) return;
  election.authCount++;
  cluster.todo.failover = true;
  world.cause = emit(world, server.process, 'failover.voteCounted', {
    voter: processOf(world, message.sender),
    votes: election.authCount,
    needed: quorum(cluster.size),
  });
  election.startedCause = world.cause;
}

function win(world: World, server: ServerState): void {
  const cluster = clusterOf(server);
  const { bus } = world;
  const { election } = cluster;
  log(world, server, 'warning', `Failover election won: I'm the new master.`);
  const me = cellOf(bus, server.process, cluster.myself);
  if ((bus.configEpoch[me] as number) < election.authEpoch) {
    bus.configEpoch[me] = election.authEpoch;
    log(
      world,
      server,
      'warning',
      `configEpoch set to ${election.authEpoch} after successful failover`,
    );
  }
  const oldMaster = masterOf(world, server, cluster.myself);
  const facts = {
    epoch: election.authEpoch,
    master: processOf(world, oldMaster),
    votes: election.authCount,
  };
  world.cause = emit(world, server.process, 'failover.won', facts, election.startedCause);
  failoverReplaceYourMaster(world, server, oldMaster);
}

/**
 * Promotes this replica: it becomes a master, stops replicating, takes over its old master's slots
 * and broadcasts the change. Source: cluster.c, clusterFailoverReplaceYourMaster.
 */
export function failoverReplaceYourMaster(
  world: World,
  server: ServerState,
  oldMaster: number,
): void {
  const cluster = clusterOf(server);
  if (isMaster(world, server, cluster.myself) || oldMaster === NONE) return;
  becomeMaster(world, server);
  const slots: number[] = [];
  for (let slot = 0; slot < SLOT_COUNT; slot++) {
    if (cluster.owner[slot] !== oldMaster) continue;
    delSlot(world, server, slot);
    addSlot(world, server, cluster.myself, slot);
    slots.push(slot);
  }
  traceOwnedSlots(world, server, slots, oldMaster);
  updateClusterState(world, server);
  cluster.todo.saveConfig = cluster.todo.fsync = true;
  broadcastPong(world, server, 'all');
  resetManualFailover(world, server);
}

/**
 * Handles AUTH_REQUEST: votes for the sender if every condition holds, and otherwise sends no reply
 * (rule FO6 in cluster/SPEC.md). Source: cluster.c, clusterSendFailoverAuthIfNeeded.
 */
export function sendFailoverAuthIfNeeded(
  world: World,
  server: ServerState,
  message: BusMessage,
): void {
  const cluster = clusterOf(server);
  const { bus } = world;
  const cell = cellOf(bus, server.process, cluster.myself);
  if (!isMaster(world, server, cluster.myself) || bus.numSlots[cell] === 0) return;
  const refusal = voteRefusal(world, server, message);
  const candidate = processOf(world, message.sender);
  if (refusal !== null) {
    log(
      world,
      server,
      'warning',
      `Failover auth denied to ${nodeId(world, message.sender)}: ${refusal[1]}`,
    );
    emit(world, server.process, 'failover.denied', { candidate, reason: refusal[0] });
    return;
  }
  const link = outSocket(world, server, message.sender);
  cluster.lastVoteEpoch = cluster.currentEpoch;
  cluster.votedTimeMs.set(masterOf(world, server, message.sender), serverMs(world, server));
  cluster.todo.saveConfig = cluster.todo.fsync = true;
  log(
    world,
    server,
    'warning',
    `Failover auth granted to ${nodeId(world, message.sender)} for epoch ${cluster.currentEpoch}`,
  );
  world.cause = emit(world, server.process, 'failover.voted', {
    candidate,
    epoch: cluster.currentEpoch,
  });
  if (link === NONE) return;
  const vote = buildMessage(world, server, MessageType.authAck, HEADER_BYTES, {});
  sendMessage(world, server, link, vote);
}
