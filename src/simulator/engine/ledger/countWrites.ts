/**
 * Counts the writes of each status, incrementally. The counts for a chunk of the write log are cached
 * until something changes that could affect them. If the data copies have only received new writes,
 * a count examines only those writes, the writes to migrating slots and the ones that were not safe
 * before. After any other change, it skips the chunks whose writes have kept their status
 * (`WriteBatch.ts`). The cache is not part of the simulation state.
 */
import type {
  LedgerSummary,
  UnsafeWrite,
  WriteLossReason,
} from '../../../model/protocol/Writes.ts';
import type { World } from '../kernel/World.ts';
import { ChangedWrites } from './ChangedWrites.ts';
import { stalledCopies } from './dataCopies.ts';
import { addCounts, countLost, emptyCounts, type LossCounts } from './LossCounts.ts';
import { explainLoss } from './lossReason.ts';
import { Ownership } from './ownership/Ownership.ts';
import { listBatches, type WriteBatch } from './WriteBatch.ts';
import { WriteClassifier, type CountPurpose } from './WriteClassifier.ts';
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
  /** Number of lost writes whose loss reason is not final. */
  provisional: number;
  readonly spans: readonly WriteSpan[];
  /** The index after the last entry that was counted. */
  readonly end: number;
  /** The indexes of the writes that are not safe, acknowledged or not, in ascending order. */
  readonly open: readonly number[];
}

export interface WriteCounts {
  readonly classifier: WriteClassifier;
  readonly chunks: readonly ChunkCounts[];
  readonly total: LossCounts;
}

interface Cached extends WriteCounts {
  readonly layout: readonly unknown[];
}

/** What the counts of a full chunk were derived from. */
interface ChunkBasis {
  readonly batches: readonly WriteBatch[] | null;
  /** Numbers that determine the status and shard of every write, or null if there are no such numbers. */
  readonly key: readonly number[] | null;
}

const cache = new WeakMap<WriteLog, Cached>();
const bases = new WeakMap<ChunkCounts, ChunkBasis>();

export function summarizeLedger(world: World, counts = countIfAny(world)): LedgerSummary {
  const { acked, staleReads } = world.ledger;
  const { atRisk, lost, lostByReason } = counts?.total ?? emptyCounts();
  const summary = { acked, safe: acked - atRisk - lost, atRisk, lost, staleReads, lostByReason };
  if (atRisk === 0 || stalledCopies(world).length === 0) return summary;
  return {
    ...summary,
    undelivered: countWrites(world, undefined, 'engine11Trace').total.lost - lost,
  };
}

/**
 * Counts the writes of each status, like `countWrites`.
 *
 * @returns null if no write has been acknowledged yet, so that an idle cluster skips the
 *   classification
 */
export function countIfAny(world: World, ownership?: Ownership): WriteCounts | null {
  return world.ledger.acked === 0 ? null : countWrites(world, ownership);
}

export function countWrites(
  world: World,
  ownership = new Ownership(world),
  purpose: CountPurpose = 'query',
): WriteCounts {
  const { log, retired } = world.ledger;
  const classifier = new WriteClassifier(world, ownership, purpose);
  const layout = layoutOf(world, classifier);
  const before = cache.get(log);
  const isSame = before !== undefined && isSameList(before.layout, layout);
  const changed = new ChangedWrites(log, isSame ? before.classifier : null, classifier);
  const firstStart = log.start - (log.start % CHUNK_ENTRIES);
  const skipped = (firstStart - (before?.chunks[0]?.start ?? 0)) / CHUNK_ENTRIES;
  const chunks: ChunkCounts[] = [];
  const total = emptyCounts();
  addCounts(total, retired);
  for (let start = firstStart; start < log.end; start += CHUNK_ENTRIES) {
    const known = before?.chunks[skipped + chunks.length];
    const counts = updateChunk(world, classifier, start, known, changed);
    chunks.push(counts);
    addCounts(total, counts);
  }
  cache.set(log, { classifier, chunks, total, layout });
  return { classifier, chunks, total };
}

/**
 * The cache key for the write counts. It covers the state that determines whether a write is lost,
 * and why. Slot owners, importers and the log positions of the data copies are left out, because
 * `ChangedWrites` compares those separately.
 */
function layoutOf(world: World, classifier: WriteClassifier): readonly unknown[] {
  const { copies, serving, unread, holdersInOtherShards, ifAnnounced } = classifier;
  const facts: unknown[] = [world.ledger.terms.next];
  const add = (label: string, key: number, list: readonly number[]): void => {
    facts.push(label, key);
    for (const item of list) facts.push(item);
  };
  for (const { state, index } of world.processes)
    facts.push(state, world.servers[index]?.isLoading);
  for (const { process, medium, localPositions, skipped } of copies) {
    add(medium, process, localPositions);
    facts.push(skipped);
  }
  serving.byOwner.forEach((nodes, owner) => add('owner', owner, nodes));
  add('anySlot', 0, serving.anySlot);
  holdersInOtherShards.forEach((nodes, history) => add('holdersInOtherShards', history, nodes));
  add('unread', 0, [...unread]);
  if (ifAnnounced === null) return facts;
  ifAnnounced.serving.importers.forEach((nodes, slot) => add('importers', slot, nodes));
  for (const { first, last, owner } of ifAnnounced.serving.owners.ranges)
    facts.push(first, last, owner);
  return [...facts, ...layoutOf(world, ifAnnounced)];
}

/** Counts a chunk again, classifying only the writes that were not safe or may have changed. */
function updateChunk(
  world: World,
  classifier: WriteClassifier,
  start: number,
  known: ChunkCounts | undefined,
  changed: ChangedWrites,
): ChunkCounts {
  const { log } = world.ledger;
  const first = Math.max(start, log.start);
  const from = Math.max(first, Math.min(known?.end ?? 0, changed.from));
  const moved = changed.listMoved(first, from);
  const isSame = known?.version === log.versionAt(start) && start + CHUNK_ENTRIES <= changed.from;
  if (isSame && moved.length === 0) return known;
  const basis = start + CHUNK_ENTRIES < log.end ? basisOf(world, classifier, start, known) : null;
  if (known?.version === log.versionAt(start) && isStillValid(known, basis)) return known;
  const isOpen = (serial: number): boolean => classifier.statusOf(serial) !== 'safe';
  const movedSet = new Set(moved);
  const kept = known?.open.filter((serial) => serial < from && !movedSet.has(serial)) ?? [];
  const open = [...kept, ...moved.filter(isOpen)].toSorted((a, b) => a - b);
  for (let serial = from, end = endOfChunk(log, start); serial < end; serial++)
    if (log.kind(serial) === EntryKind.write && isOpen(serial)) open.push(serial);
  const counts = countChunk(world, classifier, start, open);
  if (basis !== null) bases.set(counts, basis);
  return counts;
}

function basisOf(
  { ledger, clients: { slotShard } }: World,
  classifier: WriteClassifier,
  start: number,
  known: ChunkCounts | undefined,
): ChunkBasis {
  const batches = (known && bases.get(known)?.batches) ?? listBatches(ledger.log, start);
  if (batches === null) return { batches, key: null };
  const key: number[] = [];
  for (const batch of batches) {
    const limits = classifier.limitsOf(batch);
    if (limits === null) return { batches, key: null };
    key.push(...limits, slotShard[batch.slotMin] as number, slotShard[batch.slotMax] as number);
  }
  return { batches, key };
}

/** A loss reason that the log does not store yet can change even if no status does. */
function isStillValid(known: ChunkCounts, basis: ChunkBasis | null): boolean {
  const before = bases.get(known)?.key;
  if (!before || !basis?.key) return false;
  return known.unrecorded + known.provisional === 0 && isSameList(before, basis.key);
}

function isSameList(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((item, at) => item === other[at]);
}

function endOfChunk(log: WriteLog, start: number): number {
  return Math.min(log.end, start + CHUNK_ENTRIES);
}

function countChunk(
  world: World,
  classifier: WriteClassifier,
  start: number,
  open: readonly number[],
): ChunkCounts {
  const { log } = world.ledger;
  const spans: WriteSpan[] = [];
  const end = endOfChunk(log, start);
  const version = log.versionAt(start);
  const counts = {
    atRisk: 0,
    lost: 0,
    lostByReason: {},
    start,
    end,
    version,
    unrecorded: 0,
    provisional: 0,
    spans,
    open,
  };
  forEachUnsafe(world, classifier, counts, (serial, loss) => {
    addSpan(spans, {
      history: log.historyOf(serial),
      shard: world.clients.slotShard[log.slot(serial)] as number,
      reason: loss?.reason ?? null,
      first: serial,
      last: serial,
      writes: 1,
    });
    if (loss === null) {
      counts.atRisk++;
      return;
    }
    countLost(counts, loss.reason, 1);
    if (!loss.isFinal) counts.provisional++;
    else if (log.reasonCode(serial) === 0) counts.unrecorded++;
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
  { open }: ChunkCounts,
  visit: (serial: number, loss: { reason: WriteLossReason; isFinal: boolean } | null) => void,
): void {
  const { log } = world.ledger;
  for (const serial of open) {
    if (!log.has(serial, EntryFlag.acked)) continue;
    const isLost = classifier.statusOf(serial) === 'lost';
    visit(serial, isLost ? explainLoss(world, classifier, serial) : null);
  }
}

/** The acknowledged writes in the log that are at risk or lost, oldest first. */
export function unsafeWrites(world: World): readonly UnsafeWrite[] {
  const { log } = world.ledger;
  const { classifier, chunks } = countWrites(world);
  const found: UnsafeWrite[] = [];
  for (const chunk of chunks) {
    forEachUnsafe(world, classifier, chunk, (serial, loss) => {
      const node = log.history(log.historyOf(serial)).process;
      found.push({ serial, node, atMs: log.detail(serial), reason: loss?.reason ?? null });
    });
  }
  return found;
}
