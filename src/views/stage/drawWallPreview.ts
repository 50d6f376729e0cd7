/**
 * Previews a wall that is being drawn: the side that the chosen node loses fades, and each side says how
 * many masters it has. Only a majority of them can replace a lost one.
 */
import { sidesOfStroke, type Point } from '../../charts/stage/stagePick.ts';
import type { StageLayout } from '../../charts/stage/stageLayout.ts';
import { NodeField } from '../../protocol/Frame.ts';
import { field, type Scene } from './Scene.ts';

const NOBODY: ReadonlySet<number> = new Set();

/** Nodes beyond the wall, as the selection sees it; without one, those of the smaller side. */
export function lostBehindWall(
  layout: StageLayout,
  stroke: Scene['stroke'],
  selected: ReadonlySet<number>,
): ReadonlySet<number> {
  const ends = endsOf(stroke);
  if (ends === null) return NOBODY;
  const { left, right } = sidesOfStroke(layout.places, stroke?.points ?? []);
  const isLeft = left.some((node) => selected.has(node));
  const isRight = right.some((node) => selected.has(node));
  if (isLeft !== isRight) return new Set(isLeft ? right : left);
  return new Set(left.length <= right.length ? left : right);
}

export function drawWallPreview(scene: Scene): void {
  const ends = endsOf(scene.stroke);
  if (ends === null) return;
  const [a, b] = ends;
  const { left, right } = sidesOfStroke(scene.layout.places, scene.stroke?.points ?? []);
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  // A quarter turn from the stroke: towards `left`, which lies at negative sides of the line.
  const out = { x: (b.y - a.y) / length, y: -(b.x - a.x) / length };
  const all = mastersAmong(scene, [...left, ...right]);
  for (const [side, sign] of [
    [left, 1],
    [right, -1],
  ] as const) {
    const count = mastersAmong(scene, side);
    const text = scene.words.side(count, all, count * 2 > all);
    drawTag(scene, b.x + out.x * sign * 22, b.y + out.y * sign * 22, text);
  }
}

function endsOf(stroke: Scene['stroke']): readonly [Point, Point] | null {
  const first = stroke?.points[0];
  const last = stroke?.points.at(-1);
  const isWall = stroke?.kind === 'wall' && first !== undefined && last !== undefined;
  return isWall && Math.hypot(last.x - first.x, last.y - first.y) > 6 ? [first, last] : null;
}

/** The nodes that vote: masters with slots. */
function mastersAmong(scene: Scene, nodes: readonly number[]): number {
  return nodes.filter(
    (node) => field(scene, node, NodeField.role) === 0 && field(scene, node, NodeField.slots) > 0,
  ).length;
}

function drawTag(scene: Scene, x: number, y: number, text: string): void {
  const { context: c, palette, layout } = scene;
  c.font = `${layout.labelPx + 1}px ${palette.sans}`;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  const half = c.measureText(text).width / 2 + 6;
  const middle = Math.max(half, Math.min(layout.width - half, x));
  c.fillStyle = palette.colour.paper;
  c.fillRect(middle - half, y - 10, half * 2, 20);
  c.fillStyle = palette.colour.selected;
  c.fillText(text, middle, y + 0.5);
}
