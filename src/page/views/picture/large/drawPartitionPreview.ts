/**
 * Previews a partition while the user draws its line. The nodes that the selected node could no
 * longer reach are faded. Each side is labelled with its number of masters, because a failover
 * needs a majority of the masters.
 */
import { sidesOfStroke, type Point } from '../../../charts/hitTest.ts';
import type { LargeLayout } from '../../../charts/large/largeLayout.ts';
import { NodeField } from '../../../../model/protocol/Frame.ts';
import { nodeField } from '../../../charts/nodeField.ts';
import type { Stroke } from '../gestures.ts';
import type { LargeScene } from './LargeScene.ts';

const NO_NODES: ReadonlySet<number> = new Set();

/**
 * Returns the nodes that would be cut off from the selected nodes by the partition line that the
 * user is drawing. If nothing is selected, returns the nodes on the smaller side of the line.
 */
export function nodesBeyondPartition(
  layout: Pick<LargeLayout, 'places'>,
  stroke: Stroke | null,
  selected: ReadonlySet<number>,
): ReadonlySet<number> {
  const ends = endsOf(stroke);
  if (ends === null) return NO_NODES;
  const { left, right } = sidesOfStroke(layout.places, stroke?.points ?? []);
  const isLeft = left.some((node) => selected.has(node));
  const isRight = right.some((node) => selected.has(node));
  if (isLeft !== isRight) return new Set(isLeft ? right : left);
  return new Set(left.length <= right.length ? left : right);
}

export function drawPartitionPreview(scene: LargeScene): void {
  const ends = endsOf(scene.stroke);
  if (ends === null) return;
  const [a, b] = ends;
  const { left, right } = sidesOfStroke(scene.layout.places, scene.stroke?.points ?? []);
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  // The unit vector perpendicular to the drawn line. It points towards the nodes in `left`.
  const out = { x: (b.y - a.y) / length, y: -(b.x - a.x) / length };
  const all = mastersAmong(scene, [...left, ...right]);
  for (const [side, sign] of [
    [left, 1],
    [right, -1],
  ] as const) {
    const count = mastersAmong(scene, side);
    const text = scene.t(count * 2 > all ? 'stage.sideMajority' : 'stage.side', {
      masters: count,
      all,
    });
    drawTag(scene, b.x + out.x * sign * 22, b.y + out.y * sign * 22, text);
  }
}

function endsOf(stroke: Stroke | null): readonly [Point, Point] | null {
  const first = stroke?.points[0];
  const last = stroke?.points.at(-1);
  const isPartitionLine = stroke?.kind === 'wall' && first !== undefined && last !== undefined;
  return isPartitionLine && Math.hypot(last.x - first.x, last.y - first.y) > 6
    ? [first, last]
    : null;
}

/** Counts the voting nodes: masters with slots. */
function mastersAmong(scene: LargeScene, nodes: readonly number[]): number {
  return nodes.filter(
    (node) =>
      nodeField(scene.frame, node, NodeField.role) === 0 &&
      nodeField(scene.frame, node, NodeField.slots) > 0,
  ).length;
}

function drawTag(scene: LargeScene, x: number, y: number, text: string): void {
  const { context: c, palette, layout } = scene;
  c.font = `${layout.fontPx + 1}px ${palette.sans}`;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  const half = c.measureText(text).width / 2 + 6;
  const middle = Math.max(half, Math.min(layout.width - half, x));
  c.fillStyle = palette.colour.backdrop;
  c.fillRect(middle - half, y - 10, half * 2, 20);
  c.fillStyle = palette.colour.selected;
  c.fillText(text, middle, y + 0.5);
}
