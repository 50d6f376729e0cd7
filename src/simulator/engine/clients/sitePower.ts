/**
 * An instance of the clients that is in a site loses its power with the last of that site's machines,
 * and starts again with the first. It forgets its connections, its slot map and its variables. Rule NT28.
 */
import { siteOfInstance } from '../../../model/protocol/network/instanceSites.ts';
import { isOfRedisCli } from '../connections/Connection.ts';
import { endConnection, flushConnections } from '../connections/connections.ts';
import { hardwareOf, isPoweredOff } from '../kernel/Machine.ts';
import type { World } from '../kernel/World.ts';
import { hasOwnConsole } from '../network/Network.ts';
import { loseUnsentPackets } from '../network/powerCut.ts';
import { processesInSite } from '../network/siteFaults.ts';
import { applicationRuntime } from './applicationRuntime.ts';
import { forEveryInstance, hostOfInstance, isInstancePoweredOff } from './instances.ts';
import { endInterruptions } from './interruptions.ts';
import { releaseInstance } from './pauses.ts';
import { resetInstanceWorkload, setInstanceWorkload } from './Workload.ts';

/** Switches each instance off or on, after a change to the machines' power or to the number of instances. */
export function reviewSitePower(world: World): void {
  if (!hasOwnConsole(world.net)) return;
  forEveryInstance(world, (instance) => {
    const site = processesInSite(world, siteOfInstance(world.net.options.sites, instance));
    const isOff = site.length > 0 && site.every(({ host }) => isPoweredOff(world, host));
    if (isOff !== isInstancePoweredOff(world, instance))
      (isOff ? powerOff : powerOn)(world, instance);
  });
  flushConnections(world);
}

function powerOff(world: World, instance: number): void {
  const host = hostOfInstance(world, instance);
  loseUnsentPackets(world, host);
  hardwareOf(world, host).isUp = false;
  endInterruptions(world);
  const pauses = (world.clients.pauses ??= new Map());
  const { timers = [] } = pauses.get(instance) ?? {};
  pauses.set(instance, { sinceUs: world.nowUs, isPoweredOff: true, sockets: [], timers });
  applicationRuntime.crash(world, instance);
  resetInstance(world);
}

function powerOn(world: World, instance: number): void {
  const { clients } = world;
  hardwareOf(world, hostOfInstance(world, instance)).isUp = true;
  // A change of the workload during the power cut may have begun connections that got no reply.
  resetInstance(world);
  releaseInstance(world, instance);
  setInstanceWorkload(world, clients.load.setup);
}

function resetInstance(world: World): void {
  const { clients } = world;
  resetInstanceWorkload(world);
  const open = clients.conns.filter(
    (conn) => conn.isTaken && conn.process === clients.process && !isOfRedisCli(conn),
  );
  for (const conn of open) endConnection(world, clients, conn, 'closed');
  clients.metrics.interruptions.open.clear();
}
