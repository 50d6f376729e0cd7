/**
 * The clients of the recorded reshards: each reads and writes, one key or two of one slot, an operation at a time, and
 * keeps a slot map of its own, which MOVED corrects by one slot or renews as a whole.
 */
import { nextBelow, randomStream } from '../../base/random.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import { flushConnections, NO_TAG, queueOn, serveConnections } from '../connections/connections.ts';
import { endpointAt, redirectedTo } from '../connections/endpoints.ts';
import { onTimer, timerSlot, TimerKind } from '../connections/timers.ts';
import { EventKind } from '../kernel/EventKind.ts';
import type { World } from '../kernel/World.ts';
import { keySlot } from '../keyspace/keySlot.ts';
import { asCommand } from '../server/Command.ts';
import type { Reply } from '../server/Reply.ts';
import { ASKING } from './keys.ts';
import { connectClient } from './logins.ts';

/** Before an operation that was refused is tried again. */
const RETRY_US = 1_000;

export interface MixedOptions {
  readonly clients: number;
  /** From an answer to the next operation, µs. */
  readonly thinkUs: number;
  /** Slots 0 up to this one, exclusive, are used alike. */
  readonly slots: number;
  readonly keysPerSlot: number;
  readonly valueBytes: number;
  /** The part of the slot map that MOVED renews. */
  readonly refresh: 'slot' | 'all';
}

interface MixedClient {
  /** Endpoint of each slot, as far as this client knows. */
  readonly map: Int16Array;
  /** Connection row to each endpoint; missing = none. */
  readonly conns: Map<number, number>;
  argv: readonly string[];
  slot: number;
  startedUs: number;
}

/** The outcomes of the operations. */
export interface MixedTally {
  done: number;
  /** Among them those with two keys. */
  multiKey: number;
  /** Redirections and errors by their first word, each with its moments. */
  readonly errors: Map<string, number[]>;
  readonly latenciesUs: number[];
}

interface MixedState extends MixedTally {
  readonly options: MixedOptions;
  readonly stream: number;
  readonly clients: readonly MixedClient[];
  isStopped: boolean;
}

declare module './ClientsState.ts' {
  interface ClientsState {
    /** Absent until an experiment starts them. */
    mixed?: MixedState;
  }
}

/** A short word of each slot, as far as they were looked for. */
const tags = new Map<number, string>();
let tried = 0;

/** Key of a slot: the slot's own tag, then a number. */
export function keyOfSlot(slot: number, number: number): string {
  while (!tags.has(slot)) {
    const tag = String(tried++);
    const found = keySlot(tag);
    if (!tags.has(found)) tags.set(found, tag);
  }
  return `{${tags.get(slot)}}${number}`;
}

/** Starts them; `owners` is the endpoint of each slot. */
export function startMixedClients(
  world: World,
  options: MixedOptions,
  owners: readonly number[],
): void {
  const clients = Array.from({ length: options.clients }, (): MixedClient => ({
    map: Int16Array.from(owners),
    conns: new Map(),
    argv: [],
    slot: 0,
    startedUs: 0,
  }));
  const stream = randomStream(world.random, 'mixed');
  const tally = { done: 0, multiKey: 0, errors: new Map(), latenciesUs: [] };
  world.clients.mixed = { options, stream, clients, isStopped: false, ...tally };
  for (const client of clients.keys())
    arm(world, client, nextBelow(world.random, stream, options.thinkUs));
}

/** No further operations. */
export function stopMixedClients(world: World): MixedTally {
  const state = stateOf(world);
  state.isStopped = true;
  return state;
}

function stateOf(world: World): MixedState {
  return world.clients.mixed as MixedState;
}

function arm(world: World, index: number, waitUs: number): void {
  const slot = timerSlot(TimerKind.mixed, index);
  world.wheel.push(world.nowUs + waitUs, EventKind.clientTimer, world.clients.process, slot, 0);
}

onTimer(TimerKind.mixed, (world, index) => {
  const state = stateOf(world);
  const client = state.clients[index] as MixedClient;
  if (client.argv.length > 0) return sendTo(world, index, client.map[client.slot] as number);
  if (state.isStopped) return;
  client.slot = nextBelow(world.random, state.stream, state.options.slots);
  client.argv = drawCommand(world, state, client.slot);
  client.startedUs = world.nowUs;
  sendTo(world, index, client.map[client.slot] as number);
});

/** Half of them GET, three in ten SET, one in ten each MGET and MSET of two keys. */
function drawCommand({ random }: World, state: MixedState, slot: number): readonly string[] {
  const { keysPerSlot, valueBytes } = state.options;
  const draw = nextBelow(random, state.stream, 10);
  const first = nextBelow(random, state.stream, keysPerSlot);
  const key = keyOfSlot(slot, first);
  const value = 'x'.repeat(valueBytes);
  if (draw < 5) return ['GET', key];
  if (draw < 8) return ['SET', key, value];
  const apart = 1 + nextBelow(random, state.stream, Math.max(1, keysPerSlot - 1));
  const other = keyOfSlot(slot, (first + apart) % keysPerSlot);
  return draw === 8 ? ['MGET', key, other] : ['MSET', key, value, other, value];
}

const OPERATION = 0;
const MAP = 1;

function sendTo(world: World, index: number, endpoint: number, isAsking = false): void {
  const conn = connectionTo(world, index, endpoint);
  if (isAsking) queueOn(conn, ASKING, NO_TAG);
  queueOn(conn, asCommand((stateOf(world).clients[index] as MixedClient).argv), OPERATION);
  flushConnections(world);
}

function connectionTo(world: World, index: number, endpoint: number): Connection {
  const { conns } = stateOf(world).clients[index] as MixedClient;
  const known = world.clients.conns[conns.get(endpoint) ?? -1];
  if (known !== undefined) return known;
  const conn = connectClient(world, ConnUse.mixed, index, endpoint);
  conns.set(endpoint, conn.index);
  return conn;
}

function onReply(world: World, conn: Connection, tag: number, reply: Reply): void {
  const index = conn.owner;
  const state = stateOf(world);
  const client = state.clients[index] as MixedClient;
  if (tag === MAP) {
    learnMap(world, client, reply);
    return sendTo(world, index, client.map[client.slot] as number);
  }
  if (tag !== OPERATION) return;
  if (typeof reply === 'object' && reply !== null && 'error' in reply)
    return onError(world, index, conn.endpoint, reply.error);
  state.done++;
  if (client.argv[0]?.startsWith('M') === true) state.multiKey++;
  state.latenciesUs.push(world.nowUs - client.startedUs);
  client.argv = [];
  arm(world, index, state.options.thinkUs);
}

function onError(world: World, index: number, askedAt: number, text: string): void {
  const state = stateOf(world);
  const { map, slot } = state.clients[index] as MixedClient;
  const [code = '', , address = ''] = text.split(' ');
  const moments = state.errors.get(code);
  if (moments === undefined) state.errors.set(code, [world.nowUs]);
  else moments.push(world.nowUs);
  if (code !== 'MOVED' && code !== 'ASK') return arm(world, index, RETRY_US);
  const target = redirectedTo(world.clients, address, askedAt);
  if (code === 'ASK') return sendTo(world, index, target, true);
  map[slot] = target;
  if (state.options.refresh === 'slot') return sendTo(world, index, target);
  queueOn(connectionTo(world, index, target), asCommand(['CLUSTER', 'SLOTS']), MAP);
  flushConnections(world);
}

/** Rows of CLUSTER SLOTS: first and last slot, then the master's address. */
function learnMap({ clients }: World, { map }: MixedClient, reply: Reply): void {
  for (const row of reply as readonly (readonly [number, number, readonly [string, number]])[]) {
    const [first, last, [ip, port]] = row;
    map.fill(endpointAt(clients, ip, port), first, Math.min(last, SLOT_COUNT - 1) + 1);
  }
}

/** The operation is tried again, at the node that the map names. */
function onDown(world: World, conn: Connection, _reason: unknown, lost: readonly number[]): void {
  const { conns } = stateOf(world).clients[conn.owner] as MixedClient;
  if (conns.get(conn.endpoint) === conn.index) conns.delete(conn.endpoint);
  if (lost.length > 0) arm(world, conn.owner, RETRY_US);
}

serveConnections(ConnUse.mixed, { onReply, onDown, timeoutUs: 0 });
