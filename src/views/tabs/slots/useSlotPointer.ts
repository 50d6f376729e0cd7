import { useRef } from 'react';
import type { PointerEvent } from 'react';
import { GRID_SIDE, slotAtPoint, slotCell } from '../../../charts/slots/slotGrid.ts';
import { selectSlot } from '../../../store/selection.ts';
import { pointerOnDrawing } from '../../../ui/textScale.ts';
import { mapBox, type MapBox } from './drawSlots.ts';
import { beginSpan, extendSpan, slotChoiceStore, takeEnd } from './slotChoice.ts';

/**
 * Maximum distance, in px, from the end of a selected slot range at which a click or touch starts
 * dragging that end.
 */
const REACH_PX = { mouse: 9, touch: 22 };

/**
 * Pointer handling for the map. Dragging selects consecutive slots, Shift extends the last range,
 * Ctrl adds a range, and either end of a range can be dragged.
 */
export function useSlotPointer(onHover: (slot: number | null) => void) {
  const isDragging = useRef(false);
  return {
    onPointerDown(event: PointerEvent<HTMLDivElement>): void {
      const { slot, box, x, y } = pointerPositionOf(event);
      if (slot < 0 || event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      isDragging.current = true;
      selectSlot(slot);
      const end = endNear(box, x, y, event.pointerType === 'touch' ? 'touch' : 'mouse');
      if (event.shiftKey) extendSpan(slot, slot);
      else if (end !== null) takeEnd(end);
      else beginSpan(slot, event.ctrlKey || event.metaKey);
    },
    onPointerMove(event: PointerEvent<HTMLDivElement>): void {
      const { slot, nearest } = pointerPositionOf(event);
      onHover(slot < 0 ? null : slot);
      if (!isDragging.current) return;
      extendSpan(nearest, nearest);
      selectSlot(nearest);
    },
    onPointerUp(): void {
      isDragging.current = false;
    },
    onPointerCancel(): void {
      isDragging.current = false;
    },
    onPointerLeave: () => onHover(null),
  };
}

interface PointerPosition {
  readonly box: MapBox;
  /** Coordinates within the map, in px. */
  readonly x: number;
  readonly y: number;
  /** The slot under the pointer, or -1 if the pointer is outside the map. */
  readonly slot: number;
  /** The slot under the pointer, clamped to the map's edge. */
  readonly nearest: number;
}

function pointerPositionOf(event: PointerEvent<HTMLDivElement>): PointerPosition {
  const pointer = pointerOnDrawing(event.currentTarget, event);
  const box = mapBox(pointer.width, pointer.height);
  const side = box.cellPx * GRID_SIDE;
  const x = pointer.x - box.xPx;
  const y = pointer.y - box.yPx;
  const inside = (at: number): number => Math.min(side - 0.01, Math.max(0, at));
  return {
    box,
    x,
    y,
    slot: slotAtPoint(x, y, side),
    nearest: slotAtPoint(inside(x), inside(y), side),
  };
}

/**
 * Returns the end of a selected range near this point. Ranges that are too small for separate
 * handles are ignored, so pressing on them starts a new selection.
 */
function endNear(
  { cellPx }: MapBox,
  x: number,
  y: number,
  by: keyof typeof REACH_PX,
): number | null {
  for (const { from, to } of slotChoiceStore.getState().spans) {
    if (to - from < GRID_SIDE) continue;
    const start = slotCell(from);
    const end = slotCell(to);
    const isNear = (column: number, row: number): boolean =>
      Math.hypot(column * cellPx - x, row * cellPx - y) <= REACH_PX[by];
    if (isNear(start.column, start.row)) return from;
    if (isNear(end.column + 1, end.row + 1)) return to;
  }
  return null;
}
