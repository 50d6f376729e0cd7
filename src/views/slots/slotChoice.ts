/** Slots chosen on the map, and the master that is to get them. Nothing has moved yet. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { joinSpans, type SlotSpan } from '../../charts/slots/slotSpans.ts';
import type { SlotTransfer } from '../../protocol/SlotMigration.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';

export interface SlotChoice {
  /** In order and apart from each other; the one in hand included. */
  readonly spans: readonly SlotSpan[];
  /** The others. */
  readonly kept: readonly SlotSpan[];
  /** Ends of the span in hand: the second is the one that moves. Null = there is none. */
  readonly ends: readonly [fixed: number, moving: number] | null;
  /** Null = not said yet. */
  readonly target: NodeIndex | null;
  /** Instead of these slots, redis-cli is to choose so that all masters get the same number. */
  readonly isEven: boolean;
}

const NOTHING: SlotChoice = { spans: [], kept: [], ends: null, target: null, isEven: false };

export const slotChoiceStore = createStore<SlotChoice>()(() => NOTHING);

export function useSlotChoice<T>(select: (choice: SlotChoice) => T): T {
  return useStore(slotChoiceStore, select);
}

/** Begins a span of one slot. @param isAdded the former choice is kept beside it */
export function beginSpan(slot: number, isAdded = false): void {
  const { spans } = slotChoiceStore.getState();
  setSpan(isAdded ? spans : [], [slot, slot]);
}

/** Moves the end in hand there; without one a span begins at `from`. */
export function extendSpan(to: number, from: number): void {
  const { kept, ends } = slotChoiceStore.getState();
  setSpan(kept, [ends?.[0] ?? from, to]);
}

/** Takes the span that ends here in hand, by that end. */
export function takeEnd(end: number): void {
  const { spans } = slotChoiceStore.getState();
  const held = spans.find(({ from, to }) => from === end || to === end);
  if (held === undefined) return;
  const fixed = held.from === end ? held.to : held.from;
  setSpan(
    spans.filter((span) => span !== held),
    [fixed, end],
  );
}

export function forgetChoice(): void {
  slotChoiceStore.setState(NOTHING);
}

export function chooseTarget(target: NodeIndex): void {
  slotChoiceStore.setState({ target });
}

/** Chooses the slots that a program has not come to, to go on with it. */
export function chooseRest(transfers: readonly SlotTransfer[]): void {
  const spans = joinSpans(transfers.map(({ first, last }) => ({ from: first, to: last })));
  slotChoiceStore.setState({ ...NOTHING, spans, target: transfers[0]?.target ?? null });
}

export function chooseEven(): void {
  slotChoiceStore.setState({ ...NOTHING, isEven: true });
}

function setSpan(kept: readonly SlotSpan[], ends: readonly [number, number]): void {
  const span = { from: Math.min(...ends), to: Math.max(...ends) };
  slotChoiceStore.setState({ kept, ends, spans: joinSpans([...kept, span]), isEven: false });
}
