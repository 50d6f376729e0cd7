import type { ClientsSummary } from '../../../model/protocol/ClientsSummary.ts';
import { siteOfInstance } from '../../../model/protocol/network/instanceSites.ts';
import { nodeAt } from '../connections/endpoints.ts';
import type { World } from '../kernel/World.ts';
import { hasOwnConsole } from '../network/Network.ts';
import { instanceCount, isInstancePaused, mapInstances } from './instances.ts';

/** Describes the instances' sites, and each instance unless it is the only one and runs. Has no side effects. */
export function summarizeInstances(
  world: World,
  okPerSecond: readonly number[],
): Pick<ClientsSummary, 'instances' | 'sites'> {
  const placement = summarizeSites(world);
  if (instanceCount(world) === 1 && !isInstancePaused(world, 0)) return placement;
  const instances = mapInstances(world, (instance) => {
    const pause = world.clients.pauses?.get(instance);
    return {
      clients: world.clients.load.setup.clients,
      pausedSinceUs: pause === undefined || pause.isPoweredOff ? null : pause.sinceUs,
      ...(pause?.isPoweredOff && { poweredOffSinceUs: pause.sinceUs }),
      okPerSecond: okPerSecond[instance] ?? 0,
      nodes: listTargets(world),
    };
  });
  return { instances, ...placement };
}

function summarizeSites(world: World): Pick<ClientsSummary, 'sites'> {
  if (!hasOwnConsole(world.net)) return {};
  const all = Array.from({ length: instanceCount(world) }, (_, instance) => instance);
  return {
    sites: all.map((instance) => siteOfInstance(world.net.options.sites, instance) + 1),
  };
}

/** Under Sentinel, a connection can stay with an earlier master than the one that was found last. */
function listTargets(world: World): readonly number[] {
  const { cache, searches, load } = world.clients;
  if (load.setup.clients === 0) return [];
  const owners = cache.isStandalone ? null : new Set(cache.slots);
  const endpoints = cache.groups.flatMap(({ master, replicas }, at) => {
    if (owners?.has(at) === false) return [];
    const readers = load.setup.readFromReplicas ? (load.traffic?.readers[at] ?? replicas) : [];
    return [master, ...readers, ...(searches[at]?.ofClient ?? [])];
  });
  return [...new Set(endpoints.map((endpoint) => nodeAt(world, endpoint)))].filter(
    (node) => node >= 0,
  );
}
