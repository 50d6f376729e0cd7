/**
 * Draws a dot for each node. Dots with the same style share one path, so a thousand dots take about
 * a dozen draw calls.
 */
import { tintOf } from '../../../charts/large/groupLargeCluster.ts';
import { NodeMark } from '../../../charts/large/ClusterStatus.ts';
import { shardMark } from '../../../charts/shardMark.ts';
import type { NodePoint } from '../../../charts/hitTest.ts';
import { beliefAt } from '../../../../model/protocol/Beliefs.ts';
import { Belief, BELIEF_MASK, NodeField, ProcessState } from '../../../../model/protocol/Frame.ts';
import type { ColourName } from '../../../ui/palette.ts';
import { cross } from '../packets/packetStyle.ts';
import { nodeField } from '../../../charts/nodeField.ts';
import type { LargeScene } from './LargeScene.ts';

interface DotStyle {
  readonly shape: 'disc' | 'ring' | 'dashes' | 'cross' | 'square';
  /** The dot's colour. Defaults to the node's hue. */
  readonly colour?: ColourName;
  readonly isPale?: true;
  /**
   * Whether the dot is emphasized, which means that it is drawn bolder than the others and is never
   * dimmed.
   */
  readonly isEmphasized?: true;
}

/** Dot styles in drawing order, with the most important on top. */
const DOT_STYLES = {
  serves: { shape: 'disc' },
  pale: { shape: 'disc', isPale: true },
  copy: { shape: 'ring' },
  replaced: { shape: 'dashes' },
  idle: { shape: 'ring', colour: 'ink-3' },
  unknown: { shape: 'ring', colour: 'line-2' },
  sentinel: { shape: 'square', colour: 'ink-2' },
  out: { shape: 'cross', colour: 'ink' },
  pfail: { shape: 'dashes', colour: 'suspect-mark' },
  fail: { shape: 'cross', colour: 'ink' },
  candidate: { shape: 'ring', colour: 'vote', isEmphasized: true },
  stuck: { shape: 'cross', colour: 'failed', isEmphasized: true },
} as const satisfies Readonly<Record<string, DotStyle>>;

type LookName = keyof typeof DOT_STYLES;

const BY_MARK: Readonly<Record<number, LookName>> = {
  [NodeMark.serves]: 'serves',
  [NodeMark.refuses]: 'pale',
  [NodeMark.copy]: 'copy',
  [NodeMark.candidate]: 'candidate',
  [NodeMark.waits]: 'pale',
  [NodeMark.stuck]: 'stuck',
  [NodeMark.replaced]: 'replaced',
  [NodeMark.out]: 'out',
  [NodeMark.idle]: 'idle',
  [NodeMark.sentinel]: 'sentinel',
};

const BY_BELIEF: Readonly<Record<number, LookName>> = {
  [Belief.pfail]: 'pfail',
  [Belief.fail]: 'fail',
  [Belief.unknown]: 'unknown',
  [Belief.handshake]: 'unknown',
  [Belief.noaddr]: 'unknown',
};

export const PALE = 0.34;
/** The opacity of nodes that reject commands or are cut off by a partition (`LargeScene.lost`). */
const DIMMED = 0.26;

interface Batch {
  readonly look: DotStyle;
  readonly hue: number;
  readonly isFaint: boolean;
  readonly places: NodePoint[];
}

const NAMES = Object.keys(DOT_STYLES);

/** Returns a number that changes whenever a node's dot would look different. */
export function styleKey(scene: LargeScene, node: number): number {
  const dimmed = Number(scene.lost.has(node));
  return (
    stylesOf(scene, node).reduce((sum, name) => sum * 32 + NAMES.indexOf(name) * 2 + 2, 0) + dimmed
  );
}

export function isEmphasized(scene: LargeScene, node: number): boolean {
  return stylesOf(scene, node).some((name) => (DOT_STYLES[name] as DotStyle).isEmphasized);
}

/** Returns the style of a dot's top layer. */
export function topStyleOf(scene: LargeScene, node: number): DotStyle {
  return DOT_STYLES[stylesOf(scene, node).at(-1) ?? 'copy'];
}

export function drawDots(scene: LargeScene, places = scene.layout.inView): void {
  const batches = new Map<number, Batch>();
  for (const place of places) {
    const hue = shardMark(tintOf(scene.cluster, place.index)).hue;
    const isFaint = scene.lost.has(place.index);
    for (const name of stylesOf(scene, place.index)) {
      const key = (NAMES.indexOf(name) * 8 + hue) * 2 + Number(isFaint);
      if (batches.get(key)?.places.push(place) === undefined)
        batches.set(key, { look: DOT_STYLES[name], hue, isFaint, places: [place] });
    }
  }
  for (const [, batch] of [...batches].toSorted(([a], [b]) => a - b)) drawBatch(scene, batch);
  scene.context.globalAlpha = 1;
}

function stylesOf(scene: LargeScene, node: number): readonly LookName[] {
  if (scene.seenBy >= 0 && scene.seenBy !== node) {
    const hasSlots = (scene.slotsSeen?.[node] ?? nodeField(scene.frame, node, NodeField.slots)) > 0;
    return [BY_BELIEF[beliefOf(scene, node)] ?? (hasSlots ? 'serves' : 'copy')];
  }
  const mark = scene.status.marks[node] ?? NodeMark.copy;
  // When the cluster is shown from one node's point of view, replaced masters and partitions get no
  // special style.
  if (scene.seenBy >= 0)
    return [nodeField(scene.frame, node, NodeField.slots) > 0 ? 'serves' : 'copy'];
  const isGone =
    mark === NodeMark.waits && nodeField(scene.frame, node, NodeField.state) !== ProcessState.up;
  return isGone ? ['pale', 'out'] : [BY_MARK[mark] ?? 'copy'];
}

function beliefOf({ seenBy, cluster, frame }: LargeScene, subject: number): number {
  if (frame.beliefs.length === 0) return Belief.fine;
  return beliefAt(frame.beliefs, cluster.cards.length, seenBy, subject) & BELIEF_MASK;
}

function drawBatch(scene: LargeScene, { look, hue, isFaint, places }: Batch): void {
  const { context: c, palette } = scene;
  const { isEmphasized: isLarge = false } = look;
  // A cross would cover the name, so `drawNames` puts it on the edge of a dashed ring.
  const shape = scene.layout.hasNames && look.shape === 'cross' ? 'dashes' : look.shape;
  const radius = scene.layout.radius;
  // Only the cross symbols are enlarged for emphasis. Election candidates get a thicker ring
  // instead, because all replicas in a site may start elections at once and larger rings would
  // overlap.
  const isOutsized = isLarge && shape === 'cross';
  const width = Math.max(isOutsized ? 2 : 1, Math.min(8, radius) * (isLarge ? 0.45 : 0.22));
  const r = shape === 'disc' ? radius : isOutsized ? Math.max(3, radius) : radius - width / 2;
  c.beginPath();
  for (const { x, y } of places) {
    if (shape === 'cross') cross(c, x, y, r * (isLarge ? 0.9 : 0.7));
    else if (shape === 'square') c.rect(x - r * 0.85, y - r * 0.85, r * 1.7, r * 1.7);
    else {
      c.moveTo(x + r, y);
      c.arc(x, y, r, 0, Math.PI * 2);
    }
  }
  const colour = look.colour === undefined ? palette.shard[hue] : palette.colour[look.colour];
  c.fillStyle = c.strokeStyle = colour ?? palette.colour.ink;
  c.globalAlpha = isFaint && !isLarge ? DIMMED : look.isPale ? PALE : 1;
  c.lineWidth = width;
  c.setLineDash(
    shape === 'dashes' ? [Math.min(5, (Math.PI * r) / 5), Math.min(4, (Math.PI * r) / 7.5)] : [],
  );
  if (shape === 'disc') c.fill();
  else c.stroke();
  c.setLineDash([]);
}
