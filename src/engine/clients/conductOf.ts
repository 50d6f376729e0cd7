/** The client policy that the workload's clients follow. */
import type { World } from '../kernel/World.ts';
import type { Asking, Conduct } from './Conduct.ts';
import { LIBRARIES } from './conducts.table.ts';
import { OURS } from './ownConducts.table.ts';

export function conductOf({ clients: { load, cache, asksSentinels } }: World): Conduct {
  const { library, fixedAddress } = load.setup;
  if (library === undefined && fixedAddress === true) return OURS.fixed;
  const rows = library === undefined ? OURS : LIBRARIES[library];
  if (asksSentinels) return rows.watched;
  return cache.isStandalone || fixedAddress === true ? rows.plain : rows.cluster;
}

/** The workload's policy for discovering the master through Sentinel. */
export function askingOf({ clients: { load } }: World): Asking {
  const { library } = load.setup;
  return (library === undefined ? OURS : LIBRARIES[library]).watched.asking;
}

/** The connect timeout or, if `isUp`, the reply timeout, in whole µs; 0 means no timeout. */
export function clientTimeoutUs(world: World, isUp: boolean): number {
  const { dialMs, replyMs } = conductOf(world);
  return (world.clients.load.setup.timeoutMs ?? (isUp ? replyMs : dialMs)) * 1000;
}
