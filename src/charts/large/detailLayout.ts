/**
 * Lays out the detail view of a large cluster. It shows the nodes of the selected
 * node's current shard in a row, as full symbols rather than dots.
 */
import type { NodePosition, StageLayout } from '../stage/stageLayout.ts';
import type { LargeCluster } from './groupLargeCluster.ts';
import type { ShardStatus, ClusterStatus } from './ClusterStatus.ts';

export interface DetailLayout extends StageLayout {
  /** The x coordinate of the partition line that splits the shard, or null if there is none. */
  readonly partitionX: number | null;
}

const RADIUS_MAX = 24;
/** Height of the line of text below a node's circle, including its top margin. */
const WORDS_PX = 28;
const STRIDE_MIN_PX = 68;
const STRIDE_MAX_PX = 170;

/**
 * Returns the shard in which a node is currently the master or a replica. If there is no such
 * shard, returns the node's original shard, or null.
 */
export function shardOfNode(
  cluster: LargeCluster,
  { shards }: ClusterStatus,
  node: number,
): ShardStatus | null {
  const began = cluster.cards[node]?.shard ?? -1;
  return (
    shards.find(({ master, replicas }) => master === node || replicas.includes(node)) ??
    shards.find(({ master }) => cluster.cards[master]?.shard === began) ??
    null
  );
}

/**
 * Returns the members of a node's shard: the master, its replicas, and any other node that started
 * in the shard and has not joined another shard.
 */
export function membersOf(
  cluster: LargeCluster,
  status: ClusterStatus,
  node: number,
): readonly number[] {
  const shard = shardOfNode(cluster, status, node);
  if (shard === null) return [node];
  const began = cluster.shards[cluster.cards[shard.master]?.shard ?? -1]?.nodes ?? [];
  const others = began.filter((one) => shardOfNode(cluster, status, one) === shard);
  return [...new Set([shard.master, ...shard.replicas, ...others])];
}

export interface DetailNodes {
  /**
   * The shard's nodes, master first. As many as fit are shown, always including the selected node.
   */
  readonly members: readonly number[];
  readonly selected: number;
  readonly cutOff: readonly number[];
}

export function layoutDetail(cast: DetailNodes, width: number, height: number): DetailLayout {
  const { members, selected, cutOff } = cast;
  const room = Math.max(2, Math.floor(width / STRIDE_MIN_PX));
  const others = new Set(members.filter((node) => node !== selected).slice(0, room - 1));
  const sideOf = (node: number): number => (cutOff.includes(node) ? 1 : 0);
  const shown = members
    .filter((node) => node === selected || others.has(node))
    .toSorted((a, b) => sideOf(a) - sideOf(b));
  const stride = Math.min(STRIDE_MAX_PX, width / shown.length);
  const radius = Math.max(8, Math.min(RADIUS_MAX, (height - WORDS_PX) / 3.2));
  const xAt = (at: number): number => width / 2 + (at - (shown.length - 1) / 2) * stride;
  const y = (height - WORDS_PX) / 2 + 6;
  const places = shown.map((index, at) => ({ index, shard: 0, x: xAt(at), y, radius }));
  const byNode: NodePosition[] = [];
  for (const place of places) byNode[place.index] = place;
  const beyond = shown.findIndex((node) => sideOf(node) === 1);
  return {
    width,
    height,
    places,
    byNode,
    partitionX: beyond > 0 ? xAt(beyond - 0.5) : null,
    clients: { x: 0, y: 0 },
    detail: 'full',
    arrangement: 'grid',
    labelPx: 11,
    wordScale: 1.3,
  };
}
