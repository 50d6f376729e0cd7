/**
 * Follows a write's key through MIGRATE, RENAME, MOVE and atomic slot migration. It is an index of the write log that is
 * built on first use and is not part of the simulation state.
 */
import { EntryKind, type WriteLog } from './WriteLog.ts';

/**
 * One location (dataset and key name) of a written value as its key is migrated or renamed. The
 * value is stored under `key` in every dataset that contains the write log entry `since` and none
 * of the entries in `ends`.
 */
export interface Stay {
  readonly since: number;
  readonly key: number;
  readonly ends: number[];
  /**
   * The write log entries that record a MIGRATE of this key for which no target has executed the
   * RESTORE.
   */
  readonly unrestored: number[];
}

export interface KeyRoute {
  /** The write's locations, starting with the one where it was executed. */
  readonly stays: readonly Stay[];
  /**
   * True if the key no longer existed when its slot moved to another master. In that case the key
   * is expected to be missing on the new master, so its absence is not a loss.
   */
  readonly isReleased: boolean;
}

const indexes = new WeakMap<WriteLog, KeyMoves>();

export function keyMovesOf(log: WriteLog): KeyMoves {
  let moves = indexes.get(log);
  // Rebuild an index that consists mostly of entries that have been dropped from the log, so that
  // it does not grow forever.
  if (moves === undefined || log.start - moves.start > log.end - log.start)
    indexes.set(log, (moves = new KeyMoves(log)));
  moves.catchUp();
  return moves;
}

export class KeyMoves {
  readonly start: number;
  /** Whether a key was renamed before the last migration. */
  hasRenames = false;
  private readonly log: WriteLog;
  private end: number;
  private readonly byKey = new Map<number, number[]>();
  private readonly bySlot = new Map<number, number[]>();
  /**
   * Maps each write log entry in which MIGRATE sent a key to the entries in which a target restored
   * it.
   */
  private readonly arrivals = new Map<number, number[]>();
  /**
   * For each slot, its atomic imports. An import is the `importSlot` entry of one attempt, followed
   * by that attempt's `importWrite` entries.
   */
  private readonly imports = new Map<number, number[][]>();
  /** For each slot, the source's positions at the snapshots from which keys were imported. */
  private readonly snapshots = new Map<number, number[]>();

  constructor(log: WriteLog) {
    this.log = log;
    this.start = this.end = log.start;
  }

  catchUp(): void {
    const { log } = this;
    // Index the write log only up to the last key migration. Later renames can be skipped, because
    // a rename affects whether a write counts as lost only if a migration follows it.
    for (this.end = Math.max(this.end, log.start); this.end <= log.lastMove; this.end++) {
      const serial = this.end;
      const kind = log.kind(serial);
      if (kind === EntryKind.rename) this.hasRenames = true;
      if (kind === EntryKind.restore || kind === EntryKind.restoreOver)
        add(this.arrivals, log.detail(serial), serial);
      if (
        kind === EntryKind.importKey &&
        this.snapshots.get(log.slot(serial))?.at(-1) !== log.detail(serial)
      )
        add(this.snapshots, log.slot(serial), log.detail(serial));
      if (kind === EntryKind.importSlot || kind === EntryKind.importWrite) this.addImport(serial);
      else if (kind === EntryKind.release || isSlotDeletion(kind))
        add(this.bySlot, log.slot(serial), serial);
      else if (kind > EntryKind.moreKeys && kind !== EntryKind.restore)
        add(this.byKey, log.key(serial), serial);
    }
  }

  private addImport(serial: number): void {
    const { log } = this;
    const imports = this.imports.get(log.slot(serial)) ?? [];
    this.imports.set(log.slot(serial), imports);
    const isOfSameTarget = ([first = 0]: number[]): boolean =>
      log.historyOf(first) === log.historyOf(serial);
    const running =
      log.kind(serial) === EntryKind.importWrite ? imports.findLast(isOfSameTarget) : undefined;
    if (running === undefined) imports.push([serial]);
    else running.push(serial);
  }

  countImports(slot: number): number {
    return this.imports.get(slot)?.length ?? 0;
  }

  entriesOfKey(key: number): readonly number[] {
    return this.byKey.get(key) ?? [];
  }

  /** The log positions at which the whole slot was copied, received, released or deleted. */
  positionsOf(slot: number): number[] {
    const imports = this.imports.get(slot) ?? [];
    return [
      ...(this.bySlot.get(slot) ?? []),
      ...(this.snapshots.get(slot) ?? []),
      ...imports.flatMap(([first = 0]) => [first, this.log.detail(first)]),
    ];
  }

  /** The entries in which imports that were running at the time of a write received it. */
  forwardingsOf(serial: number): number[] {
    const { log } = this;
    const wasRunning = (entries: number[]): boolean =>
      (entries.at(-1) as number) > serial &&
      entries.length > 1 &&
      log.detail(entries[0] as number) < serial;
    return this.firstImports(this.imports.get(log.slot(serial))?.filter(wasRunning) ?? [], serial);
  }

  /** For each atomic import, the first log entry that can have brought the entry `since`. */
  private firstImports(imports: readonly number[][], since: number): number[] {
    const { log } = this;
    const found: number[] = [];
    for (const entries of imports) {
      if ((entries.at(-1) as number) <= since) continue;
      // The source's position only advances during an import, so a binary search finds the entry.
      let low = 0;
      let high = entries.length;
      while (low < high) {
        const middle = (low + high) >> 1;
        if (log.holds(log.detail(entries[middle] as number), since)) high = middle;
        else low = middle + 1;
      }
      if (low < entries.length) found.push(entries[low] as number);
    }
    return found;
  }

  /**
   * The locations that a logged write has passed through, or null if neither its key nor its slot
   * has moved.
   */
  routeOf(serial: number): KeyRoute | null {
    const { log } = this;
    if (serial > log.lastMove) return null;
    const key = log.key(serial);
    const slot = log.slot(serial);
    if (!this.byKey.has(key) && !this.bySlot.has(slot) && !this.imports.has(slot)) return null;
    const stays: Stay[] = [{ since: serial, key, ends: [], unrestored: [] }];
    let isReleased = false;
    // `follow` appends the locations that the write moved to, so this loop visits them as well.
    for (const stay of stays) if (this.follow(stay, slot, stays)) isReleased = true;
    return { stays, isReleased };
  }

  /**
   * Finds the log entries that remove a write from one location, and adds the locations that the
   * write moved to.
   *
   * @returns whether the slot moved to another master after the key had ceased to exist
   */
  private follow(stay: Stay, slot: number, stays: Stay[]): boolean {
    const { log } = this;
    const events = [...(this.byKey.get(stay.key) ?? []), ...(this.bySlot.get(slot) ?? [])];
    events.push(...this.firstImports(this.imports.get(slot) ?? [], stay.since));
    let leftBehind = 0;
    for (const event of events.filter((one) => one > stay.since).sort((a, b) => a - b)) {
      const kind = log.kind(event);
      // An import copies the write if the source had it.
      const at = isImport(kind) ? log.detail(event) : event;
      if (!this.isPresentAt(at, stay)) continue;
      if (isImport(kind)) addStay(stays, event, stay.key);
      else if (kind === EntryKind.leftBehind) leftBehind = event;
      else if (kind === EntryKind.release) {
        if (leftBehind < log.detail(event)) return true;
      } else if (kind === EntryKind.send) {
        if (!this.arrivals.has(event)) stay.unrestored.push(event);
        for (const since of this.arrivals.get(event) ?? []) addStay(stays, since, log.key(since));
      } else {
        stay.ends.push(event);
        if (kind === EntryKind.rename) addStay(stays, event, log.detail(event));
      }
    }
    return false;
  }

  /**
   * Whether the dataset in which the log entry `event` was executed contained the write at that
   * time.
   */
  private isPresentAt(event: number, { since, key, ends }: Stay): boolean {
    const { log } = this;
    const processOf = (serial: number): number => log.history(log.historyOf(serial)).process;
    // When a master deletes the keys of a slot that it lost, the deletion is not replicated, so no
    // later log entry descends from it. It applies only to the process that executed it.
    const isEnded = (end: number): boolean =>
      log.kind(end) === EntryKind.drop
        ? processOf(end) === processOf(event) && !this.wasReloaded(key, end, event)
        : log.holds(event, end);
    return log.holds(event, since) && !ends.some(isEnded);
  }

  /**
   * Whether MIGRATE sends a key that its server had dropped, and that no command has created since. The
   * drop is not in the append-only file either, so a restart has brought the key back.
   */
  private wasReloaded(key: number, drop: number, event: number): boolean {
    const { log } = this;
    if (log.kind(event) !== EntryKind.send) return false;
    for (let serial = Math.max(drop + 1, log.start); serial < event; serial++) {
      const kind = log.kind(serial);
      const written = kind === EntryKind.rename ? log.detail(serial) : log.key(serial);
      if (written === key && kind !== EntryKind.send && log.holds(event, serial)) return false;
    }
    return true;
  }
}

export function isImport(kind: number): boolean {
  return kind >= EntryKind.importKey && kind <= EntryKind.importWrite;
}

/** Whether a log entry of this kind records that a server deleted all keys of a slot. */
export function isSlotDeletion(kind: number): boolean {
  return kind === EntryKind.drop || kind === EntryKind.trim || kind === EntryKind.abandon;
}

function addStay(stays: Stay[], since: number, key: number): void {
  if (!stays.some((stay) => stay.since === since))
    stays.push({ since, key, ends: [], unrestored: [] });
}

function add(lists: Map<number, number[]>, key: number, serial: number): void {
  const known = lists.get(key);
  if (known === undefined) lists.set(key, [serial]);
  else known.push(serial);
}
