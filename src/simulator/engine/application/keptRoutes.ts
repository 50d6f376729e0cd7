/**
 * A client with ioredis's `commandTimeout` keeps its connection when a command times out, and looks for
 * another server only after that connection has closed or its server has turned it away. It therefore
 * does not follow its instance's routes away from a server that has stopped answering.
 *
 * Source: ioredis 6.2.0, `Command.setTimeout`, `closeHandler` and `Cluster.handleError`.
 */
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import { CALLER } from '../../../model/protocol/Application.ts';
import { withInstance } from '../clients/instances.ts';
import { connectClient } from '../clients/logins.ts';
import { slotGroup } from '../clients/slotCache.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import { releaseConnection } from '../connections/connections.ts';
import { isClusterWorld } from '../kernel/Deployment.ts';
import { instanceOfProcess } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { applicationOf, instanceAt, type KeptRoute, type PendingCall } from './ApplicationState.ts';
import type { RedisCall } from './program/readCall.ts';
import type { ClientLink } from './Runner.ts';

/** Returns the server that a call's client has kept for a slot. Outside Cluster, the slot is ignored. */
export function findKeptRoute(
  world: World,
  pending: PendingCall,
  slot: number,
): number | undefined {
  const { client, target } = pending.step.call as RedisCall;
  return instanceAt(world, pending.step.instance).keptRoutes?.find(
    (one) => one.client === client && one.target === target && one.slots?.[slot] !== 0,
  )?.endpoint;
}

/** Returns the kept route to the server to which a call was sent. */
export function keptRouteOf(world: World, { step, link }: PendingCall): KeptRoute | undefined {
  const { client, target } = step.call as RedisCall;
  return instanceAt(world, step.instance).keptRoutes?.find(
    (one) => one.client === client && one.target === target && one.endpoint === link?.endpoint,
  );
}

/** Keeps the route of a call that its server has served. */
export function keepRoute(world: World, pending: PendingCall): void {
  const { step, runner } = pending;
  const known = keptRouteOf(world, pending);
  if (known !== undefined) return void (known.isAwaitingReply = false);
  if (!keepsRoutes(world, pending)) return;
  const { client, target } = step.call as RedisCall;
  const { endpoint, conn } = pending.link as ClientLink;
  const instance = instanceAt(world, step.instance);
  const isSpare = runner !== instance.runner;
  const route = {
    client,
    target,
    endpoint,
    slots: isClusterWorld(world) ? new Uint8Array(SLOT_COUNT) : null,
    conn: isSpare
      ? connectClient(world, ConnUse.application, 0, endpoint, step.instance).index
      : conn,
    isSpare,
    isAwaitingReply: false,
  };
  addSlots(world, step.instance, route);
  (instance.keptRoutes ??= []).push(route);
}

function keepsRoutes(world: World, { step, runner }: PendingCall): boolean {
  const { target, options } = step.call as RedisCall;
  if (options.timeoutMs === null || world.shared.setup.engine11Rules) return false;
  if (step.caller === CALLER.setup || step.caller === CALLER.finalCheck) return false;
  // A client that a request creates in its own sandbox ends with that request.
  if (runner !== instanceAt(world, step.instance).runner && !options.isTopLevel) return false;
  if (isClusterWorld(world)) return target === 'master';
  return world.clients.asksSentinels && !target.startsWith('node ');
}

/** Adds the slots that the instance now sends to the route's server. */
function addSlots(world: World, instance: number, { slots, endpoint }: KeptRoute): void {
  if (slots === null) return;
  withInstance(world, instance, () => {
    for (let slot = 0; slot < SLOT_COUNT; slot++)
      if (slotGroup(world, slot)?.master === endpoint) slots[slot] = 1;
  });
}

export function noteSentOnRoute(world: World, pending: PendingCall, slot: number): void {
  const route = keptRouteOf(world, pending);
  if (route === undefined) return;
  route.isAwaitingReply = true;
  if (route.slots?.[slot] === 0) addSlots(world, pending.step.instance, route);
}

/** Drops the route of a call that its server has redirected or was unable to serve. */
export function leaveRoute(world: World, pending: PendingCall): void {
  const route = keptRouteOf(world, pending);
  dropKeptRoutes(world, pending.step.instance, (one) => one === route);
}

/** Returns the kept route that depends on a connection. */
export function routeOnConnection(world: World, conn: Connection): KeptRoute | undefined {
  const { keptRoutes } = instanceAt(world, instanceOfProcess(conn.process));
  return keptRoutes?.find((one) => one.conn === conn.index);
}

/** Lets clients follow their instance's routes again. */
export function dropKeptRoutes(
  world: World,
  index: number,
  isDropped: (route: KeptRoute) => boolean,
): void {
  const instance = instanceAt(world, index);
  if (instance.keptRoutes === undefined) return;
  for (const { isSpare, conn } of instance.keptRoutes.filter(isDropped))
    if (isSpare && conn >= 0)
      releaseConnection(world, world.clients, world.clients.conns[conn] as Connection);
  instance.keptRoutes = instance.keptRoutes.filter((one) => !isDropped(one));
}

export function dropAllKeptRoutes(world: World): void {
  for (const index of applicationOf(world).instances.keys())
    dropKeptRoutes(world, index, () => true);
}
