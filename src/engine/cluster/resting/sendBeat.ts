/**
 * Sends a heartbeat on a link without sockets, with the same costs and random numbers as if it had
 * them.
 */
import { EventKind } from '../../kernel/EventKind.ts';
import type { Process } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { drawDelayUs, medianDelayUs } from '../../network/latency.ts';
import { DELAYED_ACK_US, secondOf } from '../../network/transmit.ts';
import { machineProfile } from '../../server/MachineProfile.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { cellOf, countMessage, NOBODY, processOf, Traffic } from '../BusTable.ts';
import type { ClusterState } from '../ClusterState.ts';
import { MessageType } from '../message.ts';
import { writeBeat } from './writeBeat.ts';
import { Beat, BEAT_TIMES, BEAT_WORDS, BeatTime, Stage, type Voice } from './Beats.ts';
import { Link, linkOfBeat } from './Link.ts';
import { noteSent, sentKey } from './Resting.ts';

/**
 * Queues a PING on our idle, socketless link to a node.
 *
 * @returns false if the link needs sockets
 */
export function pingAtRest(
  world: World,
  server: ServerState,
  cluster: ClusterState,
  column: number,
): boolean {
  const { bus } = world;
  const beat = writeBeat(world, server, cluster);
  if (beat === NOBODY) return false;
  const { words } = world.resting.beats;
  const row = beat * BEAT_WORDS;
  const cell = cellOf(bus, server.process, column);
  words[row + Beat.initiator] = server.process;
  words[row + Beat.acceptor] = processOf(world, column);
  words[row + Beat.column] = column;
  words[row + Beat.link] = bus.outLink[cell] as number;
  putOnLink(world, server, beat, MessageType.ping);
  cluster.outbox.push(beat);
  return true;
}

/** Replaces a PING on its link with the row `pong`. */
export function answerAtRest(world: World, server: ServerState, ping: number, pong: number): void {
  const { words, times } = world.resting.beats;
  for (let word: number = Beat.initiator; word <= Beat.link; word++)
    words[pong * BEAT_WORDS + word] = words[ping * BEAT_WORDS + word] as number;
  for (let time: number = BeatTime.arrivalUs; time <= BeatTime.ackUs; time++)
    times[pong * BEAT_TIMES + time] = times[ping * BEAT_TIMES + time] as number;
  putOnLink(world, server, pong, MessageType.pong);
}

function putOnLink(world: World, server: ServerState, beat: number, type: number): void {
  const { bus } = world;
  const { words } = world.resting.beats;
  const row = beat * BEAT_WORDS;
  words[row + Beat.stage] = Stage.owed;
  words[row + Beat.type] = type;
  bus.outLink[linkCellOf(world, beat)] = linkOfBeat(beat);
  server.cpuUs += machineProfile(server.machine).busBuildUs;
  countMessage(bus, server.process, type, Traffic.sent);
}

/** The cell of `outLink` that a heartbeat's link occupies, or used to occupy. */
export function linkCellOf({ bus, resting }: World, beat: number): number {
  const { words } = resting.beats;
  const row = beat * BEAT_WORDS;
  return cellOf(bus, words[row + Beat.initiator] as number, words[row + Beat.column] as number);
}

function receiverOf({ resting }: World, beat: number): number {
  const { words } = resting.beats;
  const isPing = words[beat * BEAT_WORDS + Beat.type] === MessageType.ping;
  return words[beat * BEAT_WORDS + (isPing ? Beat.acceptor : Beat.initiator)] as number;
}

/** Transmits the heartbeat, as `send` would. */
export function launchBeat(world: World, from: number, beat: number, atUs: number): void {
  const { processes } = world;
  const { words, times, voices } = world.resting.beats;
  const row = beat * BEAT_WORDS;
  const at = beat * BEAT_TIMES;
  const to = receiverOf(world, beat);
  const here = (processes[from] as Process).host;
  const there = (processes[to] as Process).host;
  const isPong = words[row + Beat.type] === MessageType.pong;
  if (isPong) {
    // The PONG carries the PING's ACK. An end that replies promptly is expected to do so again.
    const ackUs = atUs + medianDelayUs(world.net, here, there);
    if (ackUs < (times[at + BeatTime.ackUs] as number)) times[at + BeatTime.ackUs] = ackUs;
    if (atUs - (times[at + BeatTime.arrivalUs] as number) < DELAYED_ACK_US)
      words[row + Beat.link] = Link.resting;
  }
  const arrivalUs = atUs + drawDelayUs(world, here, there, (voices[beat] as Voice).bytes);
  words[row + Beat.stage] = Stage.flying;
  times[at + BeatTime.sentUs] = atUs;
  times[at + BeatTime.arrivalUs] = arrivalUs;
  world.net.segmentsSent++;
  noteSent(world, secondOf(atUs), sentKey(from, to, isPong));
  world.wheel.push(arrivalUs, EventKind.beatArrive, to, from, beat);
}
