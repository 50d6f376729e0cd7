/** Draws a large cluster, from the bottom layer to the top. */
import { NodeMark } from '../../../charts/large/ClusterStatus.ts';
import { drawDots } from './drawDots.ts';
import { drawFlags } from './drawFlags.ts';
import { drawNames } from './drawNames.ts';
import { drawPartitionPreview } from './drawPartitionPreview.ts';
import { drawHandles, drawPartitions, drawStroke } from './drawPartitions.ts';
import type { LargeScene } from './LargeScene.ts';

const NO_NODES: ReadonlySet<number> = new Set();
/**
 * With more selected nodes than this, the selection gets a shared background instead of an outline
 * around each node.
 */
const FRAMED_MAX = 12;

/**
 * @param paintDots replaces the default function that draws the node dots, for example with a
 *   cached version
 */
export function drawLargeCluster(
  given: LargeScene,
  paintDots: (scene: LargeScene) => void = drawDots,
): void {
  const scene = { ...given, lost: given.lost.size > 0 ? given.lost : dimmedOf(given) };
  const { context: c, layout } = scene;
  c.clearRect(0, 0, layout.width, layout.height);
  c.lineCap = 'butt';
  c.lineJoin = 'round';
  drawSelection(scene);
  drawPartitions(scene);
  paintDots(scene);
  if (layout.hasNames) drawNames(scene);
  drawHandles(scene);
  drawFlags(scene);
  drawStroke(scene);
  drawPartitionPreview(scene);
  c.globalAlpha = 1;
}

/**
 * Returns the nodes to dim: masters that reject commands, and nodes partitioned from the majority.
 */
function dimmedOf({ status: { cutOff, marks }, layout, seenBy }: LargeScene): ReadonlySet<number> {
  if (seenBy >= 0) return NO_NODES;
  const nodes = layout.inView.map(({ index }) => index);
  return new Set(
    nodes.filter((node) =>
      cutOff[node] === 1 ? marks[node] !== NodeMark.stuck : marks[node] === NodeMark.refuses,
    ),
  );
}

function drawSelection(scene: LargeScene): void {
  const { context: c, palette, layout, selected, hovered } = scene;
  const isFramed = selected.size <= FRAMED_MAX;
  const half = isFramed ? Math.max(5, layout.radius + 3) : layout.pitch / 2;
  c.beginPath();
  for (const { index, x, y } of layout.inView)
    if (selected.has(index) || index === hovered) c.rect(x - half, y - half, half * 2, half * 2);
  c.fillStyle = palette.colour['selected-soft'];
  c.fill();
  c.strokeStyle = palette.colour.selected;
  c.lineWidth = 1.5;
  if (isFramed) c.stroke();
}
