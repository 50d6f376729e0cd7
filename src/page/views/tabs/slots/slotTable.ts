/**
 * The latest table of slot owners. While the Slots panel is visible, it is copied from the
 * simulation's state snapshot whenever it changes.
 */
import { slotDifferences, slotOwners, slotRuns } from '../../../charts/slots/slotRanges.ts';
import type { SlotOwner, SlotRun } from '../../../charts/slots/slotRanges.ts';
import { FrameHeader } from '../../../../model/protocol/Frame.ts';
import type { FrameView } from '../../../../model/protocol/Frame.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { createRunStore, perRun } from '../../../store/session/scoped.ts';
import { useScopedStore } from '../../../store/session/context.ts';

export interface SlotTable {
  readonly owners: Int16Array;
  readonly runs: readonly SlotRun[];
  readonly byOwner: readonly SlotOwner[];
  /** The node whose view this is, or -1 for the actual state. */
  readonly seenBy: number;
  readonly atUs: number;
}

export interface SlotTables {
  /** The current table of slot owners, or null until the simulation has sent one. */
  readonly now: SlotTable | null;
  /**
   * The slot table that the user pinned as the baseline for comparison, or null if there is none.
   */
  readonly pinned: SlotTable | null;
  readonly differences: readonly SlotRun[];
  /** Incremented on every change, so that canvases know when to redraw. */
  readonly version: number;
}

const PERIOD_MS = 100;

export const slotTableStore = createRunStore<SlotTables>(() => ({
  now: null,
  pinned: null,
  differences: [],
  version: 0,
}));

export function useSlotTables<T>(select: (tables: SlotTables) => T): T {
  return useScopedStore(slotTableStore, select);
}

const samplingOf = perRun(() => ({ lastMs: Number.NEGATIVE_INFINITY }));

/**
 * Copies the table of slot owners from the simulation's state snapshot. It is called on every
 * animation frame while the panel is visible.
 */
export function sampleSlots(session: RunSession, frame: FrameView | null, timeMs: number): void {
  const sampling = samplingOf(session);
  if (frame === null || frame.slots.length === 0 || timeMs - sampling.lastMs < PERIOD_MS) return;
  sampling.lastMs = timeMs;
  const { now } = slotTableStore.get(session);
  const seenBy = frame.header[FrameHeader.slotsSeenBy] ?? -1;
  if (now !== null && now.seenBy === seenBy && isSame(now.owners, frame.slots)) return;
  const owners = frame.slots.slice();
  const runs = slotRuns(owners);
  const atUs = frame.header[FrameHeader.nowUs] ?? 0;
  setTables(session, { now: { owners, runs, byOwner: slotOwners(runs), seenBy, atUs } });
}

/** Pins the current table, with the displayed time, as the baseline for comparison. */
export function pinTable(session: RunSession, atUs: number): void {
  const { now } = slotTableStore.get(session);
  if (now !== null) setTables(session, { pinned: { ...now, atUs } });
}

export function unpinTable(session: RunSession): void {
  setTables(session, { pinned: null });
}

/** Discards the tables when another run is opened. */
export function forgetTables(session: RunSession): void {
  setTables(session, { now: null, pinned: null });
}

function setTables(session: RunSession, change: Partial<Pick<SlotTables, 'now' | 'pinned'>>): void {
  slotTableStore.set(session, (previous) => {
    const { now, pinned } = { ...previous, ...change };
    const isComparing = now !== null && pinned !== null;
    const differences = isComparing ? slotDifferences(pinned.owners, now.owners) : [];
    return { now, pinned, differences, version: previous.version + 1 };
  });
}

function isSame(left: Int16Array, right: Int16Array): boolean {
  if (left.length !== right.length) return false;
  for (let slot = 0; slot < left.length; slot++) if (left[slot] !== right[slot]) return false;
  return true;
}
