/**
 * A power cut discards what the machine's kernel still had to send or retransmit. Only the packets
 * that are already on the wire can arrive. Rule NT17.
 */
import { hardwareOf } from '../kernel/Machine.ts';
import type { World } from '../kernel/World.ts';
import { longestDelayUs } from './latency.ts';
import { ConnState, NONE, SOCKET_FIELDS, SOCKET_TIMES, SocketField, Time } from './Network.ts';
import { peerHost } from './sockets.ts';
import { dropUnsentSegments } from './table.ts';

/** Includes the sockets of processes that had exited before, because their kernel was still sending. */
export function loseUnsentPackets(world: World, host: number): void {
  const { net, nowUs } = world;
  const hardware = hardwareOf(world, host).index;
  const isOnMachine = (one: number): boolean => world.hosts[one]?.hardware === hardware;
  for (let socket = 0; socket < net.used * 2; socket++) {
    if (net.words[(socket & ~1) * SOCKET_FIELDS + SocketField.state] === ConnState.free) continue;
    if (net.words[socket * SOCKET_FIELDS + SocketField.process] === NONE) continue;
    const from = peerHost(world, socket ^ 1);
    if (!isOnMachine(from) || net.wireEndsUs?.has(socket)) continue;
    const isBehindLoss = (net.stalls.get(socket)?.lost.length ?? 0) > 0;
    // A later arrival was still in the sender's queue, or stands for a retransmission on a lossy link.
    const limitUs = isBehindLoss ? -1 : nowUs + longestDelayUs(net, from, peerHost(world, socket));
    const last = socket * SOCKET_TIMES + Time.lastArrivalUs;
    net.times[last] = Math.min(net.times[last] as number, limitUs);
    (net.wireEndsUs ??= new Map()).set(socket, net.times[last]);
    dropUnsentSegments(net, socket);
  }
  for (const { index } of world.hosts)
    if (isOnMachine(index) && (net.linkFreeUs[index] ?? 0) > nowUs) net.linkFreeUs[index] = nowUs;
}
