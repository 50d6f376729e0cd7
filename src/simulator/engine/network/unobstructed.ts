/** The conditions under which an arriving segment can take a fast path. */
import type { World } from '../kernel/World.ts';
import { hasFaultBetween } from './faults.ts';
import { lacksAddress } from './lostAddresses.ts';
import { NONE, SOCKET_FIELDS, SocketBit, SocketField } from './Network.ts';
import { EVENTFUL, hasLostPower, peerHost } from './sockets.ts';
import { isPoweredOff } from '../kernel/Machine.ts';

/** Whether this sender has no pending retransmission, and no network fault affects its connection. */
export function isUnobstructed(world: World, socket: number): boolean {
  const { faults, stalls } = world.net;
  if (stalls.size > 0 && stalls.has(socket)) return false;
  if (lacksAddress(world.net, socket) || hasLostPower(world, socket)) return false;
  if (faults.length === 0) return true;
  const from = peerHost(world, socket ^ 1);
  return (
    from !== NONE &&
    !isPoweredOff(world, from) &&
    !hasFaultBetween(world.net, from, peerHost(world, socket))
  );
}

/**
 * Whether the socket has no queued data or pending events and no fault affects its connection, so
 * that arriving data can be read immediately.
 */
export function isClear(world: World, socket: number): boolean {
  const { net } = world;
  const row = socket * SOCKET_FIELDS;
  const bits = net.words[row + SocketField.bits] as number;
  return (
    (bits & (SocketBit.open | SocketBit.listed | EVENTFUL)) === SocketBit.open &&
    net.words[row + SocketField.recvHead] === NONE &&
    isUnobstructed(world, socket ^ 1)
  );
}
