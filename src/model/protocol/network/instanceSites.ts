/** The rules by which an instance of the clients shares the faults of its site. */
import type { SitesSetup } from '../RunSetup.ts';
import type { NodeGroup } from './Reachability.ts';

/** The 0-based site of an instance, or -1 if the clients are not placed in sites. */
export function siteOfInstance(sites: SitesSetup | undefined, instance: number): number {
  return sites?.ofInstance?.[instance % sites.ofInstance.length] ?? -1;
}

/** The index of the group that holds every node of a site, or -1 if the site is divided or empty. */
export function findGroupOfSite(groups: readonly NodeGroup[], site: NodeGroup): number {
  if (site.length === 0) return -1;
  return groups.findIndex((group) => site.every((node) => group.includes(node)));
}
