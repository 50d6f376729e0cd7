/**
 * Stops the simulated clients after an internal error in their process. They send nothing until
 * they are restarted.
 */
import { closeConnections, flushConnections } from '../connections/connections.ts';
import type { World } from '../kernel/World.ts';
import { setWorkload } from './Workload.ts';

export function stopClients(world: World): void {
  setWorkload(world, { ...world.clients.load.setup, clients: 0, replay: null });
  closeConnections(world, world.clients);
  flushConnections(world);
}
