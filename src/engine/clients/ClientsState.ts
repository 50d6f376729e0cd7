/**
 * The state of all simulated clients: the workload, the writers of recorded experiments, and the
 * consoles. They share one process on a separate host, which runs immediately and has no CPU cost.
 *
 * This is plain data. Each user of connections (`ConnUse`) has its own slice, and `connections.ts`
 * serves all of them.
 */
import { nextBelow } from '../../base/random.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import type { World } from '../kernel/World.ts';
import type { ConnectionTable } from '../connections/ConnectionTable.ts';
import { nodeAt } from '../connections/endpoints.ts';

export interface ClientsState extends ConnectionTable {
  /** Random stream for routing and slot map refreshes. Workloads have their own streams. */
  readonly stream: number;
  /** Number of the next write, which is embedded in the written value. */
  nextWrite: number;
  /** Shard (by initial layout) of each slot, for displays. */
  readonly slotShard: Uint16Array;
}

declare module '../kernel/World.ts' {
  interface World {
    clients: ClientsState;
  }
}

/**
 * Picks a random endpoint other than `avoid`, if there is one. The list may include a Sentinel that
 * was used from a console; it has no data, so the next endpoint is chosen instead.
 */
export function anyEndpoint(world: World, avoid: number): number {
  const { endpoints, stream } = world.clients;
  const count = endpoints.length;
  if (count <= 1) return 0;
  const drawn = nextBelow(world.random, stream, avoid >= 0 ? count - 1 : count);
  let at = avoid >= 0 && drawn >= avoid ? drawn + 1 : drawn;
  while (isSentinel(world.processes[nodeAt(world, at)])) at = (at + 1) % count;
  return at;
}
