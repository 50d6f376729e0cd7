import { useRef, type PointerEvent } from 'react';
import type { SlotSpan } from '../../../charts/slots/slotSpans.ts';
import { shareAt, slotAt } from '../../../charts/slots/slotWindow.ts';
import { selectSlot } from '../../../store/selection.ts';
import { beginSpan, extendSpan, forgetChoice, slotChoiceStore, takeEnd } from './slotChoice.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

/** A press becomes a drag after this distance, and takes the end of a selected range within it. */
const REACH_PX = { mouse: 5, touch: 12 };

type BarEvent = PointerEvent<HTMLDivElement>;

/**
 * Pointer handling for the slot bar. A click shows a slot, and a drag selects a range. Shift extends
 * the last range, Ctrl adds a range, and either end of a range can be dragged.
 */
export function useSlotPointer(
  shown: SlotSpan,
  current: number,
  onHover: (slot: number | null) => void,
) {
  const session = useSession();
  const press = useRef<{ xPx: number; slot: number; isDrag: boolean } | null>(null);
  const slotOf = ({ currentTarget, clientX }: BarEvent): number => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return slotAt(shown, (clientX - left) / width);
  };
  return {
    onPointerDown(event: BarEvent): void {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      const slot = slotOf(event);
      const end = findEnd(session, shown, event);
      const isAdded = event.ctrlKey || event.metaKey;
      if (event.shiftKey) extendSpan(session, slot, current);
      else if (isAdded) beginSpan(session, slot, true);
      else if (end !== null) takeEnd(session, end);
      press.current = {
        xPx: event.clientX,
        slot,
        isDrag: event.shiftKey || isAdded || end !== null,
      };
    },
    onPointerMove(event: BarEvent): void {
      const held = press.current;
      onHover(slotOf(event));
      if (held === null || (!held.isDrag && isNear(event, held.xPx))) return;
      if (!held.isDrag) beginSpan(session, held.slot);
      held.isDrag = true;
      extendSpan(session, slotOf(event), held.slot);
    },
    onPointerUp(event: BarEvent): void {
      if (press.current === null) return;
      if (!press.current.isDrag) forgetChoice(session);
      selectSlot(session, slotOf(event));
      press.current = null;
    },
    onPointerCancel(): void {
      press.current = null;
    },
    onPointerLeave: () => onHover(null),
  };
}

function isNear({ clientX, pointerType }: BarEvent, xPx: number): boolean {
  return Math.abs(clientX - xPx) <= REACH_PX[pointerType === 'touch' ? 'touch' : 'mouse'];
}

/** Returns the end of a selected range that is under the pointer. */
function findEnd(session: RunSession, shown: SlotSpan, event: BarEvent): number | null {
  const { left, width } = event.currentTarget.getBoundingClientRect();
  for (const { from, to } of slotChoiceStore.get(session).spans) {
    if (isNear(event, left + width * shareAt(shown, to + 1))) return to;
    if (isNear(event, left + width * shareAt(shown, from))) return from;
  }
  return null;
}
