/**
 * Starts and aborts a manual failover. Source: redis 7.0.15, cluster.c, resetManualFailover. Rule
 * MF4 in cluster/SPEC.md.
 */
import type { World } from '../kernel/World.ts';
import { emit } from '../kernel/trace.ts';
import { serverMs } from '../server/clock.ts';
import { unpauseClients } from '../server/pause.ts';
import type { ServerState } from '../server/ServerState.ts';
import { NONE } from './BusTable.ts';
import { clusterOf, NO_MANUAL_FAILOVER } from './ClusterState.ts';

/** Source: CLUSTER_MF_TIMEOUT. */
export const TIMEOUT_MS = 5_000;

/**
 * Aborts a manual failover on the replica or on the master. A master that paused its clients
 * resumes serving them. Source: cluster.c, resetManualFailover.
 */
export function resetManualFailover(world: World, server: ServerState): void {
  const cluster = clusterOf(server);
  if (cluster.manual.replica !== NONE) {
    unpauseClients(world, server, 'failover');
    emit(world, server.process, 'failover.released', {});
  }
  cluster.manual = { ...NO_MANUAL_FAILOVER };
}

/** Starts a manual failover on a replica. */
export function beginManualFailover(world: World, server: ServerState): void {
  resetManualFailover(world, server);
  clusterOf(server).manual.endMs = serverMs(world, server) + TIMEOUT_MS;
}
