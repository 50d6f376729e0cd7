/**
 * The abnormal node states of a large cluster, worst first. Keyboard navigation, touch and screen
 * readers give priority to nodes in these states.
 */
import { findPlace } from './findPlace.ts';
import type { NodePoint, Point } from '../hitTest.ts';
import { NodeMark, type ClusterStatus } from './ClusterStatus.ts';

const WORST_FIRST = [
  NodeMark.stuck,
  NodeMark.candidate,
  NodeMark.waits,
  NodeMark.replaced,
  NodeMark.out,
] as const;

/** Touch tolerance around an abnormal node, in px. */
const FINGER_PX = 28;

export function nodesMarked(
  { marks }: Pick<ClusterStatus, 'marks'>,
  mark: number,
): readonly number[] {
  const nodes: number[] = [];
  for (let at = marks.indexOf(mark); at >= 0; at = marks.indexOf(mark, at + 1)) nodes.push(at);
  return nodes;
}

/** Returns the abnormal nodes, worst first. */
export function exceptionsOf(status: Pick<ClusterStatus, 'marks'>): readonly number[] {
  return WORST_FIRST.flatMap((mark) => nodesMarked(status, mark));
}

/**
 * Cycles through the abnormal nodes, starting with the worst. Returns null if there is no other
 * node to move to.
 */
export function nextException(
  exceptions: readonly number[],
  from: number | null,
  step: 1 | -1,
): number | null {
  const at = exceptions.indexOf(from ?? -1);
  const next = at < 0 ? exceptions[0] : exceptions.at((at + step) % exceptions.length);
  return next === undefined || next === from ? null : next;
}

export function nearestNode(
  places: readonly NodePoint[],
  at: Point,
  withinPx: number,
): number | null {
  let [best, bestPx]: [number | null, number] = [null, withinPx];
  for (const { index, x, y } of places) {
    const distance = Math.hypot(x - at.x, y - at.y);
    if (distance < bestPx) [best, bestPx] = [index, distance];
  }
  return best;
}

/**
 * Returns the node that a tap selects. A finger covers about a dozen dots, so the node in the worst
 * state is chosen.
 *
 * @param places positions, indexed by node
 */
export function tappedNode(
  places: readonly NodePoint[],
  status: Pick<ClusterStatus, 'marks'>,
  at: Point,
): number | null {
  for (const mark of WORST_FIRST) {
    const marked = nodesMarked(status, mark).flatMap((node) => findPlace(places, node) ?? []);
    const node = nearestNode(marked, at, FINGER_PX);
    if (node !== null) return node;
  }
  return nearestNode(places, at, FINGER_PX);
}
