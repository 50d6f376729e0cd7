/**
 * Creates a link's sockets in the state that they would have if they had always existed, including
 * the heartbeat in flight and the kernel's timers.
 */
import type { Process } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { connect, establish, resumeConnect } from '../../network/connect.ts';
import { SOCKET_TIMES, SOCKET_WORDS, SocketBit, Time, Word } from '../../network/Network.ts';
import { resumeStall } from '../../network/retransmission.ts';
import { generationOf, resumeFin } from '../../network/sockets.ts';
import { appendSegment, takeSegment } from '../../network/table.ts';
import { SocketRole } from '../../server/Extension.ts';
import { serverNowUs, type ServerState } from '../../server/ServerState.ts';
import { addressOf, cellOf, NOBODY, processOf, refreshUntold } from '../BusTable.ts';
import { clusterOf } from '../ClusterState.ts';
import { takeNumbers, type Heartbeat } from '../heartbeats.ts';
import { BLANK, MessageType } from '../message.ts';
import { spellOut } from './spellOut.ts';
import { Beat, BEAT_TIMES, BEAT_WORDS, BeatTime, Stage, type Voice } from './Beats.ts';
import { beatOfLink, carriesBeat, Link } from './Link.ts';
import { restLater } from './rest.ts';

/**
 * The socket of our outbound link to a node, created if necessary for writing or closing; `NOBODY`
 * if there is no link.
 */
export function outSocket(world: World, server: ServerState, column: number): number {
  const { bus } = world;
  const cell = cellOf(bus, server.process, column);
  const link = bus.outLink[cell] as number;
  if (link >= NOBODY) return link;
  if (carriesBeat(link)) return wakeBeat(world, beatOfLink(link));
  if (link === Link.refused && server.cronRanUs < server.loopStartUs) return NOBODY;
  if (link === Link.refused || link === Link.dialing) return wakeDial(world, server, column);
  return makeSockets(world, server.process, clusterOf(server).myself, column, link);
}

/** Like `outSocket`, for the node's inbound link to us. */
export function inSocket(world: World, server: ServerState, column: number): number {
  const { bus } = world;
  const link = bus.inLink[cellOf(bus, server.process, column)] as number;
  if (link >= NOBODY) return link;
  if (carriesBeat(link)) return wakeBeat(world, beatOfLink(link)) ^ 1;
  const initiator = processOf(world, column);
  const { myself } = clusterOf(server);
  if (link === Link.gone) return makeSockets(world, initiator, column, myself, link) ^ 1;
  return outSocket(world, world.servers[initiator] as ServerState, myself) ^ 1;
}

/**
 * @param from the initiator's column; `to` is the acceptor's
 * @param isClosed whether the initiator's end is closed
 * @returns the initiator's socket
 */
function makeSockets(
  world: World,
  initiator: number,
  from: number,
  to: number,
  link: number,
  isClosed = link === Link.gone,
): number {
  const { bus, net } = world;
  const acceptor = processOf(world, to);
  const cell = cellOf(bus, initiator, to);
  const socket = establish(net, initiator, acceptor, bus.linkedUs[cell] as number);
  const { words } = net;
  const [out, back] = [socket * SOCKET_WORDS, (socket + 1) * SOCKET_WORDS];
  words[out + Word.bits] = (isClosed ? 0 : SocketBit.open) | SocketBit.nagle;
  words[out + Word.role] = SocketRole.busOut;
  words[out + Word.ref] = to;
  words[back + Word.bits] =
    (link === Link.alone ? 0 : SocketBit.open) | (link === Link.cool ? 0 : SocketBit.pingpong);
  words[back + Word.role] = SocketRole.busIn;
  words[back + Word.ref] = from;
  if (!isClosed) bus.outLink[cell] = socket;
  if (link !== Link.alone) bus.inLink[cellOf(bus, acceptor, from)] = socket + 1;
  restLater(world, socket);
  return socket;
}

function wakeDial(world: World, server: ServerState, column: number): number {
  const { bus } = world;
  const cell = cellOf(bus, server.process, column);
  const process = world.processes[server.process] as Process;
  const { ip, busPort } = addressOf(bus, server.process, column);
  const isRefused = bus.outLink[cell] === Link.refused;
  const atUs = isRefused ? serverNowUs(server) : (bus.linkedUs[cell] as number);
  const options = { role: SocketRole.busOut, ref: column, noDelay: false, atUs };
  const socket = (isRefused ? connect : resumeConnect)(world, process, ip, busPort, options);
  bus.outLink[cell] = socket;
  if (isRefused) clusterOf(server).refused--;
  refreshUntold(bus, cell);
  return socket;
}

/**
 * Creates the sockets of a heartbeat's link.
 *
 * @returns the initiator's socket
 */
export function wakeBeat(world: World, beat: number): number {
  const { beats } = world.resting;
  const word = (name: number): number => beats.words[beat * BEAT_WORDS + name] as number;
  const stage = word(Beat.stage);
  const write = messageOf(world, beat);
  const isPing = write[0].type === MessageType.ping;
  const initiator = word(Beat.initiator);
  const from = isPing ? write[0].sender : clusterOf(world.servers[initiator] as ServerState).myself;
  const isClosed = stage === Stage.abandoned;
  const out = makeSockets(world, initiator, from, word(Beat.column), word(Beat.link), isClosed);
  const socket = isPing ? out : out ^ 1;
  setTimes(world, beat, out);
  if (stage === Stage.owed) putInOutbox(world, beat, socket, write);
  else putOnWire(world, beat, socket, write);
  return out;
}

function messageOf(world: World, beat: number): Heartbeat {
  const { words, times, voices } = world.resting.beats;
  const { sender, heading, stateOk, bytes, messageFlags, wanted } = voices[beat] as Voice;
  const message = {
    ...BLANK,
    type: words[beat * BEAT_WORDS + Beat.type] as number,
    bytes,
    sender,
    heading,
    offset: times[beat * BEAT_TIMES + BeatTime.offset] as number,
    stateOk,
    messageFlags,
    entries: takeNumbers(2 * wanted),
    cause: words[beat * BEAT_WORDS + Beat.cause] as number,
  };
  spellOut(world, beat, message, true);
  return [message];
}

/** Sets the timestamps that Nagle's algorithm and delayed ACKs depend on. */
function setTimes({ net, resting }: World, beat: number, out: number): void {
  const { words, times } = resting.beats;
  const stage = words[beat * BEAT_WORDS + Beat.stage];
  const isPing = words[beat * BEAT_WORDS + Beat.type] === MessageType.ping;
  if (isPing && stage === Stage.owed) return;
  const arrivalUs = times[beat * BEAT_TIMES + BeatTime.arrivalUs] as number;
  const [there, back] = [out * SOCKET_TIMES, (out + 1) * SOCKET_TIMES];
  const isAnswered = !isPing && stage !== Stage.owed;
  const hasArrived = !isPing || stage === Stage.waiting;
  net.times[(isAnswered ? back : there) + Time.lastArrivalUs] = arrivalUs;
  net.times[there + Time.ackDueUs] = hasArrived
    ? (times[beat * BEAT_TIMES + BeatTime.ackUs] as number)
    : Infinity;
  if (hasArrived && !isAnswered) net.times[back + Time.lastReceivedUs] = arrivalUs;
}

function putInOutbox(world: World, beat: number, socket: number, messages: Heartbeat): void {
  const { words } = world.net;
  const row = socket * SOCKET_WORDS;
  const { outbox } = clusterOf(world.servers[words[row + Word.process] as number] as ServerState);
  outbox[outbox.indexOf(beat)] = { socket, messages };
  words[row + Word.bits] = (words[row + Word.bits] as number) | SocketBit.owed;
  world.resting.beats.giveBack(beat);
}

function putOnWire(world: World, beat: number, socket: number, write: Heartbeat): void {
  const { net } = world;
  const { beats } = world.resting;
  const row = beat * BEAT_WORDS;
  const stage = beats.words[row + Beat.stage];
  const segment = takeSegment(net, write[0].bytes, write);
  net.words[socket * SOCKET_WORDS + Word.queuedBytes] = write[0].bytes;
  net.segSentUs[segment] = beats.times[beat * BEAT_TIMES + BeatTime.sentUs] as number;
  if (stage === Stage.lost || stage === Stage.abandoned)
    return stallAgain(world, beat, socket, segment);
  if (stage === Stage.waiting) {
    const bits = (socket ^ 1) * SOCKET_WORDS + Word.bits;
    appendSegment(net, socket ^ 1, Word.recvHead, segment);
    net.words[bits] = (net.words[bits] as number) | SocketBit.listed;
  }
  // From now on, the row forwards its pending event or ready-list entry to the socket.
  beats.words[row + Beat.stage] = Stage.woken;
  beats.words[row + Beat.socket] = socket;
  beats.words[row + Beat.generation] = generationOf(net, socket);
  beats.words[row + Beat.segment] = segment;
}

function stallAgain(world: World, beat: number, socket: number, segment: number): void {
  const { beats } = world.resting;
  const time = (name: number): number => beats.times[beat * BEAT_TIMES + name] as number;
  const sinceUs = time(BeatTime.arrivalUs);
  resumeStall(world, socket, segment, sinceUs, time(BeatTime.ackUs) - sinceUs);
  if (beats.stageOf(beat) === Stage.abandoned) resumeFin(world, socket, time(BeatTime.closedUs));
  beats.giveBack(beat);
}
