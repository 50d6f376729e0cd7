/**
 * Writes that are known by their place: the replication history in which they were executed, and how far it
 * had come before them. Values of recorded traffic, of a console and of real programs name nobody.
 *
 * Here is who sent them and what was answered; `settlePlaced.ts` finds out what became of them.
 */
import type { NamedWrite } from '../../protocol/WriteNews.ts';
import type { ReplayEnd } from '../clients/writeObserver.ts';
import { armTick } from '../connections/connections.ts';
import { ConnUse } from '../connections/Connection.ts';
import type { World } from '../kernel/World.ts';
import { keySlot } from '../keyspace/keySlot.ts';
import { SOCKET_WORDS, Word } from '../network/Network.ts';
import type { Call } from '../server/CommandSpec.ts';
import { nameWrites, tellAcked } from './namedWrites.ts';
import { isCutOff, nowMs } from './reigns.ts';

/** Circumstances of writes: where and when they were executed, and by whom. */
export interface Place {
  readonly slot: number;
  readonly history: string;
  /** Offset before the write. */
  readonly offset: number;
  readonly process: number;
  readonly reign: number;
  readonly client: number;
  readonly isCut: boolean;
  readonly atMs: number;
  /** More than one is a transaction. */
  readonly writes: number;
}

/** Sent by a program outside, whose answers are bytes. */
interface AwaitedPlace {
  readonly place: Place;
  /** Bytes that the program gets on this connection before the answer. */
  readonly answerAt: number;
  readonly named: readonly NamedWrite[];
}

/** Writes of one second and one history that all copies held. */
export interface KeptWrites extends Place {
  /** Offset before the last of them, and when it was executed. */
  lastOffset: number;
  lastMs: number;
  writes: number;
}

export interface PlacedWrites {
  /** Executed and not answered yet, by who sent it: a recorded connection, or `consoleSender`. */
  executed: Map<number, Place>;
  /** The same of programs outside, who may have many under way: by connection, oldest first. */
  awaited: Map<number, AwaitedPlace[]>;
  /** Acknowledged, neither kept nor lost yet; oldest first. */
  open: Place[];
  kept: KeptWrites[];
  /** Slots whose keys were handed to another master: its history tells nothing of who wrote them. */
  moved: Set<number>;
}

/** Acknowledged writes on watch; beyond, the oldest are given up, so many at a time. */
const OPEN_MAX = 100_000;
const GIVEN_UP = 10_000;

export function createPlacedWrites(): PlacedWrites {
  return { executed: new Map(), awaited: new Map(), open: [], kept: [], moved: new Set() };
}

/** A write passes the last gate: if its sender's values name no write, its place is noted. */
export function notePlace(call: Call, key: string, writes = 1): void {
  const { world, client } = call;
  const { net, clients, ledger } = world;
  const row = (client.socket ^ 1) * SOCKET_WORDS;
  // Without an answer nothing is acknowledged.
  if (client.socket < 0 || client.replies !== 'on') return;
  const ref = net.words[row + Word.ref] as number;
  if (client.outside !== null) {
    const { sentBytes, wire } = client.outside;
    const place = placeOf(call, key, writes);
    const awaited = { place, answerAt: sentBytes + wire.bytes, named: nameWrites(call, key) };
    const known = ledger.placed.awaited.get(ref);
    if (known === undefined) ledger.placed.awaited.set(ref, [awaited]);
    else known.push(awaited);
    return;
  }
  if (net.words[row + Word.process] !== clients.process) return;
  const conn = clients.conns[ref];
  // Its row may be another connection's by now: nobody waits for this answer.
  if (conn?.socket !== (client.socket ^ 1)) return;
  if (conn.use !== ConnUse.replay && conn.use !== ConnUse.console) return;
  const sender = conn.use === ConnUse.replay ? conn.owner : consoleSender(conn.owner);
  // A script inside a transaction adds to its writes.
  const isInside = client.multi !== null && call.argv.length > 1;
  const before = isInside ? (ledger.placed.executed.get(sender)?.writes ?? 0) : 0;
  ledger.placed.executed.set(sender, placeOf(call, key, before + writes));
}

function placeOf({ world, server, client }: Call, key: string, writes: number): Place {
  const { net, ledger } = world;
  const { replId, masterReplOffset, backlog } = server.replication;
  return {
    slot: keySlot(key),
    history: replId,
    // Without a backlog offsets stand still: the whole history holds the write.
    offset: backlog === null ? masterReplOffset - 1 : masterReplOffset,
    process: server.process,
    client: client.id,
    reign: ledger.reigns.current[server.process] as number,
    isCut: net.faults.length > 0 && isCutOff(world, server.process),
    atMs: nowMs(world),
    writes,
  };
}

/** Consoles stand below the recorded connections. */
function consoleSender(console: number): number {
  return -1 - console;
}

export function onReplayed(world: World, sender: number, end: ReplayEnd): void {
  const { executed } = world.ledger.placed;
  const place = executed.get(sender);
  if (place === undefined) return;
  executed.delete(sender);
  endPlace(world, place, end);
}

export function onTyped(world: World, console: number, end: ReplayEnd): void {
  onReplayed(world, consoleSender(console), end);
}

/** A program outside was sent `pieces`, behind `before` earlier bytes. */
export function onHeard(
  world: World,
  conn: number,
  before: number,
  pieces: readonly string[],
): void {
  const awaited = world.ledger.placed.awaited.get(conn);
  if (awaited === undefined) return;
  let answered = 0;
  let [piece, start] = [0, before];
  for (const { place, answerAt, named } of awaited) {
    while (piece < pieces.length && answerAt >= start + (pieces[piece] as string).length)
      start += (pieces[piece++] as string).length;
    const text = pieces[piece];
    if (text === undefined) break;
    // An error's first byte; nothing else begins so.
    endPlace(world, place, text.charAt(answerAt - start) === '-' ? 'refused' : 'acked', named);
    answered++;
  }
  if (answered === awaited.length) world.ledger.placed.awaited.delete(conn);
  else awaited.splice(0, answered);
}

/** A program's connection is gone: what it has not been answered, it will not be. */
export function onHungUp(world: World, conn: number): void {
  const { awaited } = world.ledger.placed;
  for (const { place } of awaited.get(conn) ?? []) endPlace(world, place, 'unheard');
  awaited.delete(conn);
}

function endPlace(world: World, place: Place, end: ReplayEnd, named?: readonly NamedWrite[]): void {
  const { ledger } = world;
  if (end === 'refused') return;
  if (end === 'unheard') {
    ledger.unknown += place.writes;
    return;
  }
  const isUnchanged = hasChangedNothing(world, place);
  // A transaction that changed nothing did not take place: a key that it watched had changed.
  if (isUnchanged && place.writes > 1) return;
  ledger.acked += place.writes;
  if (isUnchanged) {
    ledger.kept += place.writes;
    return;
  }
  ledger.placed.open.push(place);
  if (named !== undefined) tellAcked(world, place, named);
  // Without a workload nobody may be looking.
  armTick(world, world.clients);
  if (ledger.placed.open.length > OPEN_MAX)
    for (const { writes } of ledger.placed.open.splice(0, GIVEN_UP)) ledger.unknown += writes;
}

/** Like SADD of a member that is there: nothing can be lost of it. */
function hasChangedNothing(world: World, { process, reign, client, offset }: Place): boolean {
  if (world.ledger.reigns.current[process] !== reign) return false;
  return world.servers[process]?.clients.get(client)?.writeOffset === offset;
}
