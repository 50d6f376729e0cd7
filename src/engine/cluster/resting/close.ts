/** Closes links without creating their sockets, where the result is the same. */
import { EventKind } from '../../kernel/EventKind.ts';
import { PARCEL, type Process } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { drawDelayUs } from '../../network/latency.ts';
import { SocketBit } from '../../network/Network.ts';
import { generationOf, isOpen, onNetEnd } from '../../network/sockets.ts';
import { serverNowUs, type ServerState } from '../../server/ServerState.ts';
import { cellOf, NOBODY, processOf } from '../BusTable.ts';
import { clusterOf } from '../ClusterState.ts';
import { Beat, BEAT_TIMES, BEAT_WORDS, BeatTime, Stage } from './Beats.ts';
import { beatOfLink, carriesBeat, isAtRest, isEstablished, Link } from './Link.ts';
import { inSocket, outSocket } from './wake.ts';

/**
 * Starts closing our outbound link to a node.
 *
 * @returns the socket that the caller must still close, or `NOBODY` if none is needed
 */
export function letGoOutLink(world: World, server: ServerState, column: number): number {
  const { bus } = world;
  const { beats } = world.resting;
  const cluster = clusterOf(server);
  const link = bus.outLink[cellOf(bus, server.process, column)] as number;
  if (link === Link.refused) cluster.refused--;
  if (link === Link.refused || link === Link.dialing || link === Link.alone) return NOBODY;
  const beat = beatOfLink(link);
  if (!carriesBeat(link) || beats.stageOf(beat) !== Stage.lost)
    return outSocket(world, server, column);
  if (beats.words[beat * BEAT_WORDS + Beat.link] === Link.alone) beats.giveBack(beat);
  else {
    // The kernel keeps retransmitting, and the peer does not notice the close.
    beats.words[beat * BEAT_WORDS + Beat.stage] = Stage.abandoned;
    beats.times[beat * BEAT_TIMES + BeatTime.closedUs] = serverNowUs(server);
    bus.inLink[cellOf(bus, processOf(world, column), cluster.myself)] = link;
  }
  return NOBODY;
}

/** Like `letGoOutLink`, for the node's inbound link to us. */
export function letGoInLink(world: World, server: ServerState, column: number): number {
  const link = world.bus.inLink[cellOf(world.bus, server.process, column)] as number;
  if (carriesBeat(link)) world.resting.beats.giveBack(beatOfLink(link));
  return carriesBeat(link) || link === Link.gone ? NOBODY : inSocket(world, server, column);
}

/**
 * Releases all links when the process exits. Idle socketless links remain only at the peer; the
 * others get sockets for the kernel to close.
 *
 * @param isSilent true if the host lost power, so that no peer is notified
 */
export function letGoAllLinks(world: World, server: ServerState, isSilent: boolean): void {
  const { bus } = world;
  const { myself, known } = clusterOf(server);
  for (const column of known) {
    const cell = cellOf(bus, server.process, column);
    const there = cellOf(bus, processOf(world, column), myself);
    const out = bus.outLink[cell] as number;
    if (out === Link.resting || out === Link.cool) {
      bus.inLink[there] = Link.gone;
      if (!isSilent) sendFin(world, server, column, 1);
    } else letGoOutLink(world, server, column);
    if (bus.inLink[cell] === Link.resting && isAtRest(bus.outLink[there] as number)) {
      bus.outLink[there] = Link.alone;
      if (!isSilent) sendFin(world, server, column, 0);
    } else letGoInLink(world, server, column);
    bus.outLink[cell] = bus.inLink[cell] = NOBODY;
  }
  for (const ready of (world.processes[server.process] as Process).ready)
    if (ready >= PARCEL && world.resting.beats.stageOf(ready - PARCEL) === Stage.woken)
      world.resting.beats.giveBack(ready - PARCEL);
}

/** @param side the end that receives the FIN; 0 is the initiator */
function sendFin(world: World, server: ServerState, column: number, side: number): void {
  const peer = world.processes[processOf(world, column)] as Process;
  const { host } = world.processes[server.process] as Process;
  const atUs = world.nowUs + drawDelayUs(world, host, peer.host, 0);
  world.wheel.push(atUs, EventKind.linkFin, peer.index, clusterOf(server).myself, side);
}

/** Handles `linkFin`. The link gets sockets for as long as it takes to close it. */
export function onLinkFin(world: World, process: number, column: number, side: number): void {
  const { bus, net } = world;
  const server = world.servers[process];
  if (!server?.cluster) return;
  const link = (side === 0 ? bus.outLink : bus.inLink)[cellOf(bus, process, column)] as number;
  const isLeft = side === 0 ? link === Link.alone || carriesBeat(link) : link === Link.gone;
  if (link < 0 && !isLeft) return;
  const socket = (side === 0 ? outSocket : inSocket)(world, server, column);
  // The link may have been replaced in the meantime.
  if (isEstablished(world, socket) && !isOpen(net, socket ^ 1))
    onNetEnd(world, socket ^ 1, generationOf(net, socket), SocketBit.eof);
}
