/**
 * Reports lost writes in the trace. The counts of lost writes are always exact when they are
 * queried. The `write.lost` event comes later: it is emitted once a master is running without the
 * write, because only then is the reason for the loss final.
 */
import { WRITE_LOSS_REASONS, type WriteLossReason } from '../../../model/protocol/Writes.ts';
import { armTick } from '../connections/connections.ts';
import { emit } from '../kernel/trace.ts';
import type { World } from '../kernel/World.ts';
import { countWrites, forEachUnsafe, type ChunkCounts, type WriteCounts } from './countWrites.ts';
import { addCounts } from './LossCounts.ts';
import { latestTerm, nowMs } from './roleTerms.ts';
import { forgetLostWrite } from './staleReads.ts';
import { CHUNK_ENTRIES } from './WriteLog.ts';
import { Ownership } from './ownership/Ownership.ts';

/**
 * After a role change, restart or dataset replacement, the check for lost writes runs ten times a
 * second for this many ms, and then once a second.
 */
const ALERT_MS = 10_000;
const CHECK_MS = 1_000;
/**
 * Maximum number of write log entries, which limits the log to 56 MiB. Older writes keep the status
 * that they had when they were dropped from the log.
 */
const LOG_ENTRIES_MAX = 2 ** 21;
/**
 * Number of old write log chunks that are dropped at a time. They are dropped in batches, because
 * the writes must be recounted each time.
 */
const RETIRED_CHUNKS = 32;

/** Starts checking for losses, after an event that may have endangered or lost writes. */
export function watchForLosses(world: World): void {
  const { watch, log } = world.ledger;
  if (log.end === 1) return;
  watch.changedMs = watch.dueMs = nowMs(world);
  watch.hasReportedTotals = false;
  armTick(world, world.clients);
}

/**
 * Schedules a check for lost writes after a late acknowledgement. A reply can reach its client
 * after the server has already exited and lost the write.
 */
export function watchForLateAck(world: World, serial: number): void {
  const { watch, log } = world.ledger;
  if (watch.dueMs < 0 && log.detail(serial) <= watch.changedMs) watch.dueMs = nowMs(world);
  armTick(world, world.clients);
}

/**
 * The periodic task of write loss tracking, which runs ten times a second. It checks for lost
 * writes when a check is due, and drops old write log entries.
 *
 * @returns whether the task must keep running
 */
export function onLedgerTick(world: World): boolean {
  const { watch, log } = world.ledger;
  if (log.end === 1) return false;
  let replacements = 0;
  for (const server of world.servers) replacements += server?.provenance.replacements ?? 0;
  if (replacements !== watch.replacements) watchForLosses(world);
  watch.replacements = replacements;
  if (watch.dueMs >= 0 && watch.dueMs <= nowMs(world)) check(world);
  while (log.end - log.start > LOG_ENTRIES_MAX + RETIRED_CHUNKS * CHUNK_ENTRIES) retire(world);
  return true;
}

/**
 * The trace and the simulation state go by what the running processes know. A promotion that only
 * stopped processes know of cannot make a write lost, so it matters only to queries.
 */
function countForTrace(world: World): WriteCounts {
  const purpose = world.shared.setup.engine11Rules ? 'engine11Trace' : 'trace';
  return countWrites(world, new Ownership(world), purpose);
}

function check(world: World): void {
  const { watch, acked } = world.ledger;
  const counts = countForTrace(world);
  recordNewLosses(world, counts);
  const { atRisk, lost } = counts.total;
  const quietMs = nowMs(world) - watch.changedMs;
  const isServed = counts.classifier.serving.hasAllMasters;
  if (!watch.hasReportedTotals && quietMs >= CHECK_MS && isServed && acked > 0) {
    watch.hasReportedTotals = true;
    emit(world, -1, 'write.judged', { acked, kept: acked - atRisk - lost, lost });
  }
  const isOver = quietMs >= CHECK_MS && atRisk === 0 && isServed;
  watch.dueMs = isOver ? -1 : nowMs(world) + (quietMs < ALERT_MS ? 0 : CHECK_MS);
}

interface Loss {
  readonly shard: number;
  readonly reason: WriteLossReason;
  /** The trace event that promoted the slot's current master. */
  readonly cause: number;
  writes: number;
}

/** Emits one `write.lost` trace event for each shard and loss reason. */
function recordNewLosses(world: World, { classifier, chunks }: WriteCounts): void {
  const { log } = world.ledger;
  const losses = new Map<string, Loss>();
  for (const chunk of chunks.filter(({ unrecorded }) => unrecorded > 0))
    forEachUnsafe(world, classifier, chunk, (serial, loss) => {
      if (loss?.isFinal !== true || log.reasonCode(serial) !== 0) return;
      const { reason } = loss;
      log.recordReason(serial, WRITE_LOSS_REASONS.indexOf(reason) + 1);
      forgetLostWrite(world.ledger, serial);
      const shard = world.clients.slotShard[log.slot(serial)] as number;
      const known = losses.get(`${shard} ${reason}`);
      if (known !== undefined) {
        known.writes++;
        return;
      }
      const writer = log.history(log.historyOf(serial)).process;
      const master = classifier.serving.masterOf(log.slot(serial), writer);
      const cause = latestTerm(world, master?.process ?? -1)?.cause ?? -1;
      losses.set(`${shard} ${reason}`, { shard, reason, cause, writes: 1 });
    });
  for (const { shard, reason, writes, cause } of losses.values())
    emit(world, -1, 'write.lost', { shard, writes, reason }, cause);
}

function retire(world: World): void {
  const { log, retired } = world.ledger;
  const oldest: readonly ChunkCounts[] = countForTrace(world).chunks.slice(0, RETIRED_CHUNKS);
  for (const counts of oldest) {
    addCounts(retired, counts);
    log.retireOldestChunk();
  }
}
