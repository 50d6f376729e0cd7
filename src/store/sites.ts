/** The sites of the open run, what can be done to each as a whole, and the sites of a run that is being set up. */
import type { CountedSetup } from '../protocol/CountedSetup.ts';
import { expandSetup } from '../formats/setup/expandSetup.ts';
import type { RunSetup, SitesSetup } from '../protocol/RunSetup.ts';
import { nodesBySite, spreadOverSites } from '../formats/setup/sites.ts';
import type { NodeIndex } from '../protocol/WorldInput.ts';
import { runStore } from './run.ts';

export const SITE_ACTIONS = ['powerCut', 'powerOn', 'isolate'] as const;

export interface Site {
  /** From 1. */
  readonly number: number;
  readonly nodes: readonly NodeIndex[];
}

/** Those in which a node stands. */
export function sitesOfRun(): readonly Site[] {
  const { setup, summary } = runStore.getState();
  const sites = setup === null ? [] : nodesBySite(setup, summary?.nodes.length);
  return sites.flatMap((nodes, site) => (nodes.length === 0 ? [] : [{ number: site + 1, nodes }]));
}

export function siteCount(sites: SitesSetup | null): number {
  return Math.max(0, ...(sites?.ofHost ?? [])) + 1;
}

/** @param former where hosts stood: they stay there while there are as many of them, and as many sites */
export function inSites(
  wanted: CountedSetup | RunSetup,
  count: number,
  latencyUs: number,
  former: SitesSetup | null,
): CountedSetup | RunSetup {
  if (count < 2) return wanted;
  const setup = 'topology' in wanted ? expandSetup(wanted) : wanted;
  const isKept = former?.ofHost.length === setup.hosts.length && siteCount(former) === count;
  const sites = isKept ? { ...former, latencyUs } : spreadOverSites(setup, count, latencyUs);
  return { ...wanted, network: { ...wanted.network, sites } };
}
