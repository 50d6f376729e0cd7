/** Data centres: which nodes stand where. Sites are numbered from 0 here, and from 1 where people read of them. */
import type { ProcessSetup, RunSetup, SitesSetup } from '../../protocol/RunSetup.ts';

export const SITES_MAX = 9;
/** 10 ms there and back. */
export const USUAL_SITE_LATENCY_US = 5_000;

/**
 * The nodes of each site; none = the run has no sites.
 *
 * @param nodeCount nodes that joined later stand in the first site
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

/** Masters go round the sites, each replica stands one site further than the node before it, Sentinels go round, too. */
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

/** The setup with its nodes spread over so many sites; with fewer than two it stays as it is. */
export function overSites(setup: RunSetup, count: number, latencyUs: number): RunSetup {
  if (count < 2) return setup;
  const sites = spreadOverSites(setup, count, latencyUs);
  return { ...setup, network: { ...setup.network, sites } };
}
