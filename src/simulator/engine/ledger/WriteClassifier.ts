/**
 * The single definition of a write's status:
 *
 * - *safe*: the write is held by a node that serves its key (`ServingNodes.ts`), and would still
 *   be if a master that only stopped processes name prevailed;
 * - *at risk*: the write is held only by a file, by undelivered packets, or by a node that is down, paused or replaced,
 *   or that has left the write's shard (`holdersInOtherShards.ts`);
 * - *lost*: no process, file or packet holds the write.
 *
 * A dataset holds a write if its content is the result of that write and later ones, so an
 * overwritten, expired or evicted key is not a loss. A write to several keys has the worst status
 * of any of them.
 */
import type { WriteStatus } from '../../../model/protocol/Writes.ts';
import type { World } from '../kernel/World.ts';
import { dataCopies, stalledCopies, unreadRestores, type DataCopy } from './dataCopies.ts';
import {
  keyMovesOf,
  isImport,
  isSlotDeletion,
  type KeyMoves,
  type KeyRoute,
  type Stay,
} from './KeyMoves.ts';
import { ServingNodes } from './ServingNodes.ts';
import { hasSkipped } from './skippedWrites.ts';
import { findHoldersInOtherShards, type HoldersInOtherShards } from './holdersInOtherShards.ts';
import { EntryFlag, EntryKind, type WriteLog } from './WriteLog.ts';
import type { WriteBatch } from './WriteBatch.ts';
import { SimilarWrites } from './SimilarWrites.ts';
import { Ownership } from './ownership/Ownership.ts';

/** The placeholder slot owner for a write without a key. Any serving node may hold such a write. */
const ANY_OWNER = -2;

/**
 * The trace is part of a run's history, which must not change. For the trace, a write on a serving node is
 * therefore safe even if that node has left the shard, or if a master that only stopped processes name lacks it.
 * For the trace of engine 11, a write that only a stalled connection can still deliver is lost.
 */
export type CountPurpose = 'query' | 'trace' | 'engine11Trace';

interface WriteGroup {
  readonly status: WriteStatus;
  readonly route: KeyRoute | null;
}

/**
 * Classifies writes at one point in time. It must not be used after the simulation state changes.
 */
export class WriteClassifier {
  readonly copies: readonly DataCopy[];
  readonly serving: ServingNodes;
  /** Classifies as if the unannounced promotions had taken effect. Null if there are none. */
  readonly ifAnnounced: WriteClassifier | null;
  readonly unread: ReadonlySet<number>;
  readonly holdersInOtherShards: HoldersInOtherShards;
  private readonly log: WriteLog;
  private readonly moves: KeyMoves;
  /** The copies that have skipped a write. */
  private readonly incomplete: readonly DataCopy[];
  private readonly memories = new Map<number, DataCopy>();
  private readonly servingCopies = new Map<number, readonly DataCopy[]>();
  /**
   * Caches the newest write log entry that is safe, meaning that a node serving the write's slot
   * holds it. Keyed by slot owner, then by history (one server's consecutive log entries). Earlier
   * entries of that history are safe too.
   */
  private readonly safeLimits = new Map<number, Map<number, number>>();
  private readonly heldLimits = new Map<number, number>();
  /** Null if each write must be classified separately. */
  private readonly similar: SimilarWrites | null;
  private readonly groups = new Map<number, WriteGroup>();

  constructor(world: World, ownership: Ownership, purpose: CountPurpose = 'query') {
    const unannounced = purpose === 'query' ? ownership.unannounced : [];
    this.unread = unreadRestores(world);
    this.log = world.ledger.log;
    this.moves = keyMovesOf(this.log);
    this.copies = [
      ...dataCopies(world),
      ...(purpose === 'engine11Trace' ? [] : stalledCopies(world)),
    ];
    this.incomplete = this.copies.filter(({ skipped }) => skipped !== undefined);
    this.similar =
      this.incomplete.length > 0 || this.log.lastMove < this.log.start
        ? null
        : new SimilarWrites(this.log, this.moves, [
            ...this.copies.flatMap(({ position, localPositions }) => [position, ...localPositions]),
            ...world.ledger.exitPositions,
          ]);
    this.serving = new ServingNodes(world, ownership);
    this.holdersInOtherShards =
      purpose === 'query' ? findHoldersInOtherShards(world, this.serving, this.copies) : new Map();
    this.ifAnnounced =
      unannounced.length === 0
        ? null
        : new WriteClassifier(world, new Ownership(world, unannounced));
    for (const copy of this.copies)
      if (copy.medium === 'memory') this.memories.set(copy.process, copy);
  }

  /**
   * Classifies a write as safe, at risk or lost.
   *
   * @param serial the write log index of an entry of kind `write`
   */
  statusOf(serial: number): WriteStatus {
    let status = this.statusOfKey(serial);
    for (let next = serial + 1; this.log.kind(next) === EntryKind.moreKeys; next++)
      status = worse(status, this.statusOfKey(next));
    return status;
  }

  /**
   * Returns the log indexes up to which a batch's writes are safe, and up to which they are not lost.
   * The result is null if `classify` needs more than these two limits.
   */
  limitsOf(batch: WriteBatch): readonly [safe: number, held: number] | null {
    const { history, first, last, slotMin, slotMax } = batch;
    const { serving } = this;
    const hasMoves = first <= this.log.lastMove || serving.importers.size > 0;
    if (hasMoves || this.incomplete.length > 0 || this.ifAnnounced !== null) return null;
    if (!serving.owners.hasOneOwner(slotMin, slotMax)) return null;
    const clamp = (serial: number): number => Math.max(first - 1, Math.min(serial, last));
    const safe = clamp(this.safeUpTo(serving.ownerOf(slotMin), history));
    return [safe, safe === last ? last : clamp(this.heldUpTo(history))];
  }

  /**
   * The locations that a lost or at-risk write has passed through as its key was migrated or
   * renamed. The list is empty if its key never moved. It can be that of an equivalent write (see
   * `SimilarWrites.ts`).
   */
  staysOf(serial: number): readonly Stay[] {
    const status = this.statusOf(serial);
    let part = serial;
    while (this.log.kind(part + 1) === EntryKind.moreKeys && this.statusOfKey(part) !== status)
      part++;
    return (this.groupOf(part)?.route ?? this.moves.routeOf(part))?.stays ?? [];
  }

  /** Whether a running node has deleted a write's key because it lost the slot. */
  hasDropped(node: number, serial: number): boolean {
    const copy = this.memories.get(node);
    const stays = this.staysOf(serial);
    const isDropped = stays.some(({ ends }) =>
      ends.some((end) => this.log.kind(end) === EntryKind.drop),
    );
    return isDropped && copy !== undefined && !stays.some((stay) => this.hasStay(copy, stay));
  }

  private statusOfKey(serial: number): WriteStatus {
    const status = this.currentStatusOfKey(serial);
    if (status !== 'safe' || this.ifAnnounced === null) return status;
    return this.ifAnnounced.currentStatusOfKey(serial) === 'safe' ? 'safe' : 'atRisk';
  }

  private currentStatusOfKey(serial: number): WriteStatus {
    return this.groupOf(serial)?.status ?? this.classify(serial, this.moves.routeOf(serial));
  }

  private groupOf(serial: number): WriteGroup | undefined {
    const first = this.similar?.representativeOf(serial) ?? null;
    if (first === null) return undefined;
    if (!this.groups.has(first)) {
      const route = this.moves.routeOf(first);
      this.groups.set(first, { route, status: this.classify(first, route) });
    }
    return this.groups.get(first);
  }

  private classify(serial: number, route: KeyRoute | null): WriteStatus {
    // A master that lacks a write migrates the key without it, so the route alone proves nothing.
    if (route !== null && this.log.has(serial, EntryFlag.leftOut))
      return worse(this.statusOfRoute(serial, route), this.statusByCopies(serial));
    if (route !== null) return this.statusOfRoute(serial, this.withoutSkippedMoves(route));
    if (this.incomplete.length > 0 && this.isSkipped(serial)) return this.statusByCopies(serial);
    const history = this.log.historyOf(serial);
    if (serial <= this.safeUpTo(this.ownerOf(serial), history)) return 'safe';
    if (this.serving.importers.size > 0 && this.isHeldByImporter(serial)) return 'safe';
    return serial <= this.heldUpTo(history) ? 'atRisk' : 'lost';
  }

  /**
   * A master that lacks a migrated key may later give up its slot, or migrate a newer key. So the
   * route continues only from the master that did receive the key.
   */
  private withoutSkippedMoves(route: KeyRoute): KeyRoute {
    const { log } = this;
    const skipped = route.stays.find(({ since }) => log.has(since, EntryFlag.leftOut));
    if (skipped === undefined) return route;
    const holders = new Set([log.historyOf(skipped.since)]);
    const stays = route.stays.filter(({ since }) => {
      if (since <= skipped.since) return true;
      const origin = log.kind(since) === EntryKind.rename ? since : log.detail(since);
      return holders.has(log.historyOf(origin)) && holders.add(log.historyOf(since));
    });
    return { stays, isReleased: false };
  }

  private isSkipped(serial: number): boolean {
    return this.incomplete.some((copy) => hasSkipped(this.log, copy, serial));
  }

  private statusByCopies(serial: number): WriteStatus {
    const hasWrite = (copy: DataCopy): boolean => this.holds(copy, serial);
    const serving = this.copiesServing(this.ownerOf(serial));
    if (this.withoutOtherShards(serving, this.log.historyOf(serial)).some(hasWrite)) return 'safe';
    return this.copies.some(hasWrite) ? 'atRisk' : 'lost';
  }

  private statusOfRoute(serial: number, { stays, isReleased }: KeyRoute): WriteStatus {
    const owner = this.ownerOf(serial);
    const hasWriteAt = (copy: DataCopy, stay: Stay): boolean =>
      this.hasStay(copy, stay) && !this.hasSkippedArrival(copy, stay, stays);
    const hasWrite = (copy: DataCopy): boolean => stays.some((stay) => hasWriteAt(copy, stay));
    const isServed = (stay: Stay): boolean =>
      this.withoutOtherShards(this.copiesServing(owner), this.log.historyOf(stay.since)).some(
        (copy) => hasWriteAt(copy, stay),
      );
    if (isReleased || stays.some(isServed)) return 'safe';
    if (this.importerCopies(serial).some(hasWrite)) return 'safe';
    const canRecover = (copy: DataCopy, stay: Stay): boolean =>
      copy.process === owner || !stay.ends.some((end) => this.isDiscarded(end, stay, stays));
    const isHeld = this.copies.some((copy) =>
      stays.some((stay) => canRecover(copy, stay) && hasWriteAt(copy, stay)),
    );
    const isUnread = (send: number): boolean => this.unread.has(send);
    return isHeld || stays.some(({ unrestored }) => unrestored.some(isUnread)) ? 'atRisk' : 'lost';
  }

  /**
   * When a master loses a slot and deletes keys that it has not migrated, its replicas and files may
   * still have them. They can never serve them again, so those copies do not count.
   */
  private isDiscarded(end: number, stay: Stay, stays: readonly Stay[]): boolean {
    const { log } = this;
    const isExport = ({ since, ends }: Stay): boolean =>
      since > stay.since &&
      isImport(log.kind(since)) &&
      !ends.some((one) => log.kind(one) === EntryKind.abandon);
    return log.kind(end) === EntryKind.trim ? !stays.some(isExport) : isSlotDeletion(log.kind(end));
  }

  /**
   * The end of an atomic import stands for all keys of the slot, except for those skipped. And a
   * rename cannot move a key that never arrived.
   */
  private hasSkippedArrival(copy: DataCopy, stay: Stay, stays: readonly Stay[]): boolean {
    const { log } = this;
    const isRenamed = log.kind(stay.since) === EntryKind.rename;
    const isSkipped = ({ since }: Stay): boolean =>
      (log.kind(since) === EntryKind.importKey || (isRenamed && since < stay.since)) &&
      hasSkipped(log, copy, since);
    return copy.skipped !== undefined && stays.some(isSkipped);
  }

  private ownerOf(serial: number): number {
    const { log } = this;
    return log.has(serial, EntryFlag.keyless) ? ANY_OWNER : this.serving.ownerOf(log.slot(serial));
  }

  private copiesServing(owner: number): readonly DataCopy[] {
    const known = this.servingCopies.get(owner);
    if (known !== undefined) return known;
    const { byOwner, anySlot } = this.serving;
    const nodes = [...anySlot];
    for (const one of owner === ANY_OWNER ? this.serving.allOwners : [owner])
      nodes.push(...(byOwner.get(one) ?? []));
    const copies = nodes
      .map((node) => this.memories.get(node))
      .filter((copy) => copy !== undefined);
    this.servingCopies.set(owner, copies);
    return copies;
  }

  private withoutOtherShards(copies: readonly DataCopy[], history: number): readonly DataCopy[] {
    const holdersInOtherShards = this.holdersInOtherShards.get(history);
    return holdersInOtherShards
      ? copies.filter(({ process }) => !holdersInOtherShards.includes(process))
      : copies;
  }

  private isHeldByImporter(serial: number): boolean {
    return this.importerCopies(serial).some((copy) => this.holds(copy, serial));
  }

  private importerCopies(serial: number): readonly DataCopy[] {
    const importers = this.serving.importers.get(this.log.slot(serial)) ?? [];
    return importers.flatMap((node) => this.copiesServing(node));
  }

  private safeUpTo(owner: number, history: number): number {
    let limits = this.safeLimits.get(owner);
    if (limits === undefined) this.safeLimits.set(owner, (limits = new Map()));
    let limit = limits.get(history);
    if (limit === undefined) {
      limit = this.newestHeld(this.withoutOtherShards(this.copiesServing(owner), history), history);
      limits.set(history, limit);
    }
    return limit;
  }

  private heldUpTo(history: number): number {
    let limit = this.heldLimits.get(history);
    if (limit === undefined)
      this.heldLimits.set(history, (limit = this.newestHeld(this.copies, history)));
    return limit;
  }

  private newestHeld(copies: readonly DataCopy[], history: number): number {
    let newest = 0;
    for (const { position, localPositions } of copies) {
      newest = Math.max(newest, this.log.heldUpTo(position, history));
      for (const local of localPositions)
        newest = Math.max(newest, this.log.heldUpTo(local, history));
    }
    return newest;
  }

  private holds(copy: DataCopy, serial: number): boolean {
    const isReached = this.newestHeld([copy], this.log.historyOf(serial)) >= serial;
    return isReached && !hasSkipped(this.log, copy, serial);
  }

  private hasStay(copy: DataCopy, { since, ends }: Stay): boolean {
    return this.holds(copy, since) && !ends.some((end) => this.holds(copy, end));
  }
}

function worse(one: WriteStatus, other: WriteStatus): WriteStatus {
  return one === 'safe' || other === 'lost' ? other : one;
}
