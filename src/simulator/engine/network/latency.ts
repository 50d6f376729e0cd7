/**
 * The one-way delay of a segment: median latency, right-skewed jitter, added latency, queueing on a
 * slow link, and retransmission of lost segments.
 *
 * Jitter is sampled from a quantile table, in units of 1/256 of the configured jitter. The
 * distribution has a light left tail and an exponential-like right tail, as measured on loopback
 * and LAN links.
 */
import { nextUint32 } from '../../../model/base/random.ts';
import { processAt, type Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { addedLatencyUs, distanceUs, hasFaultBetween, isUneven, lossPermille } from './faults.ts';
import {
  NONE,
  SOCKET_FIELDS,
  SocketBit,
  SocketField,
  isClientLink,
  type Network,
} from './Network.ts';

/**
 * The quantiles 1/64, 3/64, … of the jitter distribution, relative to the median, in units of 1/256
 * of the configured jitter.
 */
const SPREAD = [
  -120, -96, -84, -74, -64, -54, -44, -34, -26, -20, -14, -9, -5, -3, -1, 0, 2, 6, 12, 20, 30, 42,
  56, 74, 96, 122, 154, 196, 256, 350, 520, 900,
];

/**
 * The simulated delay of packets to and from external clients. It is minimal, because the real
 * network has already delayed them.
 */
function externalDelayUs({ shared }: World): number {
  return shared.setup.live?.instantClients ? 0 : 1;
}

/** The delay between a probe and its process, which a slow or lossy network does not affect. */
export const LOOPBACK_US = 20;

/** Linux's minimum retransmission timeout. */
export const RTO_MIN_US = 200_000;

/** Samples the delay of one segment of `bytes` from `from` to `to`, in whole µs. */
export function sampleDelayUs(world: World, from: number, to: number, bytes: number): number {
  const { net } = world;
  if (from === net.outsideHost || to === net.outsideHost)
    return externalDelayUs(world) + addedLatencyUs(net, from, to);
  const isClient = isClientLink(net, from, to);
  const base = isClient ? net.options.clientLatencyUs : net.options.latencyUs;
  let delay = sampleJitteredUs(world, base);
  const isFaulty = hasFaultBetween(net, from, to);
  delay += isFaulty ? addedLatencyUs(net, from, to) : distanceUs(net, from, to);
  if (net.options.bandwidthBps > 0) delay += queueingUs(world, from, bytes);
  const loss = isFaulty ? lossPermille(net, from, to) : net.options.lossPermille;
  if (loss > 0) delay += retransmissionUs(world, loss);
  return delay;
}

/** The delay between two nodes without jitter, queueing or loss. */
export function medianDelayUs(net: Network, from: number, to: number): number {
  return net.options.latencyUs + (isUneven(net) ? addedLatencyUs(net, from, to) : 0);
}

/**
 * The longest time that a packet spends on the wire. That excludes retransmissions and the waits in the
 * sender's queue, where a `slow` fault also holds it, as `tc netem` does.
 */
export function longestDelayUs(net: Network, from: number, to: number): number {
  const { clientLatencyUs, latencyUs, jitterUs } = net.options;
  const baseUs = isClientLink(net, from, to) ? clientLatencyUs : latencyUs;
  const jitteredUs = Math.max(1, baseUs + ((jitterUs * Math.max(...SPREAD)) >> 8));
  return jitteredUs + distanceUs(net, from, to);
}

/** Samples the delay of one segment of `bytes` sent on this socket, like `sampleDelayUs`. */
export function sampleSocketDelayUs(world: World, socket: number, bytes: number): number {
  const { net } = world;
  const { options, words } = net;
  const row = socket * SOCKET_FIELDS;
  const bits = words[row + SocketField.bits] as number;
  if ((bits & SocketBit.loopback) !== 0) return LOOPBACK_US;
  if (isUneven(net) || options.bandwidthBps > 0 || options.lossPermille > 0) {
    const from = processAt(world, words[row + SocketField.process] as number) as Process;
    const to = processAt(
      world,
      words[(socket ^ 1) * SOCKET_FIELDS + SocketField.process] as number,
    );
    return sampleDelayUs(world, from.host, to === undefined ? NONE : to.host, bytes);
  }
  if ((bits & SocketBit.withOutside) !== 0) return externalDelayUs(world);
  const isClient = (bits & SocketBit.withClients) !== 0;
  return sampleJitteredUs(world, isClient ? options.clientLatencyUs : options.latencyUs);
}

/** Samples a latency with jitter, of at least 1 µs. */
function sampleJitteredUs(world: World, baseUs: number): number {
  const { net } = world;
  const draw = nextUint32(world.random, net.stream);
  return Math.max(1, baseUs + ((net.options.jitterUs * (SPREAD[draw & 31] as number)) >> 8));
}

/**
 * The delay caused by the bandwidth limit. The segment waits until the link is free, then occupies
 * it for its transmission time.
 */
function queueingUs(world: World, from: number, bytes: number): number {
  const { net } = world;
  const free = Math.max(world.nowUs, net.linkFreeUs[from] ?? 0);
  const end = free + Math.ceil((bytes * 8_000_000) / net.options.bandwidthBps);
  net.linkFreeUs[from] = end;
  return end - world.nowUs;
}

/**
 * The cap on the retransmission delay of a segment on a lossy link, in µs. The delay doubles each
 * time the segment is lost again. It is capped because, on a link that loses only some segments,
 * the ACKs of later segments make Linux retransmit within a round trip. Without the cap, the delay
 * could also last longer than the fault itself.
 */
const LATE_MAX_US = 1_600_000;

function retransmissionUs(world: World, loss: number): number {
  let lateUs = 0;
  for (let next = RTO_MIN_US; next <= LATE_MAX_US; next *= 2) {
    if (nextUint32(world.random, world.net.stream) % 1000 >= loss) break;
    lateUs = next;
  }
  return lateUs;
}
