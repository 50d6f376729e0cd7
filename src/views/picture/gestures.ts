/** Handles clicks on nodes and drawn strokes, in every form of the picture. */
import {
  insideLasso,
  sidesOfStroke,
  type NodePoint,
  type Point,
} from '../../charts/ring/ringHitTest.ts';
import { giveInput } from '../../store/actions.ts';
import { linkFault } from '../../store/faultActions.ts';
import { setDrawingPartition } from '../../store/layout.ts';
import { notify } from '../../store/notices.ts';
import { selectClickedNode, selectGroup, selectionStore } from '../../store/selection.ts';

/** A `wall` partitions the network, and a `lasso` selects nodes. */
export interface Stroke {
  readonly kind: 'wall' | 'lasso';
  readonly points: readonly Point[];
}

export function selectClicked(node: number, isAdding: boolean): void {
  // Move the keyboard focus to the clicked node.
  document.querySelector<HTMLElement>(`[data-node="${node}"]`)?.focus({ preventScroll: true });
  if (!isAdding) return selectClickedNode(node);
  const { group } = selectionStore.getState();
  selectGroup(group.includes(node) ? group.filter((one) => one !== node) : [...group, node]);
}

export function endStroke(places: readonly NodePoint[], { kind, points }: Stroke): void {
  if (kind === 'wall') return createPartition(places, points);
  const inside = insideLasso(places, points);
  if (inside.length > 0) selectGroup(inside);
  else notify('lassoEmpty');
}

function createPartition(places: readonly NodePoint[], stroke: readonly Point[]): void {
  const { left, right } = sidesOfStroke(places, stroke);
  if (left.length === 0 || right.length === 0) return notify('partitionIsEmpty');
  setDrawingPartition(false);
  const [from, to] = left.length <= right.length ? [left, right] : [right, left];
  void giveInput(linkFault('isolate', from, to));
}
