/** The slots selected on the map and their target master, before the migration starts. */
import { joinSpans, type SlotSpan } from '../../../charts/slots/slotSpans.ts';
import type { SlotTransfer } from '../../../../model/protocol/SlotMigration.ts';
import type { NodeIndex } from '../../../../model/protocol/WorldInput.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { createRunStore } from '../../../store/session/scoped.ts';
import { useScopedStore } from '../../../store/session/context.ts';

export interface SlotChoice {
  /**
   * All selected slot ranges, sorted and non-overlapping, including the range that the user is
   * currently extending.
   */
  readonly spans: readonly SlotSpan[];
  /**
   * The selected slot ranges, except the one that the user is currently extending (the active
   * range).
   */
  readonly kept: readonly SlotSpan[];
  /**
   * The fixed end and the moving end of the slot range that the user is extending, or null if there
   * is no such range.
   */
  readonly ends: readonly [fixed: number, moving: number] | null;
  /** The target master, or null until it is chosen. */
  readonly target: NodeIndex | null;
  /** Whether to use the server's atomic slot migration instead of moving the keys one by one. */
  readonly isAtomic: boolean;
}

const NOTHING: SlotChoice = {
  spans: [],
  kept: [],
  ends: null,
  target: null,
  isAtomic: false,
};

export const slotChoiceStore = createRunStore<SlotChoice>(() => NOTHING);

export function useSlotChoice<T>(select: (choice: SlotChoice) => T): T {
  return useScopedStore(slotChoiceStore, select);
}

/**
 * Starts selecting a new slot range, which initially contains one slot.
 *
 * @param isAdded whether to keep the existing selection
 */
export function beginSpan(session: RunSession, slot: number, isAdded = false): void {
  const { spans } = slotChoiceStore.get(session);
  setSpan(session, isAdded ? spans : [], [slot, slot]);
}

/**
 * Extends the slot range that is being selected to the slot `to`. If no range is being selected, a
 * new range starts at `from`.
 */
export function extendSpan(session: RunSession, to: number, from: number): void {
  const { kept, ends } = slotChoiceStore.get(session);
  setSpan(session, kept, [ends?.[0] ?? from, to]);
}

/**
 * Finds the selected slot range that starts or ends at the slot `end`, and makes it the range being
 * edited, so that the user can drag that end.
 */
export function takeEnd(session: RunSession, end: number): void {
  const { spans } = slotChoiceStore.get(session);
  const held = spans.find(({ from, to }) => from === end || to === end);
  if (held === undefined) return;
  const fixed = held.from === end ? held.to : held.from;
  setSpan(
    session,
    spans.filter((span) => span !== held),
    [fixed, end],
  );
}

export function forgetChoice(session: RunSession): void {
  slotChoiceStore.set(session, NOTHING);
}

export function chooseTarget(session: RunSession, target: NodeIndex): void {
  slotChoiceStore.set(session, { target });
}

export function chooseAtomic(session: RunSession, isAtomic: boolean): void {
  slotChoiceStore.set(session, { isAtomic });
}

/**
 * Selects the slots that an interrupted redis-cli job has not migrated yet, so that the user can
 * finish the migration.
 */
export function chooseRest(session: RunSession, transfers: readonly SlotTransfer[]): void {
  const spans = joinSpans(transfers.map(({ first, last }) => ({ from: first, to: last })));
  slotChoiceStore.set(session, { ...NOTHING, spans, target: transfers[0]?.target ?? null });
}

function setSpan(
  session: RunSession,
  kept: readonly SlotSpan[],
  ends: readonly [number, number],
): void {
  const span = { from: Math.min(...ends), to: Math.max(...ends) };
  slotChoiceStore.set(session, { kept, ends, spans: joinSpans([...kept, span]) });
}
