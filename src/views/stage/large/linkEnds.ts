import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import type { T } from '../../../i18n/useT.ts';
import { nameAt } from '../../../protocol/deployment.ts';
import { siteName } from '../../large/siteName.ts';
import type { LinkEnd } from '../StageMenu.tsx';

const MATES_MAX = 12;

/**
 * Returns the targets that the context menu offers for a link fault in a large cluster: the rest of
 * the selected nodes' shard, and each site.
 */
export function linkEnds(
  t: T,
  cluster: LargeCluster,
  group: readonly number[],
): readonly LinkEnd[] {
  const own = new Set(group);
  const others = (nodes: readonly number[]) => nodes.filter((node) => !own.has(node));
  const shard = cluster.shards[cluster.cards[group[0] ?? -1]?.shard ?? -1]?.nodes ?? [];
  const mates = group.every((node) => shard.includes(node)) ? others(shard) : [];
  return [
    ...mates
      .slice(0, MATES_MAX)
      .map((node) => ({ name: nameAt(cluster.cards, node), nodes: [node] })),
    ...cluster.sites.map((site) => ({
      name: siteName(t, cluster, site),
      nodes: others(site.nodes),
    })),
  ].filter(({ nodes }) => nodes.length > 0);
}
