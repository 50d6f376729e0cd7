import type { LargeCluster } from '../../../charts/crowd/groupCrowd.ts';
import type { T } from '../../../i18n/useT.ts';
import { nameAt } from '../../../protocol/deployment.ts';
import { siteName } from '../../crowd/siteName.ts';
import type { LinkEnd } from '../StageMenu.tsx';

const MATES_MAX = 12;

/**
 * Returns the targets that the context menu offers for a link fault in a large cluster: the rest of
 * the selected nodes' shard, and each site.
 */
export function linkEnds(t: T, crowd: LargeCluster, group: readonly number[]): readonly LinkEnd[] {
  const own = new Set(group);
  const others = (nodes: readonly number[]) => nodes.filter((node) => !own.has(node));
  const shard = crowd.shards[crowd.cards[group[0] ?? -1]?.shard ?? -1]?.nodes ?? [];
  const mates = group.every((node) => shard.includes(node)) ? others(shard) : [];
  return [
    ...mates
      .slice(0, MATES_MAX)
      .map((node) => ({ name: nameAt(crowd.cards, node), nodes: [node] })),
    ...crowd.sites.map((site) => ({ name: siteName(t, crowd, site), nodes: others(site.nodes) })),
  ].filter(({ nodes }) => nodes.length > 0);
}
