/**
 * The application's view of TCP: read, close, and the state of a socket.
 *
 * Writing is in `transmit.ts` and connecting in `connect.ts`. A process is notified once when its
 * socket has events, and then reads them with `takeEvents`.
 */
import { EventKind } from '../kernel/EventKind.ts';
import { isPoweredOff } from '../kernel/Machine.ts';
import { notifyProcess, processAt, type Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import {
  ConnState,
  NONE,
  SocketBit,
  type Network,
  SOCKET_TIMES,
  SOCKET_FIELDS,
  Time,
  SocketField,
} from './Network.ts';
import { sampleDelayUs, medianDelayUs } from './latency.ts';
import { isPathOpen, isReachable, planeOf } from './faults.ts';
import { lacksAddress } from './lostAddresses.ts';
import { freeConnection, freeSegment } from './table.ts';

/** Events that `takeEvents` clears as it reports them. */
const ONCE =
  SocketBit.connected | SocketBit.connectFailed | SocketBit.acceptPending | SocketBit.writable;

/**
 * Combined size of the sender's and receiver's kernel socket buffers: about 4 MB, as measured on
 * the machine that was used to record the behaviour of real Redis servers.
 */
export const SOCKET_BUFFER_BYTES = 4_194_304;

export function isOpen(net: Network, socket: number): boolean {
  return ((net.words[socket * SOCKET_FIELDS + SocketField.bits] as number) & SocketBit.open) !== 0;
}

export function peerSocket(socket: number): number {
  return socket ^ 1;
}

/** The host at the other end of a socket. */
export function peerHost(world: World, socket: number): number {
  const process = processAt(
    world,
    world.net.words[(socket ^ 1) * SOCKET_FIELDS + SocketField.process] as number,
  );
  return process === undefined ? NONE : process.host;
}

/** Sets a socket's event bits and notifies its process, unless it is already on the ready list. */
export function raise(world: World, socket: number, bits: number): void {
  const { words } = world.net;
  const row = socket * SOCKET_FIELDS;
  const before = words[row + SocketField.bits] as number;
  if ((before & SocketBit.open) === 0) return;
  words[row + SocketField.bits] = before | bits | SocketBit.listed;
  if ((before & SocketBit.listed) !== 0) return;
  notifyProcess(
    world,
    processAt(world, words[row + SocketField.process] as number) as Process,
    socket,
  );
}

/**
 * Takes the socket off its process's ready list and returns its `SocketBit` flags. Flags for
 * one-time events are cleared.
 */
export function takeEvents(net: Network, socket: number): number {
  const { words } = net;
  const at = socket * SOCKET_FIELDS + SocketField.bits;
  const bits = words[at] as number;
  words[at] = bits & ~(SocketBit.listed | ONCE);
  return bits;
}

export function hasUnread(net: Network, socket: number): boolean {
  return net.words[socket * SOCKET_FIELDS + SocketField.recvHead] !== NONE;
}

/**
 * Reads up to `budget` bytes: calls `take(payload, bytes)` for each segment whose last byte was read.
 *
 * @returns bytes read; when segments are left, the socket is put back on the ready list
 */
export function readSegments(
  world: World,
  socket: number,
  budget: number,
  take: (payload: unknown, bytes: number) => void,
): number {
  const { net } = world;
  const generation = net.words[
    (socket >> 1) * 2 * SOCKET_FIELDS + SocketField.generation
  ] as number;
  let left = budget;
  while (left > 0 && net.words[socket * SOCKET_FIELDS + SocketField.recvHead] !== NONE) {
    const seg = net.words[socket * SOCKET_FIELDS + SocketField.recvHead] as number;
    const bytes = net.segBytes[seg] as number;
    const rest = bytes - (net.words[socket * SOCKET_FIELDS + SocketField.recvOffset] as number);
    if (rest > left) {
      net.words[socket * SOCKET_FIELDS + SocketField.recvOffset] =
        (net.words[socket * SOCKET_FIELDS + SocketField.recvOffset] as number) + left;
      left = 0;
      break;
    }
    left -= rest;
    const payload = net.segPayload[seg];
    popUnread(net, socket, seg);
    take(payload, bytes);
    if (
      net.words[(socket >> 1) * 2 * SOCKET_FIELDS + SocketField.generation] !== generation ||
      !isOpen(net, socket)
    )
      return budget - left;
  }
  acknowledgeRead(world, socket, budget - left);
  if (net.words[socket * SOCKET_FIELDS + SocketField.recvHead] !== NONE) raise(world, socket, 0);
  return budget - left;
}

/** Bits for events other than incoming data. */
export const EVENTFUL =
  SocketBit.connected |
  SocketBit.connectFailed |
  SocketBit.eof |
  SocketBit.reset |
  SocketBit.acceptPending |
  SocketBit.writable;

/**
 * Returns the socket's unread segment if the socket is open, has exactly one such segment and has
 * no other pending events. Otherwise returns `NONE`.
 */
export function loneSegment({ words }: Network, socket: number): number {
  const row = socket * SOCKET_FIELDS;
  const bits = words[row + SocketField.bits] as number;
  const seg = words[row + SocketField.recvHead] as number;
  const isLone =
    (bits & (SocketBit.open | EVENTFUL)) === SocketBit.open &&
    words[row + SocketField.recvTail] === seg &&
    words[row + SocketField.recvOffset] === 0;
  return isLone ? seg : NONE;
}

/**
 * Reads a socket's only unread segment, as found by `loneSegment`. It is a fast path with the same
 * effect as `takeEvents` followed by `readSegments`.
 */
export function takeLoneSegment(world: World, socket: number, seg: number): unknown {
  const { net } = world;
  const { words } = net;
  const row = socket * SOCKET_FIELDS;
  words[row + SocketField.bits] = (words[row + SocketField.bits] as number) & ~SocketBit.listed;
  words[row + SocketField.recvHead] = NONE;
  words[row + SocketField.recvTail] = NONE;
  const payload = net.segPayload[seg];
  freeSegment(net, seg);
  acknowledgeRead(world, socket, net.segBytes[seg] as number);
  return payload;
}

/** Reads the whole first unread segment and returns its payload. One must exist (`hasUnread`). */
export function takeSegmentUnread(world: World, socket: number): unknown {
  const { net } = world;
  const row = socket * SOCKET_FIELDS;
  const seg = net.words[row + SocketField.recvHead] as number;
  const bytes = (net.segBytes[seg] as number) - (net.words[row + SocketField.recvOffset] as number);
  const payload = net.segPayload[seg];
  popUnread(net, socket, seg);
  acknowledgeRead(world, socket, bytes);
  return payload;
}

/**
 * The connection's generation number, which distinguishes successive connections that use the same
 * table entry.
 */
export function generationOf(net: Network, socket: number): number {
  return net.words[(socket & ~1) * SOCKET_FIELDS + SocketField.generation] as number;
}

function popUnread(net: Network, socket: number, seg: number): void {
  const { words } = net;
  const row = socket * SOCKET_FIELDS;
  const following = net.segNext[seg] as number;
  words[row + SocketField.recvHead] = following;
  if (following === NONE) words[row + SocketField.recvTail] = NONE;
  words[row + SocketField.recvOffset] = 0;
  freeSegment(net, seg);
}

/**
 * Opens the TCP receive window by the number of bytes read. A blocked sender is notified after one
 * network latency.
 */
export function acknowledgeRead(world: World, socket: number, bytes: number): void {
  const { words } = world.net;
  const row = (socket ^ 1) * SOCKET_FIELDS;
  const left = (words[row + SocketField.queuedBytes] as number) - bytes;
  words[row + SocketField.queuedBytes] = Math.max(0, left);
  const waits = ((words[row + SocketField.bits] as number) & SocketBit.wantsWrite) !== 0;
  if (waits && left < SOCKET_BUFFER_BYTES / 2) notifySenderOfSpace(world, socket);
}

function notifySenderOfSpace(world: World, socket: number): void {
  const { net } = world;
  const sender = socket ^ 1;
  const bits = sender * SOCKET_FIELDS + SocketField.bits;
  net.words[bits] = (net.words[bits] as number) & ~SocketBit.wantsWrite;
  const owner = net.words[socket * SOCKET_FIELDS + SocketField.process] as number;
  const process = processAt(world, owner) as Process;
  const delay = sampleDelayUs(world, process.host, peerHost(world, socket), 0);
  const at = world.nowUs + delay;
  world.wheel.push(at, EventKind.netWritable, sender, generationOf(net, socket));
}

/** Handles the `netWritable` event: a blocked sender may write again. */
export function onNetWritable(world: World, socket: number, generation: number): void {
  if (world.net.words[(socket >> 1) * 2 * SOCKET_FIELDS + SocketField.generation] === generation)
    raise(world, socket, SocketBit.writable);
}

/**
 * Closes one end. Data already written is still delivered, and then the peer reads end-of-file. If
 * this end has unread data, the peer gets a reset instead, as in TCP.
 */
export function closeSocket(world: World, socket: number, atUs = world.nowUs): void {
  const { net } = world;
  if (!isOpen(net, socket)) return;
  const hadUnread = hasUnread(net, socket);
  net.words[socket * SOCKET_FIELDS + SocketField.bits] =
    (net.words[socket * SOCKET_FIELDS + SocketField.bits] as number) & ~SocketBit.open;
  const peerOpen = isOpen(net, socket ^ 1);
  if (!peerOpen) return freeConnection(net, socket >> 1);
  const isEstablished =
    net.words[(socket >> 1) * 2 * SOCKET_FIELDS + SocketField.state] === ConnState.established;
  // If the initiator aborts during the handshake, the connection's table entry is freed. If the
  // acceptor aborts, the initiator still needs the entry, so the acceptor's kernel sends a reset.
  const isInitiator = (socket & 1) === 0;
  if (!isEstablished && isInitiator) return freeConnection(net, socket >> 1);
  if (net.words[socket * SOCKET_FIELDS + SocketField.heldHead] !== NONE) return;
  const isReset = hadUnread || !isEstablished;
  sendEnd(world, socket, isReset ? EventKind.netReset : EventKind.netFin, atUs);
}

/** Schedules FIN or RST after everything sent so far. */
export function sendEnd(world: World, socket: number, kind: number, atUs: number): void {
  const { net } = world;
  const process = processAt(
    world,
    net.words[socket * SOCKET_FIELDS + SocketField.process] as number,
  ) as Process;
  const delay = sampleDelayUs(world, process.host, peerHost(world, socket), 0);
  const at = Math.max(
    atUs + delay,
    net.times[socket * SOCKET_TIMES + Time.lastArrivalUs] as number,
  );
  net.times[socket * SOCKET_TIMES + Time.lastArrivalUs] = at;
  world.wheel.push(
    at,
    kind,
    socket,
    net.words[(socket >> 1) * 2 * SOCKET_FIELDS + SocketField.generation],
  );
}

const END_RETRY_US = 1_000_000;

/**
 * Reconstructs the state of a socket that was closed at `closedUs` and whose FIN has not been
 * delivered yet.
 */
export function resumeFin(world: World, socket: number, closedUs: number): void {
  const { net, nowUs } = world;
  const firstUs =
    closedUs + medianDelayUs(net, peerHost(world, socket ^ 1), peerHost(world, socket));
  const atUs = firstUs + Math.max(0, Math.ceil((nowUs - firstUs) / END_RETRY_US)) * END_RETRY_US;
  world.wheel.push(atUs, EventKind.netFin, socket, generationOf(net, socket));
}

/** Handles the `netFin` and `netReset` events. `socket` is the end that closed. */
export function onNetEnd(world: World, socket: number, generation: number, bit: number): void {
  const { net } = world;
  if (net.words[(socket >> 1) * 2 * SOCKET_FIELDS + SocketField.generation] !== generation) return;
  const peer = socket ^ 1;
  const from = processAt(
    world,
    net.words[socket * SOCKET_FIELDS + SocketField.process] as number,
  ) as Process;
  // A machine that is back sends resets for the connections that it has forgotten, but never a FIN.
  const isFromBefore =
    hasLostPower(world, socket) && (bit === SocketBit.eof || isPoweredOff(world, from.host));
  if (isFromBefore && !survivesPowerCut(world, socket)) return;
  const reaches =
    isFromBefore ||
    isReachable(world, from.host, peerHost(world, socket), planeOf(net, socket >> 1));
  // A FIN or RST must wait until the peer is reachable and earlier data has been retransmitted.
  if (!reaches || net.stalls.has(socket) || lacksAddress(net, socket)) {
    const kind = bit === SocketBit.eof ? EventKind.netFin : EventKind.netReset;
    // Differs from Redis: a FIN that is lost is retried every second instead of with the kernel's back-off.
    world.wheel.push(world.nowUs + END_RETRY_US, kind, socket, generation);
    return;
  }
  if (!isOpen(net, peer)) return freeConnection(net, socket >> 1);
  raise(world, peer, bit);
}

/** Whether the kernel that knew this end of a connection has lost its power. */
export function hasLostPower({ net }: World, socket: number): boolean {
  return net.wireEndsUs?.has(socket) === true;
}

/**
 * Decides whether a packet that is due now arrives, although its sender has lost its power. The
 * packets behind a lost one cannot be delivered either.
 */
export function survivesPowerCut(world: World, socket: number): boolean {
  const { net } = world;
  const to = peerHost(world, socket);
  const arrives =
    world.nowUs <= (net.wireEndsUs?.get(socket) ?? -1) &&
    !isPoweredOff(world, to) &&
    isPathOpen(world, peerHost(world, socket ^ 1), to, planeOf(net, socket >> 1)) &&
    !lacksAddress(net, socket);
  if (!arrives) net.wireEndsUs?.set(socket, -1);
  return arrives;
}

/**
 * Closes every socket of a process that has exited. If `silent` is set, the host lost power and
 * nothing is sent.
 */
export function closeAllSockets(world: World, process: Process, silent: boolean): void {
  const { net } = world;
  for (let socket = 0; socket < net.used * 2; socket++) {
    if (
      net.words[socket * SOCKET_FIELDS + SocketField.process] !== process.index ||
      !isOpen(net, socket)
    )
      continue;
    if (silent) dropSilently(net, socket);
    else closeSocket(world, socket);
  }
  process.ready = [];
}

/**
 * Drops this end without sending a packet. The peer finds out when it next sends (see
 * `onNetArrive`).
 */
function dropSilently(net: Network, socket: number): void {
  net.words[socket * SOCKET_FIELDS + SocketField.bits] =
    (net.words[socket * SOCKET_FIELDS + SocketField.bits] as number) & ~SocketBit.open;
  if (!isOpen(net, socket ^ 1)) freeConnection(net, socket >> 1);
}

/** The address of the other end of an established connection. */
export function peerIp(world: World, socket: number): string | undefined {
  const ends = world.net.ends.get(socket >> 1);
  return ends?.[peerSocket(socket) & 1] ?? world.hosts[peerHost(world, socket)]?.ip;
}

/** The address of a node's own end of a connection. */
export function localIp(world: World, node: number, socket: number): string | undefined {
  const ends = world.net.ends.get(socket >> 1);
  return ends?.[socket & 1] ?? world.hosts[world.processes[node]?.host ?? NONE]?.ip;
}
