/**
 * Counts the writes of each status. The counts for a chunk of the write log are cached until
 * something changes that could affect them, so a long run costs no more to count than a short one.
 * The cache is not part of the simulation state.
 */
import type { LedgerSummary } from '../../protocol/Summary.ts';
import type { UnsafeWrite, WriteLossReason } from '../../protocol/Writes.ts';
import type { World } from '../kernel/World.ts';
import type { DataCopy } from './dataCopies.ts';
import { addCounts, countLost, emptyCounts, type LossCounts } from './LossCounts.ts';
import { explainLoss } from './lossReason.ts';
import { WriteClassifier } from './WriteClassifier.ts';
import { CHUNK_ENTRIES, EntryFlag, EntryKind, type WriteLog } from './WriteLog.ts';
import { addSpan, type WriteSpan } from './WriteSpan.ts';

export interface ChunkCounts extends LossCounts {
  /** Write log index of the chunk's first entry. */
  readonly start: number;
  readonly version: number;
  /**
   * Number of lost writes whose loss reason is final but has not been stored in the write log yet.
   */
  unrecorded: number;
  readonly spans: readonly WriteSpan[];
}

export interface WriteCounts {
  readonly classifier: WriteClassifier;
  readonly chunks: readonly ChunkCounts[];
  readonly total: LossCounts;
}

interface Cached extends WriteCounts {
  readonly layout: string;
}

const cache = new WeakMap<WriteLog, Cached>();

export function summarizeLedger(world: World, counts = countIfAny(world)): LedgerSummary {
  const { acked, staleReads } = world.ledger;
  const { atRisk, lost, lostByReason } = counts?.total ?? emptyCounts();
  return { acked, safe: acked - atRisk - lost, atRisk, lost, staleReads, lostByReason };
}

/**
 * Counts the writes of each status, like `countWrites`.
 *
 * @returns null if no write has been acknowledged yet, so that an idle cluster skips the
 *   classification
 */
export function countIfAny(world: World): WriteCounts | null {
  return world.ledger.acked === 0 ? null : countWrites(world);
}

export function countWrites(world: World): WriteCounts {
  const { log, retired } = world.ledger;
  const classifier = new WriteClassifier(world);
  const layout = layoutOf(world, classifier);
  const before = cache.get(log);
  const validUntil = before?.layout === layout ? unchangedUntil(log, before, classifier) : 0;
  const firstStart = log.start - (log.start % CHUNK_ENTRIES);
  const skipped = (firstStart - (before?.chunks[0]?.start ?? 0)) / CHUNK_ENTRIES;
  const chunks: ChunkCounts[] = [];
  const total = emptyCounts();
  addCounts(total, retired);
  for (let start = firstStart; start < log.end; start += CHUNK_ENTRIES) {
    const known = before?.chunks[skipped + chunks.length];
    const isValid = known?.version === log.versionAt(start) && start + CHUNK_ENTRIES <= validUntil;
    const counts = isValid ? known : countChunk(world, classifier, start);
    chunks.push(counts);
    addCounts(total, counts);
  }
  cache.set(log, { classifier, chunks, total, layout });
  return { classifier, chunks, total };
}

/**
 * The cache key for the write counts. It covers the state that determines whether a write is lost,
 * and why. Slot owners and the log positions of the data copies are left out, because
 * `unchangedUntil` compares those separately.
 */
function layoutOf(world: World, { copies, serving, unread }: WriteClassifier): string {
  return JSON.stringify([
    world.ledger.terms.next,
    world.processes.map(({ state, index }) => [state, world.servers[index]?.isLoading]),
    copies.map(({ process, medium, localPositions }) => [process, medium, localPositions]),
    [...serving.byOwner],
    [...serving.importers],
    serving.anySlot,
    [...unread],
  ]);
}

/**
 * The write log index below which no write's status can have changed since an earlier count that
 * had the same cache key (`layoutOf`).
 */
function unchangedUntil(log: WriteLog, before: WriteCounts, now: WriteClassifier): number {
  const [ownersBefore, owners] = [before.classifier.serving.owners, now.serving.owners];
  if (ownersBefore.length !== owners.length) return 0;
  for (let slot = 0; slot < owners.length; slot++)
    if (owners[slot] !== ownersBefore[slot]) return 0;
  let until = Infinity;
  for (const [at, { position }] of now.copies.entries()) {
    const earlier = (before.classifier.copies[at] as DataCopy).position;
    if (position === earlier) continue;
    // If a copy of the data has only gained new write log entries, older writes keep their status,
    // unless the new entries include a key migration.
    if (!log.holds(position, earlier) || log.lastMove > earlier) return 0;
    until = Math.min(until, earlier + 1);
  }
  return until;
}

function countChunk(world: World, classifier: WriteClassifier, start: number): ChunkCounts {
  const { log } = world.ledger;
  const spans: WriteSpan[] = [];
  const counts = { ...emptyCounts(), start, version: log.versionAt(start), unrecorded: 0, spans };
  forEachUnsafe(world, classifier, start, (serial, loss) => {
    addSpan(spans, {
      history: log.historyOf(serial),
      shard: world.clients.slotShard[log.slot(serial)] as number,
      reason: loss?.reason ?? null,
      first: serial,
      last: serial,
      writes: 1,
    });
    if (loss === null) return void counts.atRisk++;
    countLost(counts, loss.reason, 1);
    if (loss.isFinal && log.reasonCode(serial) === 0) counts.unrecorded++;
  });
  return counts;
}

/**
 * Visits the acknowledged writes in one chunk of the write log that are at risk (`loss` is null) or
 * lost.
 */
export function forEachUnsafe(
  world: World,
  classifier: WriteClassifier,
  start: number,
  visit: (serial: number, loss: { reason: WriteLossReason; isFinal: boolean } | null) => void,
): void {
  const { log } = world.ledger;
  const end = Math.min(log.end, start + CHUNK_ENTRIES);
  for (let serial = start; serial < end; serial++) {
    if (!log.has(serial, EntryFlag.acked) || log.kind(serial) !== EntryKind.write) continue;
    const status = classifier.statusOf(serial);
    if (status !== 'safe')
      visit(serial, status === 'lost' ? explainLoss(world, classifier, serial) : null);
  }
}

/** The acknowledged writes in the log that are at risk or lost, oldest first. */
export function unsafeWrites(world: World): readonly UnsafeWrite[] {
  const { log } = world.ledger;
  const { classifier, chunks } = countWrites(world);
  const found: UnsafeWrite[] = [];
  for (const { start, atRisk, lost } of chunks) {
    if (atRisk + lost === 0) continue;
    forEachUnsafe(world, classifier, start, (serial, loss) => {
      const node = log.history(log.historyOf(serial)).process;
      found.push({ serial, node, atMs: log.detail(serial), reason: loss?.reason ?? null });
    });
  }
  return found;
}
