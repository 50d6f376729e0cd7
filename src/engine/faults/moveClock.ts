/**
 * Makes a host's wall clock jump. Some times that Redis stores as wall-clock values (`mstime`,
 * `time`) are stored here as virtual µs, so they are shifted to appear older or in the future.
 * Event loop timers, which use the monotonic clock, are not affected.
 *
 * Differs from Redis: the ages of bus links and of INFO rate samples ignore the jump and reflect
 * the actual elapsed time.
 */
import { touchAllPeers } from '../cluster/cron.ts';
import type { Host } from '../kernel/Host.ts';
import type { World } from '../kernel/World.ts';
import type { ServerState } from '../server/ServerState.ts';

/**
 * Shifts a host's wall clock.
 *
 * @param byUs the shift in µs; positive moves the clock forward, negative back
 */
export function moveClock(world: World, host: Host, byUs: number): void {
  if (byUs === 0) return;
  host.wallOffsetUs += byUs;
  for (const process of world.processes) {
    const server = world.servers[process.index] ?? null;
    if (process.host === host.index && server !== null) ageBy(world, server, byUs);
  }
}

function ageBy(world: World, server: ServerState, us: number): void {
  server.startedUs -= us;
  server.keyspace.expiry.lastFastUs -= us;
  for (const client of server.clients.values()) {
    client.createdUs -= us;
    client.lastInteractionUs -= us;
    if (client.blocked !== null) client.blocked.deadlineUs -= us;
  }
  if (server.cluster !== null) touchAllPeers(world, server);
}
