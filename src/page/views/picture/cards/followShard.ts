/**
 * Decides which shards a large cluster shows in detail: the selected ones, or else the one that last
 * needed attention. Among a few masters, it decides which one has the Sentinels' monitoring lines.
 */
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { FOLLOWED_SHARDS_MAX } from '../../../../model/protocol/ViewSubscription.ts';
import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import { isRemoved, isSentinel } from '../../../../model/protocol/deployment.ts';
import type { NodeSummary, RunSummary } from '../../../../model/protocol/Summary.ts';
import type { NodeIndex } from '../../../../model/protocol/WorldInput.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { selectionStore } from '../../../store/selection.ts';
import type { RunSession } from '../../../store/session/session.ts';

/** The reasons to look at a shard, most urgent first. Each has a stable key and names a node. */
function reasonsIn(summary: RunSummary | null): ReadonlyMap<string, NodeIndex> {
  const { unsafeGroups = [], nodeFaults = [], marks } = summary ?? {};
  const { serial, node: typedOn } = marks?.followed ?? {};
  const slowed = nodeFaults.filter(({ type }) => type === 'replica.slow');
  return new Map([
    ...failoversOf(summary)
      .toReversed()
      .map(({ id, master }) => [`failover ${id}`, master] as const),
    ...unsafeGroups.map(({ node }) => [`unsafe ${node}`, node] as const),
    ...slowed.map(({ node }) => [`slowed ${node}`, node] as const),
    ...(typedOn === undefined ? [] : [[`typed ${serial}`, typedOn] as const]),
  ]);
}

/**
 * A node of the shard that has just got into trouble or received a typed write. The picture does not
 * leave a shard in the middle of its failover for another failover, as when a whole site fails.
 */
export function newlyTroubled(before: RunSummary | null, now: RunSummary): NodeIndex | undefined {
  const known = reasonsIn(before);
  const isBusy = failoversOf(before).some(
    ({ shard, outcome }) => shard === before?.marks?.shard && outcome === 'running',
  );
  return [...reasonsIn(now)].find(
    ([key]) => !known.has(key) && (isBusy !== true || key.startsWith('typed')),
  )?.[1];
}

/** One node of each of the first few shards in a selection. */
function selectedShards(nodes: readonly NodeSummary[], group: readonly NodeIndex[]): NodeIndex[] {
  const byShard = new Map<number, NodeIndex>();
  for (const index of group) {
    const node = nodes[index];
    if (isServer(node) && !byShard.has(node.dataShard)) byShard.set(node.dataShard, index);
    if (byShard.size === FOLLOWED_SHARDS_MAX) break;
  }
  return [...byShard.values()];
}

/** Keeps the simulation reporting the writes of the right shards. @returns a function that stops */
export function followShard(session: RunSession): () => void {
  let unsubscribe: (() => void) | undefined;
  let requested = '';
  let followed = 0;
  const update = (troubled: NodeIndex | undefined, clicked: NodeIndex | null): void => {
    const nodes = session.state.summary?.nodes ?? [];
    const isLarge = isLargeCluster(nodes.length);
    const candidates = [troubled ?? -1, isLarge ? -1 : (clicked ?? -1), followed];
    followed = candidates.find((node) => isServer(nodes[node])) ?? nodes.find(isServer)?.index ?? 0;
    const selected = isLarge ? selectedShards(nodes, selectionStore.get(session).group) : [];
    const [writesOf = followed, ...alsoWritesOf] = selected;
    const request = [writesOf, ...alsoWritesOf].join();
    if (request === requested) return;
    requested = request;
    const previous = unsubscribe;
    unsubscribe = subscribeToSections(session.workspace, { writesOf, alsoWritesOf });
    previous?.();
  };
  const { summary } = session.state;
  update(summary ? newlyTroubled(null, summary) : undefined, selectionStore.get(session).node);
  const stops = [
    selectionStore.subscribe(session, ({ node, group }, before) => {
      if (group !== before.group) update(undefined, node === before.node ? null : node);
    }),
    session.subscribe(({ summary: now }, { summary: before }) => {
      if (now !== before && now !== null) update(newlyTroubled(before, now), null);
    }),
  ];
  return () => {
    for (const stop of stops) stop();
    unsubscribe?.();
  };
}

function isServer(node: NodeSummary | undefined): node is NodeSummary {
  return node !== undefined && !isSentinel(node) && !isRemoved(node);
}
