/**
 * Positions the lines that show a network partition in a large cluster. A line is drawn in the gap
 * between sites, or wherever a straight line separates the partition's two groups of nodes.
 * Interleaved groups get no line, because an outline would also enclose unrelated nodes.
 */
import type { LinkFault } from '../../../model/protocol/WorldInput.ts';
import { findPlace } from './findPlace.ts';
import { fenceAround, gapWidth, lineBetween, type PartitionLine } from './partitionLines.ts';
import type { LargeView } from './camera.ts';
import type { LargeCluster } from './groupLargeCluster.ts';

type Ends = Pick<LinkFault, 'from' | 'to'>;

/**
 * Minimum node spacing, in px, for drawing an outline around a single node. In a denser layout the
 * outline would cover the neighbours.
 */
const FENCE_PITCH_MIN = 24;
const HANDLE_SHARE = 0.5;

export function layoutLargePartitionLines(
  cluster: LargeCluster,
  view: LargeView,
  fault: Ends,
): readonly PartitionLine[] {
  const placesOf = (group: readonly number[]) =>
    group.flatMap((node) => findPlace(view.places, node) ?? []);
  const [from, to] = [placesOf(fault.from), placesOf(fault.to)];
  const [lone] = [from, to].find(({ length }) => length === 1) ?? [];
  if (lone !== undefined) {
    if (view.pitch < FENCE_PITCH_MIN || !view.inView.includes(lone)) return [];
    const isPair = from.length === to.length;
    return [(isPair && lineBetween(view, from, to)) || fenceAround(view, lone, from[0] === lone)];
  }
  const isOfSites = [fault.from, fault.to].every((group) => isWholeSites(cluster, group));
  const line = isOfSites ? null : lineBetween(view, from, to);
  return line === null ? betweenSites(cluster, view, fault) : [line];
}

function isWholeSites({ sites, siteOf }: LargeCluster, group: readonly number[]): boolean {
  const touched = new Set(group.map((node) => siteOf[node]));
  const nodes = sites.flatMap((site) => (touched.has(site.index) ? site.nodes : []));
  return nodes.length === group.length;
}

function betweenSites(
  { sites }: LargeCluster,
  view: LargeView,
  { from, to }: Ends,
): readonly PartitionLine[] {
  const near = new Set(from);
  const far = new Set(to);
  const sides = sites.map(({ nodes }) => {
    if (nodes.every((node) => near.has(node))) return -1;
    return nodes.every((node) => far.has(node)) ? 1 : 0;
  });
  if (!sides.includes(-1) || !sides.includes(1)) return [];
  const fenced = sides.filter((side) => side < 0).length <= sides.filter((side) => side > 0).length;
  const inner = fenced ? -1 : 1;
  return view.columns.slice(1).flatMap(({ left: x }, at): PartitionLine[] => {
    const isLeftInner = sides[at] === inner;
    if (isLeftInner === (sides[at + 1] === inner)) return [];
    const points = [0, view.height].map((y) => ({ x, y }));
    const across = { x: isLeftInner ? -inner : inner, y: 0 };
    const nearest = Math.min(...view.places.map((place) => Math.abs(place.x - x)));
    const handle = { x, y: view.height * HANDLE_SHARE };
    return [{ shape: 'line', points, width: gapWidth(view, 2 * nearest), handle, across }];
  });
}
