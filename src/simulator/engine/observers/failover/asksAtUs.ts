import { clusterOf } from '../../cluster/ClusterState.ts';
import { PERIOD_MS } from '../../cluster/cron.ts';
import type { World } from '../../kernel/World.ts';
import { isPeriod } from '../../server/eventLoop/loop.ts';
import { machineProfile } from '../../server/MachineProfile.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { virtualUs } from '../../topology/identity.ts';

/** The event loop wakes for a timer up to a millisecond late, and so half of that on average. */
const MEAN_LATENESS_US = 500;

/**
 * Estimates when a replica that has scheduled an election will ask for votes. It does so in the first
 * tick of clusterCron after its delay, so a replica whose delay ends later may still ask first.
 */
export function asksAtUs(world: World, server: ServerState): number {
  const dueUs = virtualUs(world, server.process, clusterOf(server).election.authTimeMs);
  const { cronAtUs, cronLoops, tickMs, cronRanUs, cronBeforeUs } = server;
  const leastUs = tickMs * 1_000 + machineProfile(server.machine).cronUs;
  // The last period shows how late this server's timer fires, unless the server was held up in it.
  const lastUs = cronRanUs - cronBeforeUs;
  const tickUs =
    Math.abs(lastUs - leastUs) < 4 * MEAN_LATENESS_US ? lastUs : leastUs + MEAN_LATENESS_US;
  const nextUs = Math.max(world.nowUs, cronAtUs + tickUs - leastUs);
  let ticks = Math.max(0, Math.ceil((dueUs - nextUs) / tickUs));
  while (!isPeriod({ cronLoops: cronLoops + ticks, tickMs }, PERIOD_MS)) ticks++;
  return nextUs + ticks * tickUs;
}
