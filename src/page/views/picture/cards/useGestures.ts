/**
 * The pointer and the keyboard on the card picture. Dragging a card, or Shift with an arrow key, moves
 * its node or its instance of the clients to another side of a network partition. Dragging elsewhere draws a stroke.
 */
import { useRef, useState, type DOMAttributes, type KeyboardEvent, type MouseEvent } from 'react';
import { centreOf } from '../../../charts/cards/Box.ts';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { dropTargetAt, NEW_SIDE, type DropTarget } from '../../../charts/lanes/dropTargets.ts';
import {
  DIRECTIONS,
  DRAG_MIN_PX,
  neighbour,
  type NodePoint,
  type Point,
} from '../../../charts/hitTest.ts';
import { allowedNow, offers } from '../../../store/challenge/rules.ts';
import { layoutStore } from '../../../store/layout.ts';
import { selectionStore, selectNode } from '../../../store/selection.ts';
import { endStroke, moveNodes, selectClicked, type Stroke } from '../gestures.ts';
import type { MenuTarget } from '../PictureMenu.tsx';
import type { Band } from './CardsModel.ts';
import { instanceAt } from '../../../charts/cards/clientEnds.ts';
import { onlySideOf } from '../../../../model/protocol/network/Reachability.ts';
import { CLIENT_END } from '../../../../model/protocol/Frame.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

interface Drag {
  readonly kind: 'drag';
  readonly nodes: readonly number[];
  readonly offset: Point;
  /** Null if a drop would change nothing. */
  readonly target: DropTarget | null;
}

export type Gesture = Drag | Stroke;

interface Gestures {
  readonly gesture: Gesture | null;
  readonly handlers: DOMAttributes<HTMLElement>;
}

export function useGestures(layout: CardsLayout, sides: readonly Band[]): Gestures {
  const session = useSession();
  const workspace = useWorkspace();
  const [gesture, setGesture] = useState<Gesture | null>(null);
  const press = useRef<{ readonly start: Point; readonly node: number | null } | null>(null);
  const places = layout.cards.map((card) => ({ ...centreOf(card), index: card.node }));
  const cancel = (): void => {
    press.current = null;
    setGesture(null);
  };
  const handlers: Gestures['handlers'] = {
    onPointerDown: (event) => {
      const isInside = event.currentTarget.contains(event.target as Node);
      const hasOwnGestures = (event.target as Element).closest('[data-add], [data-log]') !== null;
      if (event.button !== 0 || !isInside || hasOwnGestures) return;
      press.current = { start: pointOf(event, layout), node: nodeAt(event) ?? endAt(event, sides) };
    },
    onPointerMove: (event) => {
      if (event.buttons === 0) press.current = null;
      if (press.current === null) return;
      const { start, node } = press.current;
      const at = pointOf(event, layout);
      const offset = { x: at.x - start.x, y: at.y - start.y };
      if (!gesture && Math.hypot(offset.x, offset.y) * layout.fontPx < DRAG_MIN_PX) return;
      if (node !== null && !offers(allowedNow(workspace), 'link.cut')) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      const isDrawing = layoutStore.getState().isDrawingPartition;
      const drawn = gesture !== null && gesture.kind !== 'drag' ? gesture.points : [start];
      if (node === null || isDrawing)
        return setGesture({ kind: isDrawing ? 'wall' : 'lasso', points: [...drawn, at] });
      const target = dropTargetAt(layout, at, node < 0);
      setGesture({ kind: 'drag', nodes: withGroup(session, node), offset, target });
    },
    onPointerUp: (event) => {
      const isClick = press.current !== null && gesture === null;
      cancel();
      if (isClick) click(session, event);
      else if (gesture?.kind === 'drag') drop(session, sides, gesture);
      else if (gesture !== null) endStroke(session, places, gesture, placesOfInstances(layout));
    },
    onPointerCancel: cancel,
    onKeyDown: (event) => {
      if (event.key !== 'Escape' || gesture === null)
        return onArrowKey(session, event, places, sides);
      event.preventDefault();
      cancel();
    },
  };
  return { gesture, handlers };
}

function drop(session: RunSession, sides: readonly Band[], { nodes, target }: Drag): void {
  if (target !== null) move(session, sides, nodes, target.side, target.edge === 'left');
}

function move(
  session: RunSession,
  sides: readonly Band[],
  nodes: readonly number[],
  target: number,
  isLeft = false,
): void {
  const members = sides.map((side) => side.nodes);
  moveNodes(session, members, nodes, target, isLeft ? 'left' : 'right');
}

function placesOfInstances({ clients }: CardsLayout): readonly Point[] {
  const several = clients.filter(({ end }) => instanceAt(end) >= 0);
  const cards = several.length > 0 ? several : clients.filter(({ end }) => end === CLIENT_END);
  return cards.toSorted((a, b) => instanceAt(a.end) - instanceAt(b.end)).map(centreOf);
}

function onArrowKey(
  session: RunSession,
  event: KeyboardEvent,
  places: readonly NodePoint[],
  sides: readonly Band[],
): void {
  const direction = DIRECTIONS[event.key];
  const focused =
    (event.target as HTMLElement).dataset['node'] ?? (event.shiftKey ? endAt(event, sides) : null);
  if (direction === undefined || focused === null) return;
  event.preventDefault();
  const node = Number(focused);
  const step = direction === 'up' || direction === 'left' ? -1 : 1;
  if (node < 0) return stepInstance(session, sides, node, step);
  if (event.shiftKey) {
    const next = sides.findIndex(({ nodes }) => nodes.includes(node)) + step;
    return move(
      session,
      sides,
      withGroup(session, node),
      next in sides ? next : NEW_SIDE,
      step < 0,
    );
  }
  const next = neighbour(places, node, direction);
  if (next === null) return;
  selectNode(session, next);
  event.currentTarget.querySelector<HTMLElement>(`[data-node="${next}"]`)?.focus();
}

/** An instance that reaches several sides stands above the first. */
function stepInstance(
  session: RunSession,
  sides: readonly Band[],
  end: number,
  step: number,
): void {
  const { summary } = session.state;
  if (summary === null) return;
  const members = sides.map(({ nodes }) => nodes);
  const next = onlySideOf(summary.reachability, members, instanceAt(end)) + step;
  if (next >= NEW_SIDE && next < sides.length) move(session, sides, [end], next);
}

/** The instance under an event, which can be moved only while there is a partition. */
function endAt({ target }: MouseEvent | KeyboardEvent, sides: readonly Band[]): number | null {
  const card = (target as Element).closest<HTMLElement>('[data-end]');
  return card === null || sides.length < 2 ? null : Number(card.dataset['end']);
}

/** Buttons and arrows handle their own clicks. The background clears the selection. */
function click(session: RunSession, event: MouseEvent): void {
  if ((event.target as Element).closest('button, [data-link]')) return;
  const node = nodeAt(event);
  if (node === null) selectNode(session, null);
  else selectClicked(session, node, event.shiftKey);
}

/** Selects the node under the pointer for the context menu, or returns the link under it. */
export function menuTargetOf(session: RunSession, event: MouseEvent): MenuTarget {
  const node = nodeAt(event);
  if (node !== null && !selectionStore.get(session).group.includes(node)) selectNode(session, node);
  const ends = (event.target as Element).closest<SVGElement>('[data-link]')?.dataset['link'];
  const [from, to] = ends?.split(' ').map(Number) ?? [];
  return { fault: null, link: from === undefined || to === undefined ? null : [from, to] };
}

/** A selected node moves together with the rest of the selection. */
function withGroup(session: RunSession, node: number): readonly number[] {
  const { group } = selectionStore.get(session);
  return group.includes(node) ? group : [node];
}

function nodeAt({ target }: MouseEvent): number | null {
  const card = (target as Element).closest<HTMLElement>('[data-card]');
  return card === null ? null : Number(card.dataset['card']);
}

function pointOf({ currentTarget, clientX, clientY }: MouseEvent, { fontPx }: CardsLayout): Point {
  const { left, top } = currentTarget.getBoundingClientRect();
  return { x: (clientX - left) / fontPx, y: (clientY - top) / fontPx };
}
