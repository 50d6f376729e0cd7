/**
 * The preconditions for a replica to start an election and for a master to vote for it, in Redis's
 * order.
 *
 * Source: redis 7.0.15, cluster.c, clusterHandleSlaveFailover (first half), clusterLogCantFailover,
 * clusterSendFailoverAuthIfNeeded. Rules FO2, FO3, FO6, FO12 in cluster/SPEC.md.
 */
import { keyCount } from '../persistence/dataset.ts';
import type { VoteDenial } from '../../protocol/causes/causes.table.ts';
import type { FailoverBlock } from '../../protocol/Trace.ts';
import { emit } from '../kernel/trace.ts';
import type { World } from '../kernel/World.ts';
import { configBool, configNumber } from '../server/config.ts';
import { serverMs } from '../server/clock.ts';
import { log, type ServerState } from '../server/ServerState.ts';
import { wasEverInSync } from '../replication/ReplicationState.ts';
import { secondsSinceMasterInteraction } from '../replication/role.ts';
import { cellOf, firstCellOf, NONE, NodeFlag, processOf } from './BusTable.ts';
import { clusterOf } from './ClusterState.ts';
import { VALIDITY_TIMEOUTS } from './failure.ts';
import { MessageFlag, type BusMessage } from './message.ts';
import { isMaster, masterOf } from './roles.ts';
import { isNotClaiming } from './slots.ts';
import { spanOf } from './slotSets.ts';

/** If the reason for a blocked failover stays the same, it is logged again after this interval. */
const RELOG_MS = 300_000;
/**
 * After the master is marked FAIL, a blocked failover is not logged for the node timeout plus this
 * grace period.
 */
const LOG_GRACE_MS = 5_000;

const DATA_AGE =
  'Disconnected from master for longer than allowed. ' +
  "Please check the 'cluster-replica-validity-factor' configuration option.";

const BLOCK_TEXT: Partial<Record<FailoverBlock, string>> = {
  dataTooOld: DATA_AGE,
  neverInSync: DATA_AGE,
  waitingDelay: 'Waiting the delay before I can start a new failover.',
  expired: 'Failover attempt expired.',
  waitingVotes: 'Waiting for votes, but majority still not reached.',
};

/** The reason why this replica cannot start an election now, or `none` if it can start one. */
export function electionBlock(world: World, server: ServerState): FailoverBlock {
  const cluster = clusterOf(server);
  const { bus } = world;
  const base = firstCellOf(bus, server.process);
  const master = masterOf(world, server, cluster.myself);
  // A manual failover ignores the master's health, the age of the replica's data and the replica's
  // settings.
  const isByHand = cluster.manual.endMs !== 0 && cluster.manual.canStart;
  if (isMaster(world, server, cluster.myself) || master === NONE) return 'masterNotFail';
  const isFailed = ((bus.flags[base + master] as number) & NodeFlag.fail) !== 0;
  if (!isFailed && !isByHand) return 'masterNotFail';
  const own = isByHand ? 'none' : ownBlock(server);
  if (own === 'noReplicaFailover') return own;
  if (bus.numSlots[base + master] !== 0) return own;
  // If our node table lists our master as a replica, that entry may be stale: the master may have
  // won an election and become unreachable before we learned of it.
  return isMaster(world, server, master) ? 'masterWithoutSlots' : 'masterTakenForReplica';
}

/**
 * Why a replica would not start an election even if its master failed: a setting, or the age of its
 * data.
 */
export function ownBlock(server: ServerState): FailoverBlock {
  if (configBool(server, 'cluster-replica-no-failover')) return 'noReplicaFailover';
  if (!isDataTooOld(server)) return 'none';
  // If the replica has never synced, Redis measures its data age from the Unix epoch. The failover
  // is therefore blocked and logged in the same way as for data that is too old.
  return wasEverInSync(server) ? 'dataTooOld' : 'neverInSync';
}

/** Whether our data is older than cluster-replica-validity-factor allows (0 allows any age). */
function isDataTooOld(server: ServerState): boolean {
  const timeout = configNumber(server, 'cluster-node-timeout');
  const factor = configNumber(server, 'cluster-replica-validity-factor');
  let age = secondsSinceMasterInteraction(server) * 1000;
  if (age > timeout) age -= timeout;
  return (
    factor !== 0 && age > configNumber(server, 'repl-ping-replica-period') * 1000 + timeout * factor
  );
}

/**
 * Records and traces why no election is held, and logs it with Redis's rate limit. Source:
 * cluster.c, clusterLogCantFailover.
 */
export function logCantFailover(world: World, server: ServerState, block: FailoverBlock): void {
  const { election } = clusterOf(server);
  const isQuiet = BLOCK_TEXT[block] === undefined;
  const before = election.blockedReason;
  const now = serverMs(world, server);
  if (before === block && (isQuiet || now - election.blockedLogMs < RELOG_MS)) return;
  election.blockedReason = block;
  const hasChanged = before !== block && !(block === 'masterNotFail' && before === 'none');
  const master = processOf(world, masterOf(world, server, clusterOf(server).myself));
  if (hasChanged) {
    const keys = keyCount(server);
    const ageMs = secondsSinceMasterInteraction(server) * 1_000;
    emit(world, server.process, 'failover.blocked', { reason: block, master, keys, ageMs });
  }
  if (!isQuiet) logBlock(world, server, block, now);
}

/**
 * Logs why the failover is blocked, except shortly after the master was marked FAIL, when a delay
 * is normal.
 */
function logBlock(world: World, server: ServerState, block: FailoverBlock, now: number): void {
  const { election, failTimeMs, myself } = clusterOf(server);
  const failedAt = failTimeMs.get(masterOf(world, server, myself)) ?? 0;
  if (now - failedAt < configNumber(server, 'cluster-node-timeout') + LOG_GRACE_MS) return;
  election.blockedLogMs = now;
  log(world, server, 'warning', `Currently unable to failover: ${BLOCK_TEXT[block] ?? ''}`);
}

/**
 * The reason why this master denies its vote to the sender, as a reason code and Redis's log
 * message; null if it grants the vote.
 */
export function voteRefusal(
  world: World,
  server: ServerState,
  message: BusMessage,
): [VoteDenial, string] | null {
  const cluster = clusterOf(server);
  if (message.heading.currentEpoch < cluster.currentEpoch) {
    return [
      'oldEpoch',
      `reqEpoch (${message.heading.currentEpoch}) < curEpoch(${cluster.currentEpoch})`,
    ];
  }
  if (cluster.lastVoteEpoch === cluster.currentEpoch) {
    return ['alreadyVoted', `already voted for epoch ${cluster.currentEpoch}`];
  }
  const master = masterOf(world, server, message.sender);
  if (isMaster(world, server, message.sender)) return ['candidateIsMaster', 'it is a master node'];
  if (master === NONE) return ['masterUnknown', "I don't know its master"];
  const isForced = (message.messageFlags & MessageFlag.forceAck) !== 0;
  const masterFlags = world.bus.flags[cellOf(world.bus, server.process, master)] as number;
  if ((masterFlags & NodeFlag.fail) === 0 && !isForced) return ['masterIsUp', 'its master is up'];
  return votedRecently(world, server, master) ?? newerSlotOwner(world, server, message);
}

function votedRecently(
  world: World,
  server: ServerState,
  master: number,
): [VoteDenial, string] | null {
  const votedAt = clusterOf(server).votedTimeMs.get(master) ?? 0;
  const spacing = configNumber(server, 'cluster-node-timeout') * VALIDITY_TIMEOUTS;
  const since = serverMs(world, server) - votedAt;
  if (since >= spacing) return null;
  return ['votedRecently', `can't vote about this master before ${spacing - since} milliseconds`];
}

/** Denies the vote if the candidate claims a slot that we know has an owner with a newer epoch. */
function newerSlotOwner(
  world: World,
  server: ServerState,
  message: BusMessage,
): [VoteDenial, string] | null {
  const cluster = clusterOf(server);
  const { bus } = world;
  const base = firstCellOf(bus, server.process);
  const bitmap = bus.sets.bitmaps[message.heading.slotSet] as Uint8Array;
  const [firstByte, endByte] = spanOf(bus.sets, message.heading.slotSet);
  for (let slot = firstByte * 8; slot < endByte * 8; slot++) {
    if (((bitmap[slot >> 3] as number) & (1 << (slot & 7))) === 0) continue;
    const owner = cluster.owner[slot] as number;
    if (owner === NONE || isNotClaiming(cluster, slot)) continue;
    const epoch = bus.configEpoch[base + owner] as number;
    if (epoch <= message.heading.configEpoch) continue;
    return [
      'slotEpochNewer',
      `slot ${slot} epoch (${epoch}) > reqEpoch (${message.heading.configEpoch})`,
    ];
  }
  return null;
}
