/** One list of a cluster's nodes, and the choice of the list that a twin is built from. */
import { NODES_MAX } from '../../../../model/protocol/limits.ts';
import type { KindName, TextReading } from '../TextReading.ts';
import { addressText, type ReportedAddress } from '../topology/ReportedAddress.ts';
import { isOverruledBy } from './minorityView.ts';
import type { NodeLine } from './NodeLine.ts';

export interface NodeList {
  readonly source: string;
  readonly kind: KindName;
  readonly queried: ReportedAddress;
  readonly nodes: readonly NodeLine[];
  /** The line of the node that wrote the list. CLUSTER SLOTS and CLUSTER SHARDS do not show it. */
  readonly own: NodeLine | undefined;
  /** Whether the list is only some lines of CLUSTER NODES, so that a missing line means nothing. */
  readonly isExcerpt: boolean;
  /** The highest config epoch, or null if the format has no epochs. */
  readonly epoch: number | null;
  /** Set if the texts have another list of the same node, which is not used. */
  readonly replacesOther?: true;
}

/** Adds the lists of a text. Of two lists of one node, only the later one is kept. */
export function withLists(
  before: readonly NodeList[],
  source: string,
  { kind, nodes, lists = nodes ? [nodes] : [] }: TextReading,
  queried: ReportedAddress,
): readonly NodeList[] {
  if (lists.length === 0) return before;
  const added = lists.slice(-NODES_MAX).map((lines) => listOf(lines, { source, kind, queried }));
  // The last list takes precedence, and within one reply that is the first one.
  const latest = latestOfEach(added).toReversed();
  return latestOfEach([...before, ...latest]).slice(-NODES_MAX);
}

function listOf(
  nodes: readonly NodeLine[],
  origin: Pick<NodeList, 'source' | 'kind' | 'queried'>,
): NodeList {
  const { kind } = origin;
  const own = kind === 'clusterSlots' ? undefined : nodes.find(({ flags }) => flags.has('myself'));
  if (kind !== 'clusterNodes') return { ...origin, nodes, own, isExcerpt: false, epoch: null };
  // A node that knows only itself is a master without slots, unless it is the whole cluster.
  const isOwnLine = nodes.length === 1 && (own?.master !== null || own.slots.length > 0);
  const epoch = nodes.reduce((highest, node) => Math.max(highest, node.epoch), 0);
  return { ...origin, nodes, own, isExcerpt: own === undefined || isOwnLine, epoch };
}

/** Files can be given in any order, so a higher epoch decides before the position does. */
function latestOfEach(lists: readonly NodeList[]): readonly NodeList[] {
  const latest = new Map<string | NodeList, NodeList>();
  for (const list of lists) {
    const { kind, own, queried, isExcerpt, epoch, nodes } = list;
    const writer = own?.id ?? (kind === 'clusterSlots' ? addressText(queried) : null);
    const key = writer === null ? list : `${kind} ${isExcerpt} ${writer}`;
    const known = latest.get(key);
    const isOutdated = known && nodes.length > 1 && (known.epoch ?? 0) > (epoch ?? 0);
    latest.delete(key);
    latest.set(key, known ? { ...(isOutdated ? known : list), replacesOther: true } : list);
  }
  return [...latest.values()];
}

/** Returns the lists that have a node in common with `nodes`, the most reliable one first. */
export function rankLists(
  lists: readonly NodeList[],
  nodes: readonly NodeLine[],
): readonly NodeList[] {
  const ids = new Set(nodes.map(({ id }) => id));
  const related = lists.filter((list) => list.nodes.some(({ id }) => ids.has(id))).toReversed();
  const best = related.reduce<NodeList | undefined>(
    (known, list) => (known === undefined || isBetter(list, known) ? list : known),
    undefined,
  );
  return best === undefined ? [] : [best, ...related.filter((list) => list !== best)];
}

function isBetter(list: NodeList, known: NodeList): boolean {
  if (hasSlots(list.nodes) !== hasSlots(known.nodes)) return hasSlots(list.nodes);
  if (isOverruledBy(list.nodes, known.nodes)) return false;
  if (isOverruledBy(known.nodes, list.nodes)) return true;
  if (list.isExcerpt !== known.isExcerpt && list.nodes.length !== known.nodes.length)
    return list.nodes.length > known.nodes.length;
  return isOlder(known, list);
}

/** A node that has been reset knows only its own epoch, however recent its list is. */
export function isOlder({ epoch, isExcerpt, nodes }: NodeList, other: NodeList): boolean {
  return (
    !isExcerpt && nodes.length > 1 && epoch !== null && other.epoch !== null && epoch < other.epoch
  );
}

export function hasSlots(nodes: readonly NodeLine[]): boolean {
  return nodes.some(({ slots }) => slots.length > 0);
}
