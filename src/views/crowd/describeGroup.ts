/**
 * Describes a group of nodes briefly: whole sites by name, a few nodes by name, and the rest by
 * count.
 */
import type { LargeCluster } from '../../charts/crowd/groupCrowd.ts';
import type { T } from '../../i18n/useT.ts';
import { siteName } from './siteName.ts';

const NAMES_MAX = 3;

/** Returns a description such as `Site 3`, `Site 3, IQ`, `166 nodes of Site 3` or `667 nodes`. */
export function describeGroup(t: T, crowd: LargeCluster, nodes: Iterable<number>): string {
  const all = new Set(nodes);
  const whole = crowd.sites.filter(
    (site) => crowd.by !== 'none' && site.nodes.every((node) => all.has(node)),
  );
  const rest = [...all].filter((node) => !whole.some(({ index }) => crowd.siteOf[node] === index));
  const parts = whole.map((site) => siteName(t, crowd, site));
  return [...parts, ...(rest.length === 0 ? [] : [describeNodes(t, crowd, rest)])].join(', ');
}

/**
 * Describes nodes without replacing them with a site name, so that the description of several nodes
 * is always grammatically plural.
 */
export function describeNodes(t: T, crowd: LargeCluster, nodes: readonly number[]): string {
  const count = nodes.length;
  if (count <= NAMES_MAX) return nodes.map((node) => crowd.cards[node]?.name ?? '–').join(', ');
  const site = crowd.sites[crowd.siteOf[nodes[0] ?? -1] ?? -1];
  const isOfOne = crowd.by !== 'none' && nodes.every((node) => crowd.siteOf[node] === site?.index);
  return isOfOne && site !== undefined
    ? t('many.nodesOf', { count, site: siteName(t, crowd, site) })
    : t('proof.nodes', { count });
}
