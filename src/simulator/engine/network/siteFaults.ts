/** A link fault that covers every node of a site also covers the client instances there. Rule NT27. */
import { INSTANCES_MAX } from '../../../model/protocol/limits.ts';
import { findGroupOfSite, siteOfInstance } from '../../../model/protocol/network/instanceSites.ts';
import type { LinkFault } from '../../../model/protocol/WorldInput.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { segmentOfHost, siteOfHost } from './faults.ts';

/** The nodes of a 0-based site that have not been removed. */
export function processesInSite({ processes, net }: World, site: number): readonly Process[] {
  return processes.filter(({ host, isRemoved }) => !isRemoved && siteOfHost(net, host) === site);
}

/** The instances whose sites are in each group of a fault, including those that can be added later. */
export function instancesBySite(
  world: World,
  { from, to }: Pick<LinkFault, 'from' | 'to'>,
): Pick<LinkFault, 'fromInstances' | 'toInstances'> {
  const machineOf = ({ host }: Process): number => segmentOfHost(world, host);
  const groups = [from, to].map((nodes) =>
    nodes.map((node) => machineOf(world.processes[node] as Process)),
  );
  const groupOf = Array.from({ length: INSTANCES_MAX }, (_, instance) => {
    const site = siteOfInstance(world.net.options.sites, instance);
    return findGroupOfSite(groups, processesInSite(world, site).map(machineOf));
  });
  const [fromInstances = [], toInstances = []] = groups.map((_, group) =>
    [...groupOf.keys()].filter((instance) => groupOf[instance] === group),
  );
  return {
    ...(fromInstances.length > 0 && { fromInstances }),
    ...(toInstances.length > 0 && { toInstances }),
  };
}
