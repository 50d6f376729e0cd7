/** Outside a cluster a server's role ends with its process. Displays still show a dead replica as a replica. */
import type { World } from '../kernel/World.ts';
import type { ServerState } from '../server/ServerState.ts';
import { masterIndex } from './role.ts';

declare module '../kernel/World.ts' {
  interface World {
    /** By process that was a replica when it last ended: its master's process, or -1 if that was unknown. */
    lastMasters?: Map<number, number>;
  }
}

export function noteLastMaster(world: World, server: ServerState): void {
  if (server.cluster === null && server.isReplica)
    (world.lastMasters ??= new Map()).set(server.process, masterIndex(world, server));
  else world.lastMasters?.delete(server.process);
}

/** Undefined: the process runs, is in a cluster, or was no replica. */
export function lastMasterOf(world: World, node: number): number | undefined {
  return world.servers[node] ? undefined : world.lastMasters?.get(node);
}
