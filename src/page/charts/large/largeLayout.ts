/**
 * Lays out the topology of a large cluster. Sites are side by side, each with its initial masters
 * above its replicas. If there are no sites, each shard's nodes stay together in rows.
 */
import { isSentinel } from '../../../model/protocol/deployment.ts';
import { presentNodes, presentShards } from '../presentNodes.ts';
import type { NodePoint, Point } from '../hitTest.ts';
import type { LargeCluster } from './groupLargeCluster.ts';

export interface ColumnEdges {
  readonly left: number;
  readonly right: number;
}

export interface LargeLayout {
  readonly width: number;
  readonly height: number;
  /** Distance between adjacent nodes, in px. */
  readonly pitch: number;
  /** The position of each node that has not been removed, sorted by node index. */
  readonly places: readonly NodePoint[];
  /** The horizontal extent of each site. Together, the sites fill the full width. */
  readonly columns: readonly ColumnEdges[];
}

const PITCH_MAX = 64;
const PITCH_MIN = 2;
/**
 * The gap between shards and between groups of nodes in a site, as a fraction of the node spacing.
 */
const GAP = 0.6;
const EDGE_PX = 8;
/** The gap between sites, which leaves space for a partition line. */
const GUTTER_PX = 28;

type Spots = Map<number, Point>;

export function layoutLargeCluster(
  cluster: LargeCluster,
  width: number,
  height: number,
): LargeLayout {
  const whole = { width, height, columns: [{ left: 0, right: width }] };
  const { spots, ...rest } =
    cluster.by === 'none'
      ? layoutRows(cluster, width, height)
      : layoutSites(cluster, width, height);
  const places = presentNodes(cluster.cards).map(({ index }) => ({
    index,
    x: 0,
    y: 0,
    ...spots.get(index),
  }));
  return { ...whole, ...rest, places };
}

function sentinelsOf({ cards }: LargeCluster): readonly number[] {
  return presentNodes(cards)
    .filter(isSentinel)
    .map(({ index }) => index);
}

function largestPitch(fits: (pitch: number) => boolean): number {
  let pitch = PITCH_MAX;
  while (pitch > PITCH_MIN && !fits(pitch)) pitch -= pitch > 16 ? 1 : 0.5;
  return pitch;
}

/**
 * Lays out shards like wrapped text. A shard that is longer than a row continues on the next row.
 */
function layoutRows(cluster: LargeCluster, width: number, height: number) {
  const words = [
    ...presentShards(cluster.shards, cluster.cards).map(({ nodes }) => nodes),
    sentinelsOf(cluster),
  ];
  const gap = words.some(({ length }) => length > 1) ? GAP : 0;
  const flow = (pitch: number) => {
    const room = (width - EDGE_PX * 2) / pitch;
    const cells: Spots = new Map();
    let x = 0;
    let y = 0;
    let widest = 0;
    for (const word of words) {
      for (const [at, node] of word.entries()) {
        if (x > 0 && x + (at === 0 ? word.length : 1) > room) [x, y] = [0, y + 1];
        cells.set(node, { x: x++, y });
        widest = Math.max(widest, x);
      }
      x += gap;
    }
    return { cells, wide: widest * pitch, high: (y + 1) * pitch };
  };
  const pitch = largestPitch((one) => flow(one).high <= height - EDGE_PX * 2);
  const { cells, wide, high } = flow(pitch);
  const left = (width - wide + pitch) / 2;
  const top = (height - high + pitch) / 2;
  const spots: Spots = new Map();
  for (const [node, { x, y }] of cells)
    spots.set(node, { x: left + x * pitch, y: top + y * pitch });
  return { spots, pitch };
}

type Blocks = readonly (readonly number[])[];

/**
 * Splits a site's nodes into the blocks in which they are drawn: initial masters, then replicas
 * (sorted by the site of their initial master), then Sentinels.
 */
function blocksOf({ cards, shards, homeSiteOf }: LargeCluster, nodes: readonly number[]): Blocks {
  const shardOf = (node: number): number => cards[node]?.originalShard ?? -1;
  const blockOf = (node: number): number =>
    shardOf(node) < 0 ? 2 : shards[shardOf(node)]?.nodes[0] === node ? 0 : 1;
  const sorted = nodes.toSorted(
    (a, b) => (homeSiteOf[a] ?? 0) - (homeSiteOf[b] ?? 0) || shardOf(a) - shardOf(b) || a - b,
  );
  return [0, 1, 2]
    .map((block) => sorted.filter((node) => blockOf(node) === block))
    .filter(({ length }) => length > 0);
}

function rowsOf(blocks: Blocks, across: number): number {
  return blocks.reduce((rows, { length }) => rows + Math.ceil(length / across) + GAP, -GAP);
}

function layoutSites(cluster: LargeCluster, width: number, height: number) {
  const sites = cluster.sites.map(({ nodes }) => blocksOf(cluster, nodes));
  // Give each site a minimum width, so that even a site with few nodes has space for its name.
  const weights = cluster.sites.map(({ nodes }) =>
    Math.max(nodes.length, cluster.cards.length / sites.length / 2),
  );
  const sum = (count: number): number => weights.slice(0, count).reduce((a, b) => a + b, 0);
  const edgeAt = (site: number): number => (width * sum(site)) / sum(sites.length);
  const columns = sites.map((_, site) => ({ left: edgeAt(site), right: edgeAt(site + 1) }));
  const gutter = Math.min(GUTTER_PX, width / sites.length / 7);
  const acrossOf = (site: number, pitch: number): number =>
    Math.max(1, Math.floor((edgeAt(site + 1) - edgeAt(site) - gutter) / pitch));
  const pitch = largestPitch((one) =>
    sites.every((blocks, site) => rowsOf(blocks, acrossOf(site, one)) * one <= height - EDGE_PX),
  );
  const spots: Spots = new Map();
  for (const [site, blocks] of sites.entries()) {
    const across = acrossOf(site, pitch);
    const left = (edgeAt(site) + edgeAt(site + 1) - (across - 1) * pitch) / 2;
    let top = (EDGE_PX + pitch) / 2;
    for (const block of blocks) {
      for (const [at, node] of block.entries())
        spots.set(node, {
          x: left + (at % across) * pitch,
          y: top + Math.floor(at / across) * pitch,
        });
      top += (Math.ceil(block.length / across) + GAP) * pitch;
    }
  }
  return { spots, pitch, columns };
}
