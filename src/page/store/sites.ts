/**
 * The sites of the open run, the actions that apply to a whole site, and the assignment of sites
 * for a new run.
 */
import type { CountedSetup } from '../../model/protocol/CountedSetup.ts';
import { expandSetup } from '../../model/formats/setup/expandSetup.ts';
import type { RunSetup, SitesSetup } from '../../model/protocol/RunSetup.ts';
import { nodesBySite, spreadOverSites } from '../../model/formats/setup/sites.ts';
import type { NodeIndex } from '../../model/protocol/WorldInput.ts';
import { INSTANCES_MAX } from '../../model/protocol/limits.ts';
import { isRemoved } from '../../model/protocol/deployment.ts';
import type { RunSession } from './session/session.ts';

export const SITE_ACTIONS = ['powerCut', 'powerOn', 'isolate'] as const;

export interface Site {
  /** One-based site number. */
  readonly number: number;
  readonly nodes: readonly NodeIndex[];
}

/** Returns the sites that contain at least one node. */
export function sitesOfRun(session: RunSession): readonly Site[] {
  const { setup, summary } = session.state;
  const sites = setup === null ? [] : nodesBySite(setup, summary?.nodes.length);
  return sites
    .map((nodes) => nodes.filter((node) => !isRemoved(summary?.nodes[node])))
    .flatMap((nodes, site) => (nodes.length === 0 ? [] : [{ number: site + 1, nodes }]));
}

export function siteCount(sites: SitesSetup | null): number {
  return Math.max(0, ...(sites?.ofHost ?? [])) + 1;
}

/**
 * Puts one instance of the clients in each site, and divides the clients among the instances. A setup
 * whose clients are already in sites stays as it is.
 */
export function withClientsInSites<Setup extends CountedSetup | RunSetup>(setup: Setup): Setup {
  const { network, workload } = setup;
  const ofInstance = [...new Set(network.sites?.ofHost)].toSorted((a, b) => a - b);
  if (network.sites === undefined || network.sites.ofInstance) return setup;
  if (ofInstance.length < 2 || ofInstance.length > INSTANCES_MAX) return setup;
  const placed = { ...setup, network: { ...network, sites: { ...network.sites, ofInstance } } };
  // Further instances would change what an application tests, and only the first replays commands.
  if (workload.application !== undefined || workload.replay !== null) return placed;
  const clients = Math.ceil((workload.clients * (workload.instances ?? 1)) / ofInstance.length);
  return { ...placed, workload: { ...workload, clients, instances: ofInstance.length } };
}

/**
 * @param previous the previous assignment of hosts to sites, which is kept if the numbers of hosts
 *   and sites are unchanged
 */
export function inSites(
  wanted: CountedSetup | RunSetup,
  count: number,
  latencyUs: number,
  previous: SitesSetup | null,
): CountedSetup | RunSetup {
  if (count < 2) return wanted;
  const setup = 'topology' in wanted ? expandSetup(wanted) : wanted;
  const isKept = previous?.ofHost.length === setup.hosts.length && siteCount(previous) === count;
  const sites = isKept ? { ...previous, latencyUs } : spreadOverSites(setup, count, latencyUs);
  return { ...wanted, network: { ...wanted.network, sites } };
}
