/**
 * Transmits written segments: Nagle's algorithm, latency, dropped packets and the kernel's
 * retransmissions.
 *
 * ACKs are not simulated as packets. Instead, each sending socket stores the time at which its ACK
 * would arrive (`ackDueUs`). In Linux's "pingpong" mode (the receiver usually replies immediately),
 * an ACK is delayed by up to 40 ms so that it can travel with the reply. A delayed ACK that has to
 * be sent without data ends that mode. Redis's outbound bus links do not set TCP_NODELAY, so a
 * second packet waits for the ACK of the first. This causes the 40 ms delay in rules NT3 and NT4 of
 * SPEC.md.
 */
import { EventKind } from '../kernel/EventKind.ts';
import { processAt, type Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { isReachable, isUneven, passesBothWays, planeOf } from './faults.ts';
import { JIFFY_US } from './kernelTimer.ts';
import { RTO_MIN_US, sampleSocketDelayUs, medianDelayUs } from './latency.ts';
import {
  ConnState,
  NONE,
  SocketBit,
  type Network,
  type StalledDirection,
  SOCKET_TIMES,
  SOCKET_FIELDS,
  Time,
  SocketField,
} from './Network.ts';
import { lacksAddress } from './lostAddresses.ts';
import { RETRIES_MAX, retryLater } from './retransmission.ts';
import {
  SOCKET_BUFFER_BYTES,
  generationOf,
  hasLostPower,
  isOpen,
  peerHost,
  raise,
  sendEnd,
  survivesPowerCut,
} from './sockets.ts';
import { appendSegment, freeSegment, takeSegment } from './table.ts';
import { countSent } from './segmentCounts.ts';
import { isUnobstructed } from './unobstructed.ts';
import { isPoweredOff } from '../kernel/Machine.ts';

/** Linux's delayed-acknowledgement time (TCP_DELACK_MIN = HZ/25). */
export const DELAYED_ACK_US = 40_000;
/** Number of segments that may be sent before the first is acknowledged (TCP_INIT_CWND). */
const WINDOW_SEGMENTS = 10;

/** Whether the socket accepts another write now. If not, it gets an event once it is writable. */
export function canSend(net: Network, socket: number): boolean {
  const { words } = net;
  const row = socket * SOCKET_FIELDS;
  if ((words[row + SocketField.queuedBytes] as number) < SOCKET_BUFFER_BYTES) return true;
  words[row + SocketField.bits] = (words[row + SocketField.bits] as number) | SocketBit.wantsWrite;
  return false;
}

/**
 * Writes one segment. Call `canSend` first, because a write is always accepted in full.
 *
 * @param atUs the time of the write, at least `world.nowUs` (the process may be ahead by its CPU
 *   time)
 */
export function send(
  world: World,
  socket: number,
  bytes: number,
  payload: unknown,
  atUs: number,
): void {
  const { net } = world;
  const { words } = net;
  const row = socket * SOCKET_FIELDS;
  if (((words[row + SocketField.bits] as number) & SocketBit.open) === 0) return;
  const seg = takeSegment(net, bytes, payload);
  words[row + SocketField.queuedBytes] = (words[row + SocketField.queuedBytes] as number) + bytes;
  net.segmentsSent++;
  countSent(words, row, atUs);
  noteSent(world, socket, atUs);
  if (mustHold(net, socket, atUs)) hold(world, socket, seg);
  else launch(world, socket, seg, atUs);
}

/** Outgoing data also carries the ACK for the data received so far. */
function noteSent(world: World, socket: number, atUs: number): void {
  const { words, times } = world.net;
  const at = socket * SOCKET_TIMES;
  const received = times[at + Time.lastReceivedUs] as number;
  if (received >= 0 && atUs - received < DELAYED_ACK_US) {
    const bits = socket * SOCKET_FIELDS + SocketField.bits;
    words[bits] = (words[bits] as number) | SocketBit.pingpong;
  }
  times[at + Time.lastSentUs] = atUs;
  const peer = socket ^ 1;
  const isNagle =
    ((words[peer * SOCKET_FIELDS + SocketField.bits] as number) & SocketBit.nagle) !== 0;
  if (!isNagle || (times[peer * SOCKET_TIMES + Time.lastArrivalUs] as number) > atUs) return;
  acknowledge(world, peer, atUs + baseLatencyUs(world, socket));
}

/**
 * Records that the sending socket `direction` receives its ACK at `atUs`. Data that Nagle's
 * algorithm is holding back is sent at that time.
 */
function acknowledge(world: World, direction: number, atUs: number): void {
  const { net } = world;
  const { times } = net;
  const due = direction * SOCKET_TIMES + Time.ackDueUs;
  if (atUs >= (times[due] as number)) return;
  times[due] = atUs;
  if (net.words[direction * SOCKET_FIELDS + SocketField.heldHead] === NONE) return;
  if (net.stalls.has(direction)) return;
  const at = Math.max(atUs, world.nowUs);
  world.wheel.push(at, EventKind.netUnhold, direction, generationOf(net, direction));
}

/**
 * Holds a segment until the pending ACK arrives. If the ACK's time is still unknown, the release is
 * scheduled later.
 */
function hold(world: World, socket: number, seg: number): void {
  const { net } = world;
  const isFirst = net.words[socket * SOCKET_FIELDS + SocketField.heldHead] === NONE;
  appendSegment(net, socket, SocketField.heldHead, seg);
  const due = net.times[socket * SOCKET_TIMES + Time.ackDueUs] as number;
  if (!isFirst || due === Infinity || due < world.nowUs || net.stalls.has(socket)) return;
  if (net.words[(socket >> 1) * 2 * SOCKET_FIELDS + SocketField.state] !== ConnState.established)
    return;
  world.wheel.push(due, EventKind.netUnhold, socket, generationOf(net, socket));
}

function mustHold(net: Network, socket: number, atUs: number): boolean {
  const { words } = net;
  const row = socket * SOCKET_FIELDS;
  const isConnected =
    words[(socket & ~1) * SOCKET_FIELDS + SocketField.state] === ConnState.established;
  if (!isConnected || words[row + SocketField.heldHead] !== NONE) return true;
  if (net.stalls.size > 0 && net.stalls.has(socket) && !isWithinWindow(net, socket)) return true;
  return (
    ((words[row + SocketField.bits] as number) & SocketBit.nagle) !== 0 &&
    (net.times[socket * SOCKET_TIMES + Time.ackDueUs] as number) > atUs
  );
}

function launch(world: World, socket: number, seg: number, atUs: number): void {
  const { net } = world;
  const { times } = net;
  const bytes = net.segBytes[seg] as number;
  const slot = socket * SOCKET_TIMES;
  const before = times[slot + Time.lastArrivalUs] as number;
  const at = Math.max(atUs + sampleSocketDelayUs(world, socket, bytes), before);
  times[slot + Time.lastArrivalUs] = at;
  times[slot + Time.ackDueUs] = Infinity;
  net.segSentUs[seg] = atUs;
  world.wheel.push(at, EventKind.netArrive, socket, generationOf(net, socket), seg);
}

/**
 * Sends a TCP reset when data arrives for a closed socket. The peer gets the reset after any data
 * that is still in flight to it, so that it does not miss an error message.
 */
function answerWithReset(world: World, socket: number): void {
  sendEnd(world, socket ^ 1, EventKind.netReset, world.nowUs);
}

/**
 * The general path for an arriving segment. The `netArrive` handler (`assemble.ts`) calls it if no
 * fast path applies.
 */
export function onNetArrive(world: World, socket: number, generation: number, seg: number): void {
  const { net } = world;
  const { words } = net;
  if (generationOf(net, socket) !== generation) return freeSegment(net, seg);
  const peer = socket ^ 1;
  const isOpenThere =
    ((words[peer * SOCKET_FIELDS + SocketField.bits] as number) & SocketBit.open) !== 0;
  // No separate check for a power failure is needed, because a host without power has no open
  // sockets.
  if (!isOpenThere || !isUnobstructed(world, socket)) {
    if (!getsThrough(world, socket, seg)) return;
    if (!isOpenThere) {
      freeSegment(net, seg);
      if (isOpen(net, socket)) answerWithReset(world, socket);
      return;
    }
  }
  noteReceived(world, socket, peer);
  appendSegment(net, peer, SocketField.recvHead, seg);
  raise(world, peer, 0);
}

/** Whether a segment on a faulty network is delivered now. If not, it waits for retransmission. */
function getsThrough(world: World, socket: number, seg: number): boolean {
  const { net } = world;
  if (hasLostPower(world, socket)) {
    const arrives = survivesPowerCut(world, socket);
    if (!arrives) freeSegment(net, seg);
    return arrives;
  }
  const from = processAt(
    world,
    net.words[socket * SOCKET_FIELDS + SocketField.process] as number,
  ) as Process;
  const toHost = peerHost(world, socket);
  if (net.faults.length > 0 || isPoweredOff(world, toHost)) {
    const plane = planeOf(net, socket >> 1);
    const back = isReachable(world, toHost, from.host, plane);
    const isLost = !isReachable(world, from.host, toHost, plane);
    if (isLost || (!back && net.stalls.has(socket) && !isWithinWindow(net, socket))) {
      stall(world, socket, seg);
      return false;
    }
    if (!back) startStall(world, socket).passed++;
  }
  if (!isBehindLoss(net, socket) && !lacksAddress(net, socket)) return true;
  stall(world, socket, seg);
  return false;
}

/**
 * Whether a sender that receives no ACKs can still transmit. It can do so until its congestion
 * window is full or its first timeout expires (rule NT14 in network/SPEC.md). A sender that uses
 * Nagle's algorithm cannot, because it waits for the ACK of its first segment.
 */
function isWithinWindow(net: Network, socket: number): boolean {
  const stalled = net.stalls.get(socket);
  if (stalled === undefined || stalled.tries > 0 || stalled.lost.length > 0) return false;
  const isNagle =
    ((net.words[socket * SOCKET_FIELDS + SocketField.bits] as number) & SocketBit.nagle) !== 0;
  return !isNagle && stalled.passed < WINDOW_SEGMENTS;
}

/** Whether this segment must wait in the receiver's kernel for an earlier one that was lost. */
function isBehindLoss(net: Network, socket: number): boolean {
  const stalled = net.stalls.get(socket);
  return stalled !== undefined && stalled.lost.length > 0;
}

export function noteReceived(world: World, socket: number, peer: number): void {
  const { words, times } = world.net;
  const now = world.nowUs;
  const there = peer * SOCKET_TIMES;
  const bits = peer * SOCKET_FIELDS + SocketField.bits;
  const last = times[there + Time.lastReceivedUs] as number;
  if (isUnanswered(world.net, peer) && now - last >= DELAYED_ACK_US)
    words[bits] = (words[bits] as number) & ~SocketBit.pingpong;
  times[there + Time.lastReceivedUs] = now;
  if (((words[socket * SOCKET_FIELDS + SocketField.bits] as number) & SocketBit.nagle) === 0)
    return;
  if ((times[socket * SOCKET_TIMES + Time.lastArrivalUs] as number) > now) return;
  const isDelayed = ((words[bits] as number) & SocketBit.pingpong) !== 0;
  acknowledge(world, socket, ackLeavesUs(now, isDelayed) + baseLatencyUs(world, peer));
}

/** Whether this end has received data and sent nothing since. */
export function isUnanswered({ times }: Network, socket: number): boolean {
  const lastReceivedUs = times[socket * SOCKET_TIMES + Time.lastReceivedUs] as number;
  return (
    lastReceivedUs >= 0 &&
    (times[socket * SOCKET_TIMES + Time.lastSentUs] as number) < lastReceivedUs
  );
}

/**
 * The time at which the ACK for data received at `atUs` is sent, unless outgoing data carries it
 * first.
 */
export function ackLeavesUs(atUs: number, isDelayed: boolean): number {
  return isDelayed ? Math.ceil((atUs + DELAYED_ACK_US) / JIFFY_US) * JIFFY_US : atUs;
}

export function baseLatencyUs(world: World, socket: number): number {
  const { net } = world;
  if (!isUneven(net)) return net.options.latencyUs;
  const from = processAt(
    world,
    net.words[socket * SOCKET_FIELDS + SocketField.process] as number,
  ) as Process;
  return medianDelayUs(net, from.host, peerHost(world, socket));
}

/** Queues a lost segment, in order, for retransmission. */
function stall(world: World, socket: number, seg: number): void {
  startStall(world, socket).lost.push(seg);
}

function startStall(world: World, socket: number): StalledDirection {
  const { net } = world;
  const known = net.stalls.get(socket);
  if (known !== undefined) return known;
  const stalled: StalledDirection = {
    sinceUs: world.nowUs,
    timeoutUs: RTO_MIN_US + 2 * baseLatencyUs(world, socket),
    tries: 0,
    passed: 0,
    lost: [],
    resumedUs: -1,
  };
  net.stalls.set(socket, stalled);
  retryLater(world, socket, stalled);
  return stalled;
}

/** Handles the `netRetransmit` event: a stalled sender's retransmission timer expires. */
export function onNetRetransmit(world: World, socket: number, generation: number): void {
  const { net } = world;
  const stalled = net.stalls.get(socket);
  if (generationOf(net, socket) !== generation || stalled === undefined) return;
  const from = processAt(
    world,
    net.words[socket * SOCKET_FIELDS + SocketField.process] as number,
  ) as Process;
  const toHost = peerHost(world, socket);
  const plane = planeOf(net, socket >> 1);
  if (passesBothWays(world, from.host, toHost, plane) && !lacksAddress(net, socket)) {
    const last = net.times[socket * SOCKET_TIMES + Time.lastArrivalUs] as number;
    // Later segments that are still in flight must not overtake the lost segments, so they are
    // queued behind them.
    if (last >= world.nowUs && last > stalled.resumedUs) {
      stalled.resumedUs = last;
      world.wheel.push(last, EventKind.netRetransmit, socket, generation);
      return;
    }
    net.stalls.delete(socket);
    return resume(world, socket, stalled);
  }
  stalled.tries++;
  if (stalled.tries > RETRIES_MAX) return raise(world, socket, SocketBit.reset);
  retryLater(world, socket, stalled);
}

function resume(world: World, socket: number, stalled: StalledDirection): void {
  const { net } = world;
  const generation = generationOf(net, socket);
  if (
    net.words[(socket ^ 1) * SOCKET_FIELDS + SocketField.process] !== NONE &&
    !isOpen(net, socket ^ 1)
  )
    raise(world, socket, SocketBit.reset);
  // Reporting the reset may have made the process close this socket too, in which case its table
  // entry may already belong to another connection.
  if (generationOf(net, socket) !== generation) {
    for (const seg of stalled.lost) freeSegment(net, seg);
    return;
  }
  for (const seg of stalled.lost) launch(world, socket, seg, world.nowUs);
  releaseHeld(world, socket);
}

/** Handles the `netUnhold` event: data held back by Nagle's algorithm may be sent. */
export function onNetUnhold(world: World, socket: number, generation: number): void {
  const { net } = world;
  if (generationOf(net, socket) !== generation || net.stalls.has(socket)) return;
  if ((net.times[socket * SOCKET_TIMES + Time.ackDueUs] as number) <= world.nowUs)
    releaseHeld(world, socket);
}

/**
 * Sends all segments that were held back, in order. If the socket was closed meanwhile, its FIN is
 * sent after them.
 */
export function releaseHeld(world: World, socket: number): void {
  const { net } = world;
  let seg = net.words[socket * SOCKET_FIELDS + SocketField.heldHead] as number;
  net.words[socket * SOCKET_FIELDS + SocketField.heldHead] = net.words[
    socket * SOCKET_FIELDS + SocketField.heldTail
  ] = NONE;
  const hadHeld = seg !== NONE;
  while (seg !== NONE) {
    const following = net.segNext[seg] as number;
    launch(world, socket, seg, world.nowUs);
    seg = following;
  }
  if (hadHeld && !isOpen(net, socket)) sendEnd(world, socket, EventKind.netFin, world.nowUs);
}
