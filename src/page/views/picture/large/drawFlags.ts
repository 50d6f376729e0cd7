/**
 * Draws callouts with the names of a few nodes in a large cluster: the selected nodes, nodes that
 * need manual action, election candidates, and a master that is waiting for a failover if it is the
 * only one.
 */
import { nodesMarked } from '../../../charts/large/exceptions.ts';
import { NodeMark } from '../../../charts/large/ClusterStatus.ts';
import { findPlace } from '../../../charts/large/findPlace.ts';
import type { Point } from '../../../charts/hitTest.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import { ElectionPhase, NodeField } from '../../../../model/protocol/Frame.ts';
import type { ColourName } from '../../../ui/palette.ts';
import { nodeField } from '../../../charts/nodeField.ts';
import type { LargeScene } from './LargeScene.ts';

/**
 * Maximum number of name labels (callouts) for nodes in the same state, because more would hide the
 * cluster. The node list has all the names.
 */
const STUCK_MAX = 12;
const FEW = 3;
const TIP_PX = 6;

interface CentredBox extends Point {
  readonly halfX: number;
  readonly halfY: number;
}

interface Flag {
  readonly node: number;
  readonly text: string;
  readonly tone: ColourName;
}

export function drawFlags(scene: LargeScene): void {
  const { context: c, palette, layout } = scene;
  const flags = flagsOf(scene);
  const half = layout.pitch / 2;
  const taken: CentredBox[] = flags.flatMap(({ node }) => {
    const place = findPlace(layout.places, node);
    return place === undefined ? [] : [{ ...place, halfX: half, halfY: half }];
  });
  const size = layout.fontPx;
  c.font = `600 ${size}px ${palette.sans}`;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  for (const { node, text, tone } of flags) {
    const place = findPlace(layout.places, node);
    const halves = { halfX: c.measureText(text).width / 2 + 4, halfY: size * 0.68 };
    const box = place && freeBox(scene, place, halves, taken);
    if (place === undefined || box === undefined) continue;
    taken.push(box);
    c.fillStyle = palette.colour[tone];
    drawTip(c, box, place);
    c.fillRect(box.x - box.halfX, box.y - box.halfY, box.halfX * 2, box.halfY * 2);
    c.fillStyle = palette.colour.paper;
    c.fillText(text, box.x, box.y + 0.5);
  }
}

/**
 * Draws the tip of a callout (a name label beside a node). The callout covers a neighbouring node,
 * so the tip shows which node it refers to.
 */
function drawTip(c: CanvasRenderingContext2D, box: CentredBox, { x, y }: Point): void {
  const isBeside = box.y === y;
  const [dx, dy] = isBeside ? [Math.sign(x - box.x), 0] : [0, Math.sign(y - box.y)];
  const [edgeX, edgeY] = isBeside ? [box.x + dx * box.halfX, y] : [x, box.y + dy * box.halfY];
  const size = Math.min(TIP_PX, Math.hypot(x - edgeX, y - edgeY) * 0.4);
  c.beginPath();
  c.moveTo(edgeX + dx * size, edgeY + dy * size);
  c.lineTo(edgeX + dy * size - dx, edgeY + dx * size - dy);
  c.lineTo(edgeX - dy * size - dx, edgeY - dx * size - dy);
  c.fill();
}

function flagsOf(scene: LargeScene): readonly Flag[] {
  const { status, cluster, selected, t, layout, seenBy } = scene;
  const marked = (mark: number) => (seenBy < 0 ? nodesMarked(status, mark) : []);
  const few = (nodes: readonly number[], most = FEW) => (nodes.length > most ? [] : nodes);
  const named = (nodes: readonly number[], tone: ColourName): Flag[] =>
    nodes.map((node) => ({ node, tone, text: nameAt(cluster.cards, node) }));
  const candidates = marked(NodeMark.candidate);
  const asking = candidates
    .filter((node) => nodeField(scene.frame, node, NodeField.election) === ElectionPhase.votes)
    .slice(0, 1)
    .map((node): Flag => {
      const text = t('large.asks', { name: nameAt(cluster.cards, node) });
      return { node, tone: 'vote', text };
    });
  if (layout.hasNames) return [];
  const flags = [
    ...named(few(marked(NodeMark.stuck), STUCK_MAX), 'failed'),
    ...asking,
    ...named(few(candidates), 'vote'),
    ...named([...few([...selected]), ...(seenBy < 0 ? [] : [seenBy])], 'ink'),
    ...named(few(marked(NodeMark.waits)), 'failed'),
  ];
  return flags.filter(({ node }, at) => flags.findIndex((one) => one.node === node) === at);
}

/**
 * Finds a free position for a callout: above the node if possible, otherwise beside or below it.
 */
function freeBox(
  { layout }: LargeScene,
  { x, y }: Point,
  { halfX, halfY }: Pick<CentredBox, 'halfX' | 'halfY'>,
  taken: readonly CentredBox[],
): CentredBox | undefined {
  if (x < 0 || y < 0 || x > layout.width || y > layout.height) return undefined;
  const away = layout.pitch / 2 + 2;
  const middle = Math.max(halfX, Math.min(layout.width - halfX, x));
  // Try the position below the node last, because a master's replicas are drawn there.
  return [
    { x: middle, y: y - away - halfY },
    { x: x + away + halfX, y },
    { x: x - away - halfX, y },
    { x: middle, y: y + away + halfY },
  ]
    .map((spot) => ({ ...spot, halfX, halfY }))
    .filter((box) => box.x >= halfX && box.x <= layout.width - halfX)
    .filter((box) => box.y >= halfY && box.y <= layout.height - halfY)
    .find((box) => !taken.some((other) => touch(box, other)));
}

function touch(a: CentredBox, b: CentredBox): boolean {
  return Math.abs(a.x - b.x) < a.halfX + b.halfX && Math.abs(a.y - b.y) < a.halfY + b.halfY;
}
