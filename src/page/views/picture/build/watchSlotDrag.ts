/** Follows a pointer that takes slots from the slot bar and drops them on a master. */
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { touches } from '../../../charts/cards/Box.ts';
import type { Point } from '../../../charts/hitTest.ts';
import { slotsFrom } from '../../../charts/slots/chooseSlots.ts';
import type { OwnedSlotRange } from '../../../../model/protocol/SlotOwnership.ts';
import { layoutStore } from '../../../store/layout.ts';
import { listMasters } from '../../../store/operationChoices.ts';
import { deploymentNow } from '../../../store/operations.ts';
import { moveSlots } from './moveSlots.ts';
import type { RunSession } from '../../../store/session/session.ts';

/** A press this close to the start of a range takes the whole range. */
const REACH_PX = 16;

export interface SlotDragState {
  readonly slots: OwnedSlotRange;
  /** The pointer's position in the window. */
  readonly at: Point;
  /** The masters on which the slots can be dropped. Empty until the pointer is pressed. */
  readonly targets: readonly { readonly node: number; readonly box: DOMRect }[];
  /** The target under the pointer. */
  readonly master: number | undefined;
}

/** @returns a function that removes the listeners */
export function watchSlotDrag(
  session: RunSession,
  bar: HTMLElement,
  show: (state: SlotDragState | null) => void,
): () => void {
  let held: OwnedSlotRange | null = null;
  const read = ({ clientX: x, clientY: y }: PointerEvent): SlotDragState | null => {
    const slots = held ?? slotsAt(session, bar, x);
    const at = { x, y };
    const targets = held === null ? [] : findTargets(session, bar, held);
    const master = targets.find(({ box }) => touches(at, at, box))?.node;
    return slots && { slots, at, targets, master };
  };
  const cancel = (): void => {
    held = null;
    show(null);
  };
  const onDown = (event: PointerEvent): void => {
    held = event.button === 0 ? slotsAt(session, bar, event.clientX) : null;
    if (held === null) return;
    // The picture must neither draw a selection loop nor open its menu after a long press.
    event.stopPropagation();
    bar.setPointerCapture(event.pointerId);
    show(read(event));
  };
  const onMove = (event: PointerEvent): void =>
    show(held !== null || event.buttons === 0 ? read(event) : null);
  const onUp = (event: PointerEvent): void => {
    const state = read(event);
    if (state?.master !== undefined) moveSlots(session, [state.slots], state.master);
    cancel();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    // The key that cancels a drag must not also leave a lab.
    if (held !== null) event.preventDefault();
    cancel();
  };
  const listening = new AbortController();
  const options = { signal: listening.signal };
  bar.addEventListener('pointerdown', onDown, options);
  bar.addEventListener('pointermove', onMove, options);
  bar.addEventListener('pointerup', onUp, options);
  bar.addEventListener('pointercancel', cancel, options);
  bar.addEventListener('pointerleave', cancel, options);
  addEventListener('keydown', onKeyDown, { ...options, capture: true });
  return () => listening.abort();
}

function slotsAt(session: RunSession, bar: HTMLElement, x: number): OwnedSlotRange | null {
  if (layoutStore.getState().isDrawingPartition) return null;
  const { left, width } = bar.getBoundingClientRect();
  const slotsPerPx = SLOT_COUNT / width;
  const ranges = session.state.summary?.slots?.ranges ?? [];
  const slots = slotsFrom(ranges, Math.floor((x - left) * slotsPerPx), REACH_PX * slotsPerPx);
  const masters = mastersNow(session);
  return slots !== null && masters.length > 1 && masters.includes(slots.owner) ? slots : null;
}

function mastersNow(session: RunSession): readonly number[] {
  const now = deploymentNow(session);
  return now === null ? [] : listMasters(now);
}

/** A target is a master's card, or its node in the large view. */
function findTargets(
  session: RunSession,
  bar: HTMLElement,
  { owner }: OwnedSlotRange,
): SlotDragState['targets'] {
  const masters = mastersNow(session);
  const picture = bar.closest('[data-form]');
  const parts = picture?.querySelectorAll<HTMLElement>(
    '[data-card], :not([data-card]) > [data-node]',
  );
  return Array.from(parts ?? []).flatMap((part) => {
    const node = Number(part.dataset['card'] ?? part.dataset['node']);
    return node !== owner && masters.includes(node)
      ? { node, box: part.getBoundingClientRect() }
      : [];
  });
}
