/**
 * Explains a lost write, based on the server that executed it, what happened to that server, and
 * the slot's current master.
 */
import { WRITE_LOSS_REASONS, type WriteLossReason } from '../../protocol/Writes.ts';
import type { World } from '../kernel/World.ts';
import { provenanceOf } from '../server/propagation/provenance.ts';
import type { ServerState } from '../server/ServerState.ts';
import { isUnreplicatedRestart, type ExecutedWrite, type RoleTerm } from './roleTerms.ts';
import { isMasterToSentinels, sentinelLossReason } from './sentinelLossReason.ts';
import { hasSkipped } from './skippedWrites.ts';
import type { WriteClassifier } from './WriteClassifier.ts';
import { EntryFlag, EntryKind } from './WriteLog.ts';
import type { Stay } from './KeyMoves.ts';
import { commonPosition } from './Lineage.ts';
import { masterNodeOf, shardOf } from '../topology/identity.ts';

export interface LossExplanation {
  readonly reason: WriteLossReason;
  /**
   * False if the write's shard has no master yet. The reason may become more specific once it has
   * one.
   */
  readonly isFinal: boolean;
}

export function explainLoss(
  world: World,
  classifier: WriteClassifier,
  serial: number,
): LossExplanation {
  const { log } = world.ledger;
  const code = log.reasonCode(serial);
  const recorded = code === 0 ? undefined : WRITE_LOSS_REASONS[code - 1];
  if (recorded !== undefined) return { reason: recorded, isFinal: true };
  const hasEnd = (one: Stay | undefined, kind: number): boolean =>
    one?.ends.some((end) => log.kind(end) === kind) === true;
  // A copy that a failed import made never served the write, so it does not explain the loss.
  const stays = classifier
    .staysOf(serial)
    .filter((one) => !hasEnd(one, EntryKind.abandon))
    .toSorted((a, b) => a.since - b.since);
  const stay = stays.at(-1);
  if (stays.some((one) => hasEnd(one, EntryKind.drop)) || hasEnd(stay, EntryKind.trim))
    return { reason: 'slotSteal', isFinal: true };
  if (hasEnd(stay, EntryKind.restoreOver)) return { reason: 'overwrittenByOlder', isFinal: true };
  const write = executedWrite(world, serial, stay?.since ?? serial);
  const writer = log.history(log.historyOf(write.serial)).process;
  const master = classifier.serving.masterOf(log.slot(serial), writer);
  const isSkipped = (entry: number): boolean =>
    log.has(entry, EntryFlag.leftOut) ||
    (master !== null && hasSkipped(log, provenanceOf(master), entry));
  if (isSkipped(serial) || stays.some(({ since }) => isSkipped(since)))
    return { reason: 'skippedByReplica', isFinal: true };
  if (master !== null) return { reason: reasonWithMaster(world, write, master), isFinal: true };
  const restarted = world.servers.find((one) => one && heldAtExit(world, one.process, write));
  if (restarted && !restarted.isLoading) return { reason: restartReason(restarted), isFinal: true };
  const reason = classifier.serving.hasStandby(log.slot(serial), writer)
    ? 'asyncReplication'
    : 'notPersisted';
  return { reason, isFinal: false };
}

/**
 * Describes where and when a write was executed. If its key has been migrated, the loss is
 * attributed to the last master that received the key.
 */
function executedWrite({ ledger }: World, serial: number, since: number): ExecutedWrite {
  const { log, terms } = ledger;
  const { term } = log.history(log.historyOf(since));
  const hasMoved = log.historyOf(since) !== log.historyOf(serial);
  return {
    serial: since,
    term,
    atMs: Math.max(log.detail(serial), terms.known.get(term)?.startMs ?? 0),
    isCut: !hasMoved && log.has(serial, EntryFlag.cutOff),
  };
}

function reasonWithMaster(
  world: World,
  write: ExecutedWrite,
  master: ServerState,
): WriteLossReason {
  const { terms } = world.ledger;
  const term = terms.known.get(write.term);
  const successor = terms.known.get(terms.current[master.process] as number);
  if (term === undefined || successor === undefined) return 'unexplained';
  if (term.isStale || successor.isStale) return 'staleVote';
  if (successor.hasRejectedSnapshot && term !== successor) return 'rejectedSnapshot';
  const restart = reasonInRestart(world, write, master, successor);
  if (restart !== null) return restart;
  if (!term.isMaster) return 'replicaWrite';
  if (term === successor) return 'unexplained';
  if (master.cluster === null && hasJoinedUnreplaced(world, write, term, master))
    return 'becameReplica';
  if (isMasterToSentinels(world, master)) return sentinelLossReason(world, write, term, successor);
  const isLostInPartition = write.isCut && successor.process !== term.process;
  if (term.ended === 'died' && successor.began === 'boot' && !isLostInPartition)
    return restartReason(master);
  const wasReplaced = successor.startMs <= write.atMs;
  if (!wasReplaced && !write.isCut && isUnreplicatedRestart(world, term)) return 'isolatedRestart';
  // Without Cluster or Sentinel, only an operator can replace a master.
  if (master.cluster === null) return wasReplaced ? 'promotedByHand' : 'asyncReplication';
  return clusterReason(world, write, term, successor);
}

/**
 * Whether the master that executed a write was made a replica although no promotion had replaced it.
 * It was either a separate server, or an additional master that an operator attached again.
 */
function hasJoinedUnreplaced(
  world: World,
  write: ExecutedWrite,
  term: RoleTerm,
  master: ServerState,
): boolean {
  const terms = [...world.ledger.terms.known.values()];
  const isLater = ({ process, number }: RoleTerm): boolean =>
    process === term.process && number > term.number;
  if (!terms.some((one) => isLater(one) && one.began === 'demoted')) return false;
  const pair = [term.process, master.process];
  const promotion = terms.findLast(
    (one) => one.began === 'promoted' && pair.includes(one.process) && !isLater(one),
  );
  const wasSeparate =
    shardOf(world, term.process) !== shardOf(world, master.process) &&
    !pair.includes(promotion?.promotedFrom ?? -1) &&
    commonPosition(world.ledger.log, provenanceOf(master).position, write.serial) === 0;
  // The Sentinels also replace a master by returning to the earlier one, without a promotion.
  return (
    wasSeparate || (promotion?.process !== master.process && !isMasterToSentinels(world, master))
  );
}

/**
 * Checks whether the current master, or the master that it replicated from, restarted without the
 * write.
 */
function reasonInRestart(
  world: World,
  write: ExecutedWrite,
  master: ServerState,
  successor: RoleTerm,
): WriteLossReason | null {
  if (successor.began !== 'promoted')
    return heldAtExit(world, master.process, write) ? restartReason(master) : null;
  const bootedBetween = (process: number): boolean =>
    [...world.ledger.terms.known.values()].some(
      (one) =>
        one.process === process &&
        one.began === 'boot' &&
        one.startMs >= write.atMs &&
        one.number < successor.number,
    );
  const hadWrite = heldAtExit(world, successor.promotedFrom, write);
  if (hadWrite && bootedBetween(successor.promotedFrom)) return 'emptyRestart';
  return successor.promotedFrom < 0 && bootedBetween(master.process) ? 'behindCopy' : null;
}

function clusterReason(
  world: World,
  { atMs, isCut }: ExecutedWrite,
  term: RoleTerm,
  successor: RoleTerm,
): WriteLossReason {
  if (term.ended === 'no') return 'slotSteal';
  const wasReplaced = successor.startMs <= atMs;
  // Check that the demoted master now replicates from the slot's new owner. If it does not, the
  // slot may have been migrated to that owner while the demoted master replicates from its own
  // former replica.
  const followsOwner = masterNodeOf(world, term.process) === successor.process;
  // Do not attribute the loss to a cluster merge if this master was once a promoted replica. Its
  // old master can demote it after an epoch collision, which does not involve a separate cluster.
  const wasNeverMember = term.began !== 'promoted' && followsOwner;
  if (term.ended === 'demoted' && wasNeverMember && wasAlwaysMaster(world, successor))
    return 'clustersMet';
  // If the master was partitioned when it executed the write, the loss reason is `minorityMaster`,
  // unless the master died before it was replaced.
  if (isCut && (wasReplaced || term.ended !== 'died')) return 'minorityMaster';
  if (term.began === 'boot' && wasReplaced) return 'isolatedRestart';
  const pausedMs = world.ledger.terms.pausedMs[term.process] as number;
  if (pausedMs >= term.startMs && pausedMs <= atMs) return 'resumedMaster';
  if (wasReplaced && term.ended === 'demoted') return 'replacedMaster';
  const hasNeverSynced = successor.began === 'promoted' && successor.promotedFrom < 0;
  return hasNeverSynced ? 'neverSynced' : 'asyncReplication';
}

/**
 * Whether the master that took over has never been a replica. Within a cluster only a replica can
 * replace a master, so such a master came from another cluster.
 */
function wasAlwaysMaster({ ledger }: World, term: RoleTerm): boolean {
  for (const { process, isMaster } of ledger.terms.known.values())
    if (process === term.process && !isMaster) return false;
  return true;
}

function heldAtExit({ ledger }: World, process: number, { serial }: ExecutedWrite): boolean {
  return ledger.log.holds(ledger.terms.exitPositions[process] ?? 0, serial);
}

/**
 * The reason for a loss during a restart: either the server started with no data, or its files
 * lacked the unsynced writes.
 */
function restartReason({ aof }: ServerState): WriteLossReason {
  return aof?.hasLoaded === true ? 'notOnDisk' : 'emptyRestart';
}
