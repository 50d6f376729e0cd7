/** Handles clicks on nodes, dragged nodes and drawn strokes, in every form of the picture. */
import { insideLasso, sidesOfStroke, type NodePoint, type Point } from '../../charts/hitTest.ts';
import { giveTogether } from '../../store/actions.ts';
import { setDrawingPartition } from '../../store/layout.ts';
import { notify } from '../../store/notices.ts';
import { selectClickedNode, selectGroup, selectionStore } from '../../store/selection.ts';
import { instanceEnd } from '../../charts/cards/clientEnds.ts';
import { moveToSide, partitionAfterMove } from '../../charts/cards/moveToSide.ts';
import { cutsBetween, type NodeGroup } from '../../../model/protocol/network/Reachability.ts';
import { proposePartition } from '../../store/partitionProposal.ts';
import { rememberLeftNode } from './leftNode.ts';
import type { RunSession } from '../../store/session/session.ts';

/** A `wall` partitions the network, and a `lasso` selects nodes. */
export interface Stroke {
  readonly kind: 'wall' | 'lasso';
  readonly points: readonly Point[];
}

export function selectClicked(session: RunSession, node: number, isAdding: boolean): void {
  // Move the keyboard focus to the clicked node.
  document.querySelector<HTMLElement>(`[data-node="${node}"]`)?.focus({ preventScroll: true });
  if (!isAdding) return selectClickedNode(session, node);
  const { group } = selectionStore.get(session);
  selectGroup(
    session,
    group.includes(node) ? group.filter((one) => one !== node) : [...group, node],
  );
}

/** @param instances the places of the clients' instances, if each has a card */
export function endStroke(
  session: RunSession,
  places: readonly NodePoint[],
  { kind, points }: Stroke,
  instances: readonly Point[] = [],
): void {
  const ends = instances.map((place, instance) => ({ ...place, index: instanceEnd(instance) }));
  if (kind === 'wall') return proposeDrawnPartition(session, [...places, ...ends], points);
  const inside = insideLasso(places, points);
  if (inside.length > 0) selectGroup(session, inside);
  else notify('lassoEmpty');
}

/**
 * Moves nodes, or the end of an instance of the clients, to a side of the partition. A move that
 * would add a side is only proposed.
 *
 * @param sides the nodes of each side, or all nodes as one side if there is no partition
 * @param target an index into `sides`, or -1 for a new side
 * @param edge the edge of the picture at which a new side opens
 */
export function moveNodes(
  session: RunSession,
  sides: readonly NodeGroup[],
  nodes: NodeGroup,
  target: number,
  edge: 'left' | 'right' = 'right',
): void {
  const { summary } = session.state;
  const next = summary && partitionAfterMove(summary, sides, nodes, target);
  if (summary === null || next === null) return;
  if (next.sides.length <= sides.length)
    return void giveTogether(session, moveToSide(summary, sides, nodes, target));
  const replaces = cutsBetween(summary.reachability, sides);
  const isLeft = (node: number): boolean => nodes.includes(node) === (edge === 'left');
  const onConfirm = (): void => rememberLeftNode(session, sides.flat().find(isLeft));
  proposePartition(session, next.sides, { clients: next.clients, replaces, onConfirm });
}

/** The place of a client's card decides its side only if the line has no node on that side. */
function proposeDrawnPartition(
  session: RunSession,
  places: readonly NodePoint[],
  stroke: readonly Point[],
): void {
  const { left, right } = sidesOfStroke(places, stroke);
  if (left.length === 0 || right.length === 0) return notify('partitionIsEmpty');
  setDrawingPartition(false);
  const [first] = places.filter(({ index }) => index >= 0).toSorted((a, b) => a.x - b.x);
  const onConfirm = (): void => rememberLeftNode(session, first?.index);
  const sides = [left, right].map((ends) => ends.filter((end) => end >= 0));
  const empty = sides.findIndex(({ length }) => length === 0);
  if (empty < 0) return proposePartition(session, sides, { onConfirm });
  const cutOff = empty === 0 ? left : right;
  const clients = (session.state.summary?.clients.instances ?? [0]).map((_, instance) =>
    cutOff.includes(instanceEnd(instance)) ? empty : 'both',
  );
  proposePartition(session, sides, { clients, onConfirm });
}
