/**
 * The event loop of the clients' process. It handles ready sockets and timers immediately, then
 * flushes the queued commands.
 */
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { SOCKET_FIELDS, SocketField } from '../network/Network.ts';
import { isOpen, takeEvents } from '../network/sockets.ts';
import { flushConnections, onConnectionSocket, onTick } from '../connections/connections.ts';
import type { ConnectionTable } from '../connections/ConnectionTable.ts';
import { onTimer, runTimer, TimerKind } from '../connections/timers.ts';

/** The event loop of the `clients` process. */
export function runClients(world: World, process: Process): void {
  driveConnections(world, process, world.clients);
}

/** The event loop of a process that has only outgoing connections. */
export function driveConnections(world: World, process: Process, table: ConnectionTable): void {
  const { ready } = process;
  if (ready.length === 1) {
    handleSocket(world, process, table, ready.pop() as number);
  } else if (ready.length > 1) {
    process.ready = [];
    for (const socket of ready) handleSocket(world, process, table, socket);
  }
  flushConnections(world);
}

function handleSocket(
  world: World,
  process: Process,
  table: ConnectionTable,
  socket: number,
): void {
  const { net } = world;
  if (
    net.words[socket * SOCKET_FIELDS + SocketField.process] !== process.index ||
    !isOpen(net, socket)
  )
    return;
  onConnectionSocket(world, table, socket, takeEvents(net, socket));
}

/** Handles the `clientTimer` event. */
export function onClientTimer(world: World, _process: number, slot: number, stamp: number): void {
  runTimer(world, slot, stamp);
  flushConnections(world);
}

onTimer(TimerKind.tick, (world) => onTick(world, world.clients));
