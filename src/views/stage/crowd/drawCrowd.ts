/** Draws a large cluster, from the bottom layer to the top. */
import { tintOf } from '../../../charts/crowd/groupCrowd.ts';
import { NodeMark } from '../../../charts/crowd/ClusterStatus.ts';
import { shardMark } from '../../../charts/shardMark.ts';
import { ringWidth, type NodePosition } from '../../../charts/stage/stageLayout.ts';
import { ENDED, NodeField } from '../../../protocol/Frame.ts';
import { drawBeatWords, drawMessages } from '../drawBeat.ts';
import { drawClients } from '../drawClients.ts';
import { drawFlows } from '../drawFlows.ts';
import { drawNextPacket } from '../drawNextPacket.ts';
import { drawNodes } from '../drawNodes.ts';
import { drawPackets } from '../drawPackets.ts';
import { drawReplication } from '../drawReplication.ts';
import { drawPartitionPreview } from '../drawPartitionPreview.ts';
import { drawHandles, drawStroke, drawPartitions } from '../drawPartitions.ts';
import { field, type Scene } from '../Scene.ts';
import { StageMotion } from '../StageMotion.ts';
import { tinted, type CrowdScene } from './CrowdScene.ts';
import { dotRadius, drawDots, PALE } from './drawDots.ts';
import { drawFlags } from './drawFlags.ts';
import { drawAroundNodes, drawShortLabels, frameFor, withoutRed } from './drawNear.ts';

const NO_NODES: ReadonlySet<number> = new Set();
/**
 * With more selected nodes than this, the selection gets a shared background instead of an outline
 * around each node.
 */
const FRAMED_MAX = 12;
/**
 * The radius of the dot inside a dead master that is waiting for a failover, as a fraction of the
 * node's radius. The gap to the outline distinguishes it from a running master.
 */
const CORE = 0.7;

/**
 * @param paintDots replaces the default function that draws the node dots, for example with a
 *   cached version
 */
export function drawCrowd(
  given: CrowdScene,
  paintDots: (scene: CrowdScene) => void = drawDots,
): void {
  const scene = { ...given, lost: given.lost.size > 0 ? given.lost : dimmedOf(given) };
  const { context: c, layout } = scene;
  c.clearRect(0, 0, layout.width, layout.height);
  c.lineCap = 'butt';
  c.lineJoin = 'round';
  if (!layout.isNear) drawSelection(scene);
  drawPartitions(scene);
  if (layout.isNear) drawMarks(scene);
  else paintDots(scene);
  drawHandles({ ...scene, words: { ...scene.words, wall: wallWords(scene) } });
  drawFlags(scene);
  drawStroke(scene);
  drawPartitionPreview(scene);
  c.globalAlpha = 1;
}

/**
 * Returns the labels of link faults. A partition gets no label, because the label would hide nodes.
 */
function wallWords({ words }: Scene): Scene['words']['wall'] {
  return (kind, amount) => (kind === 'cut' ? '' : words.wall(kind, amount));
}

/**
 * Returns the nodes to dim: masters that reject commands, and nodes partitioned from the majority.
 */
function dimmedOf({
  standing: { cutOff, marks },
  layout,
  seenBy,
}: CrowdScene): ReadonlySet<number> {
  if (seenBy >= 0) return NO_NODES;
  const nodes = layout.inView.map(({ index }) => index);
  return new Set(
    nodes.filter((node) =>
      cutOff[node] === 1 ? marks[node] !== NodeMark.stuck : marks[node] === NodeMark.refuses,
    ),
  );
}

function drawSelection(scene: CrowdScene): void {
  const { context: c, palette, layout, selected, hovered } = scene;
  const isFramed = selected.size <= FRAMED_MAX;
  const half = isFramed ? Math.max(5, dotRadius(scene) + 3) : layout.pitch / 2;
  c.beginPath();
  for (const { index, x, y } of layout.inView)
    if (selected.has(index) || index === hovered) c.rect(x - half, y - half, half * 2, half * 2);
  c.fillStyle = palette.colour['selected-soft'];
  c.fill();
  c.strokeStyle = palette.colour.selected;
  c.lineWidth = 1.5;
  if (isFramed) c.stroke();
}

function drawMarks(whole: CrowdScene): void {
  const { layout: view, palette, standing, crowd } = whole;
  const layout = { ...view, places: view.inView, byNode: view.places };
  const { hasClients } = view;
  // Draw replication links only if the cluster has no sites. A link between sites would cross a
  // hundred unrelated nodes, so only the shard detail view shows it.
  const hasTies = crowd.by === 'none';
  const summary = tinted(crowd, whole.summary, hasClients);
  const frame = frameFor(whole, layout, { hasClients, hasTies, hasBadNews: whole.beat !== null });
  const loud: Scene = { ...whole, layout, frame, summary };
  const scene = withoutRed(loud);
  const isStuck = ({ index }: NodePosition): boolean =>
    whole.seenBy < 0 && standing.marks[index] === NodeMark.stuck;
  const stuck = layout.places.filter(isStuck);
  drawFlows(scene);
  if (hasTies) drawReplication(scene);
  if (hasClients) drawClients(loud);
  drawNodes({ ...scene, layout: { ...layout, places: layout.places.filter((p) => !isStuck(p)) } });
  drawNodes({ ...loud, layout: { ...layout, places: stuck } });
  if (whole.seenBy < 0) drawAwaited(whole);
  drawAroundNodes(scene);
  encircle(loud, stuck, palette.colour.failed, []);
  const isReplaced = ({ index }: NodePosition): boolean =>
    whole.seenBy < 0 && standing.marks[index] === NodeMark.replaced;
  encircle(loud, layout.places.filter(isReplaced), palette.colour['ink-2'], [3, 3]);
  drawPackets(loud);
  drawMessages(loud);
  // When the nodes are too small to contain their names, callouts show the names of the selected
  // nodes.
  drawShortLabels({ ...scene, motion: paleAsHollow(scene), selected: NO_NODES, hovered: null });
  if (whole.beat === null && hasClients) drawNextPacket({ ...loud, frame: whole.frame });
  drawBeatWords(loud);
}

/** Treats faded nodes as hollow, so that their names are drawn in a readable colour. */
function paleAsHollow({ motion, lost }: Scene): StageMotion {
  const fill = motion.fill.map((filled, node) => (lost.has(node) ? 0 : filled));
  return Object.assign(new StageMotion(), motion, { fill });
}

/**
 * Draws a faded inner dot in each dead master whose shard is still waiting for a failover, as in
 * the zoomed-out view. Other dead nodes stay hollow.
 */
function drawAwaited(scene: CrowdScene): void {
  const { context: c, palette, layout, standing, crowd } = scene;
  c.globalAlpha = PALE;
  for (const { index, x, y, radius } of layout.inView) {
    if (standing.marks[index] !== NodeMark.waits) continue;
    if (!ENDED.includes(field(scene, index, NodeField.state))) continue;
    c.beginPath();
    c.arc(x, y, radius * CORE, 0, Math.PI * 2);
    c.fillStyle = palette.shard[shardMark(tintOf(crowd, index)).hue] ?? palette.colour.ink;
    c.fill();
  }
  c.globalAlpha = 1;
}

function encircle(
  { context: c }: Scene,
  places: readonly NodePosition[],
  colour: string,
  dashes: readonly number[],
): void {
  c.beginPath();
  for (const { x, y, radius } of places) {
    const reach = radius + ringWidth(radius) * 0.3;
    c.moveTo(x + reach, y);
    c.arc(x, y, reach, 0, Math.PI * 2);
  }
  c.strokeStyle = colour;
  c.lineWidth = dashes.length > 0 ? 1.5 : 3;
  c.setLineDash(dashes);
  c.stroke();
  c.setLineDash([]);
}
