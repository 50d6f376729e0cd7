/**
 * Placement of nodes in sites (data centres). Sites are numbered from 0 in code and from 1 in
 * user-facing text.
 */
import type { ProcessSetup, RunSetup, SitesSetup } from '../../protocol/RunSetup.ts';

export const SITES_MAX = 9;
/** The default one-way latency between sites, which gives a round trip of 10 ms. */
export const DEFAULT_SITE_LATENCY_US = 5_000;

/**
 * Returns the nodes of each site, or an empty list if the run has no sites.
 *
 * @param nodeCount may include nodes added later, which are placed in the first site
 */
export function nodesBySite(
  { network, processes }: Pick<RunSetup, 'network' | 'processes'>,
  nodeCount = processes.length,
): readonly (readonly number[])[] {
  if (network.sites === undefined) return [];
  const { ofHost } = network.sites;
  const sites = Array.from({ length: Math.max(0, ...ofHost) + 1 }, (): number[] => []);
  for (let node = 0; node < nodeCount; node++)
    sites[ofHost[processes[node]?.host ?? -1] ?? 0]?.push(node);
  return sites;
}

/**
 * Places masters and Sentinels round-robin, and each replica one site after the previous node of
 * its shard.
 */
export function spreadOverSites(
  { hosts, processes }: Pick<RunSetup, 'hosts' | 'processes'>,
  count: number,
  latencyUs: number,
): SitesSetup {
  const placed = new Map<ProcessSetup['shard'], number>();
  const sites = new Map<ProcessSetup['host'], number>();
  for (const { shard, host } of processes) {
    const place = placed.get(shard) ?? 0;
    placed.set(shard, place + 1);
    if (!sites.has(host)) sites.set(host, (Math.max(0, shard) + place) % count);
  }
  return { ofHost: hosts.map((_, host) => sites.get(host) ?? 0), latencyUs };
}

/**
 * Returns the setup with its nodes spread over `count` sites, or unchanged if `count` is below two.
 */
export function overSites(setup: RunSetup, count: number, latencyUs: number): RunSetup {
  if (count < 2) return setup;
  const { ofInstance } = setup.network.sites ?? {};
  const sites = { ...spreadOverSites(setup, count, latencyUs), ...(ofInstance && { ofInstance }) };
  return { ...setup, network: { ...setup.network, sites } };
}
