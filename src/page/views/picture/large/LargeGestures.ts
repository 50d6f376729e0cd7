import type { MouseEvent, PointerEvent } from 'react';
import { panBy, zoomAt, type LargeView } from '../../../charts/large/camera.ts';
import type { LargeLayout } from '../../../charts/large/largeLayout.ts';
import { nearestNode, tappedNode } from '../../../charts/large/exceptions.ts';
import { DRAG_MIN_PX, type Point } from '../../../charts/hitTest.ts';
import { layoutStore } from '../../../store/layout.ts';
import {
  hoverNode,
  selectClickedNode,
  selectionStore,
  selectNode,
} from '../../../store/selection.ts';
import { clusterStatusNow } from '../../shared/largeCluster/largeClusterNow.ts';
import type { MenuTarget } from '../PictureMenu.tsx';
import type { CanvasInteraction } from './CanvasInteraction.ts';
import {
  continueDrag,
  endDrag,
  pickFault,
  pointOf,
  type Drag,
  type TooltipTarget,
} from './dragGestures.ts';
import { chooseNode } from './chooseNode.ts';
import type { MoveCamera } from './useCamera.ts';
import type { RunSession } from '../../../store/session/session.ts';

/**
 * The layout, camera view and drawing state that gestures operate on. It changes with every camera
 * move, even during a gesture.
 */
export interface GestureContext {
  readonly layout: LargeLayout;
  readonly view: LargeView;
  readonly interaction: CanvasInteraction;
  readonly move: MoveCamera;
  readonly showTip: (tip: TooltipTarget | null) => void;
}

type Pointer = PointerEvent<HTMLElement>;

/**
 * Mouse and touch handling for a large cluster. A click selects a node, a tap selects the nearest
 * abnormal node, and a pinch zooms. A drag draws a selection lasso or a partition line, as in a
 * small cluster. When the view is zoomed in, a drag pans instead, and Shift-drag draws the lasso.
 */
export class LargeGestures {
  readonly #session: RunSession;
  readonly #down = new Map<number, Point>();
  #drag: Drag | null = null;
  #isPanning = false;

  constructor(session: RunSession) {
    this.#session = session;
  }

  onDown({ interaction, view, showTip }: GestureContext, event: Pointer): void {
    if (event.button !== 0) return;
    const start = pointOf(event);
    this.#down.set(event.pointerId, start);
    event.currentTarget.setPointerCapture(event.pointerId);
    showTip(null);
    interaction.draw(null);
    this.#isPanning = false;
    this.#drag = this.#down.size > 1 ? null : { start, fault: faultAt(interaction, view, start) };
  }

  onMove(ground: GestureContext, event: Pointer): void {
    const { layout, view, interaction, move } = ground;
    const at = pointOf(event);
    const before = this.#down.get(event.pointerId);
    const drag = this.#drag;
    if (before === undefined) return hover(this.#session, ground, at);
    this.#down.set(event.pointerId, at);
    const [, other] = [...this.#down].find(([id]) => id !== event.pointerId) ?? [];
    if (other !== undefined) {
      // A pinch zooms around the finger that did not move in this event.
      const factor = distance(at, other) / Math.max(1, distance(before, other));
      return move((camera) => zoomAt(layout, camera, other, factor));
    }
    if (drag === null) return undefined;
    const isDrawing =
      event.shiftKey || layoutStore.getState().isDrawingPartition || interaction.stroke !== null;
    if (view.pitch === layout.pitch || isDrawing || drag.fault !== null)
      return continueDrag(interaction, drag, at);
    this.#isPanning ||= distance(at, drag.start) >= DRAG_MIN_PX;
    if (this.#isPanning) move((camera) => panBy(layout, camera, at.x - before.x, at.y - before.y));
    return undefined;
  }

  onUp({ interaction, view }: GestureContext, event: Pointer): void {
    const drag = this.#drag;
    const at = pointOf(event);
    this.#down.delete(event.pointerId);
    this.#drag = null;
    if (drag === null || this.#isPanning) return;
    if (interaction.stroke !== null || drag.fault !== null)
      return endDrag(this.#session, interaction, view, drag);
    const status = clusterStatusNow(this.#session);
    const isTap = event.pointerType === 'touch' && !view.hasNames && status !== null;
    const node = isTap ? tappedNode(view.places, status, at) : nodeAt(view, at);
    chooseNode(this.#session, node, event.shiftKey);
    if (node !== null && !event.shiftKey) selectClickedNode(this.#session, node);
  }

  onLeave({ interaction, showTip }: GestureContext, event: Pointer): void {
    this.#down.delete(event.pointerId);
    this.#drag = null;
    interaction.draw(null);
    hoverNode(this.#session, null);
    showTip(null);
  }
}

/**
 * Determines what the context menu applies to, and selects the node under the pointer if there is
 * one.
 *
 * @returns the link or fault under the pointer
 */
export function menuTargetAt(
  session: RunSession,
  { interaction, view }: GestureContext,
  event: MouseEvent<HTMLElement>,
): MenuTarget {
  // When opened by keyboard, the menu applies to the focused node, which is already selected.
  const isByKey = event.target instanceof Element && event.target.closest('[data-node]') !== null;
  const at = pointOf(event);
  const fault = isByKey ? null : faultAt(interaction, view, at);
  const node = isByKey || fault !== null ? null : nodeAt(view, at);
  if (node !== null && !selectionStore.get(session).group.includes(node)) selectNode(session, node);
  return { fault, link: null };
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function nodeAt({ inView, pitch }: LargeView, at: Point): number | null {
  return nearestNode(inView, at, Math.max(6, Math.min(44, pitch * 0.72)));
}

/**
 * Returns the fault under the pointer. Partition lines run close to the nodes' dots, so a pointer
 * directly on a dot targets the node instead.
 */
function faultAt(
  interaction: CanvasInteraction,
  { inView, pitch }: LargeView,
  at: Point,
): number | null {
  const isOnHandle = interaction.partitionLines.some(({ line }) => distance(line.handle, at) <= 10);
  return isOnHandle || nearestNode(inView, at, pitch * 0.4) === null
    ? pickFault(interaction, at)
    : null;
}

function hover(
  session: RunSession,
  { interaction, view, showTip }: GestureContext,
  at: Point,
): void {
  const fault = faultAt(interaction, view, at);
  const node = fault === null ? nodeAt(view, at) : null;
  interaction.hover(fault);
  if (node === selectionStore.get(session).hoverNode) return;
  hoverNode(session, node);
  showTip(node === null ? null : { ...at, node });
}
