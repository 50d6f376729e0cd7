/**
 * The life cycle of one operation of a cluster-aware client: routing by the slot cache,
 * redirections, errors and back-off, until it gets a reply or gives up.
 *
 * The reaction to each failure is defined by data (`ClientPolicy.ts`). In all clients, MOVED updates the
 * slot and ASK is followed once with ASKING.
 */
import { nextBelow } from '../../base/random.ts';
import { EventKind } from '../kernel/EventKind.ts';
import type { World } from '../kernel/World.ts';
import type { Command } from '../server/dispatch/Command.ts';
import type { Reply } from '../server/resp/Reply.ts';
import { anyEndpoint } from './ClientsState.ts';
import { clientOf } from './clientOf.ts';
import { clientTimeoutUs, policyOf } from './policyOf.ts';
import { pauseUs, type TransientError, type Pause } from './ClientPolicy.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import { redirectedTo } from '../connections/endpoints.ts';
import { NO_TAG, queueOn, serveConnections, type DownReason } from '../connections/connections.ts';
import { ASKING, getCommand, READONLY, setCommand } from './keys.ts';
import { keySlotOf } from '../keyspace/workloadKeys.ts';
import { routeOperationsWith, scheduleBatch } from './batches.ts';
import { noteError, noteOk, noteRedirect } from './metrics.ts';
import type { ClientCommand } from './interruptions.ts';
import {
  applyMoved,
  noteLostNode,
  refreshIfOld,
  requestRefresh,
  slotGroup,
  type SlotGroup,
} from './slotCache.ts';
import { parkedOperations } from './sentinel/parked.ts';
import { excludeReplica, leaveReplica, routeViaSentinel } from './sentinel/routing.ts';
import { onTimer, timerSlot, TimerKind } from '../connections/timers.ts';
import { waitCommand, waitingOp, waitTag } from './waitTags.ts';
import { writeObserver } from './writeObserver.ts';
import { connectClient } from './logins.ts';
import { onLoadingCheckReply, startLoadingCheck } from './loadingCheck.ts';

/**
 * Delay before retrying an operation that was redirected to an unusable address or is in a
 * redirection loop.
 */
const REDIRECTED: Pause = { fixed: 100 };
/** How often a pending retry checks whether the slot map has been refreshed, in µs. */
const POLL_US = 5_000;
/**
 * Maximum value of an operation's retry counter, which is stored in one byte (`Workload.tries`).
 */
const TRIES_COUNTED = 255;

/** Sends an operation to the node that serves its slot according to the slot cache. */
function routeOperation(world: World, op: number): void {
  const { load, stream, asksSentinels } = world.clients;
  if (asksSentinels) return routeViaSentinel(world, op);
  if (load.setup.library !== undefined) refreshIfOld(world);
  const group = groupFor(world, op);
  if (group === undefined) {
    requestRefresh(world, -1);
    return sendOperation(world, op, anyEndpoint(world, -1), false);
  }
  const { replicas } = group;
  if (load.isWrite[op] === 1 || !load.setup.readFromReplicas || replicas.length === 0)
    return sendOperation(world, op, group.master, false);
  const replica = replicas.length === 1 ? 0 : nextBelow(world.random, stream, replicas.length);
  sendOperation(world, op, replicas[replica] as number, true);
}

/**
 * The master and replicas that serve the key. With several independent masters, each client uses
 * the master that it is configured for.
 */
function groupFor(world: World, op: number): SlotGroup | undefined {
  const { load, cache, searches } = world.clients;
  if (searches.length > 1) return cache.groups[clientOf(load, op) % searches.length];
  return slotGroup(world, keySlotOf(load.key[op] as number));
}

function sendOperation(world: World, op: number, endpoint: number, isReadOnly: boolean): void {
  const conn = clientConnection(world, op, endpoint);
  if (isReadOnly && !conn.isReadOnly) {
    conn.isReadOnly = true;
    queueOn(conn, READONLY, NO_TAG);
  }
  queueOn(conn, commandOf(world, op), op);
  const { load } = world.clients;
  if (load.setup.waitMs === undefined || load.isWrite[op] === 0) return;
  load.waited[op] = 0;
  queueOn(conn, waitCommand(load.setup.waitMs), waitTag(op));
}

function clientConnection(world: World, op: number, endpoint: number): Connection {
  const { load, conns } = world.clients;
  const client = clientOf(load, op);
  const mine = load.conns[client] as number[];
  const known = mine[endpoint];
  if (known !== undefined && known >= 0) return conns[known] as Connection;
  const conn = connectClient(world, ConnUse.workload, client, endpoint);
  while (mine.length < endpoint) mine.push(-1);
  mine[endpoint] = conn.index;
  if (policyOf(world).waitsForLoading === true) startLoadingCheck(world, conn);
  return conn;
}

function commandOf(world: World, op: number): Command {
  const { load } = world.clients;
  const key = load.key[op] as number;
  if (load.isWrite[op] === 0) return getCommand(key);
  return setCommand(key, load.write[op] as number, load.setup.valueBytes);
}

function onReply(world: World, conn: Connection, op: number, reply: Reply): void {
  if (op < 0) return onWaited(world, conn, op, reply);
  if (typeof reply === 'object' && reply !== null && 'error' in reply)
    return onError(world, conn, op, reply.error);
  const { load } = world.clients;
  if (load.isWrite[op] === 1 && load.setup.waitMs !== undefined) {
    load.waited[op] = conn.index + 1;
    return;
  }
  const key = load.key[op] as number;
  noteOk(world, keySlotOf(key), load.startedUs[op] as number, load.isWrite[op] === 1);
  const write = load.write[op] as number;
  if (load.isWrite[op] === 1) writeObserver.current.acked(world, write, key);
  else
    writeObserver.current.read(
      world,
      key,
      write,
      typeof reply === 'string' ? reply : null,
      conn.endpoint,
    );
  finish(world, op);
}

/** Handles the reply to WAIT. If no replica has the write, the client treats it as failed. */
function onWaited(world: World, conn: Connection, tag: number, reply: Reply): void {
  const { load } = world.clients;
  const op = tag === NO_TAG ? -1 : waitingOp(load.waited, conn, tag);
  if (op < 0) return;
  load.waited[op] = 0;
  const slot = keySlotOf(load.key[op] as number);
  if (typeof reply !== 'number' || reply === 0) {
    noteError(world, failedCommand(world, op), false);
    return giveUp(world, op);
  }
  noteOk(world, slot, load.startedUs[op] as number, true);
  writeObserver.current.acked(world, load.write[op] as number, load.key[op] as number);
  finish(world, op);
}

function onError(world: World, conn: Connection, op: number, text: string): void {
  const tries = countTry(world, op, 1);
  const code = text.slice(0, text.indexOf(' '));
  if (code === 'MOVED' || code === 'ASK') return onRedirect(world, conn, op, code, text);
  noteError(world, failedCommand(world, op), false, code);
  if (code === 'READONLY' && world.clients.asksSentinels) leaveReplica(world, conn.owner);
  const retry = policyOf(world).replies[code as TransientError];
  if (retry === undefined || tries >= retry.tries) return giveUp(world, op);
  if (retry.refreshes === true) requestRefresh(world, conn.endpoint, conn.owner);
  backOff(world, op, retry.pause, tries);
}

/**
 * Adds `by` to an operation's failure count.
 *
 * @returns the operation's number of failures so far
 */
function countTry({ clients: { load } }: World, op: number, by: number): number {
  const tries = Math.min((load.tries[op] as number) + by, TRIES_COUNTED);
  load.tries[op] = tries;
  return tries;
}

/** Handles `MOVED <slot> <endpoint>` or `ASK <slot> <endpoint>`. */
function onRedirect(
  world: World,
  conn: Connection,
  op: number,
  code: 'MOVED' | 'ASK',
  text: string,
): void {
  const { load } = world.clients;
  const [, slotText = '', address = ''] = text.split(' ');
  noteRedirect(world, code === 'ASK' ? 'ask' : 'moved', Number(slotText), conn.endpoint);
  const tries = load.tries[op] as number;
  const { redirections, redirectionsPause = Infinity } = policyOf(world);
  if (tries >= redirections) {
    noteError(world, failedCommand(world, op), false, code);
    return giveUp(world, op);
  }
  const target = redirectedTo(world.clients, address, conn.endpoint);
  if (target < 0) return backOff(world, op, REDIRECTED, tries);
  if (code === 'ASK') {
    queueOn(clientConnection(world, op, target), ASKING, NO_TAG);
    return sendOperation(world, op, target, false);
  }
  applyMoved(world, Number(slotText), target, conn.endpoint);
  if (tries >= redirectionsPause) backOff(world, op, REDIRECTED, tries);
  else sendOperation(world, op, target, false);
}

function onDown(world: World, conn: Connection, reason: DownReason, tags: readonly number[]): void {
  // Copy the connection's fields first, because a slot map refresh may reuse this entry of the
  // connection table.
  const { owner, endpoint, index } = conn;
  const { load } = world.clients;
  const mine = load.conns[owner];
  if (mine !== undefined && mine[endpoint] === index) mine[endpoint] = -1;
  if (world.clients.asksSentinels) excludeReplica(world, owner, endpoint);
  if (tags.length === 0) return;
  const { lost } = policyOf(world);
  const waiting = tags.map((tag) => (tag < 0 ? waitingOp(load.waited, conn, tag) : -1));
  if (lost.refreshes === true && lost.dials === undefined) requestRefresh(world, endpoint, owner);
  if (reason === 'refused' || reason === 'connectTimeout') noteLostNode(world, endpoint);
  for (const [at, tag] of tags.entries()) {
    const op = waiting[at] as number;
    if (tag >= 0) onLost(world, tag, endpoint, reason);
    else if (op >= 0) {
      // The master accepted the write, but the client does not know whether a replica has it.
      noteError(world, failedCommand(world, op), reason === 'timeout');
      giveUp(world, op);
    }
  }
}

/** Handles the loss of an operation's connection before a reply arrived. */
function onLost(world: World, op: number, endpoint: number, reason: DownReason): void {
  const { load } = world.clients;
  const { lost, resends } = policyOf(world);
  const { dials = 1, giveUpMs = Infinity } = lost;
  const hasLeft = reason === 'closed' || reason === 'timeout';
  const before = load.tries[op] as number;
  // Some client libraries try to connect several times (`dials`) before they count one retry of the
  // command. Losing an established connection always counts as a full retry.
  const tries = countTry(world, op, hasLeft ? dials - (before % dials) : 1);
  const isTimeout = reason === 'timeout' || reason === 'connectTimeout';
  const isWrite = load.isWrite[op] === 1;
  const isResent = !hasLeft || resends === 'everything' || (resends === 'reads' && !isWrite);
  const isLate = world.nowUs - (load.startedUs[op] as number) >= giveUpMs * 1000;
  const isRetried = isResent && !isLate && tries < lost.tries * dials;
  noteError(world, { ...failedCommand(world, op), isRetried }, isTimeout);
  if (!isRetried) return giveUp(world, op);
  if (tries % dials !== 0) return backOff(world, op, lost.dialPause ?? lost.pause, 1);
  if (lost.refreshes === true) requestRefresh(world, endpoint, clientOf(load, op));
  backOff(world, op, lost.pause, tries / dials);
}

/**
 * Schedules the retry of a failed operation.
 *
 * @param tries the number of failures so far; some client libraries wait longer after each failure
 */
function backOff(world: World, op: number, pause: Pause, tries: number): void {
  const { load } = world.clients;
  const client = clientOf(load, op);
  const waiting = load.waiting[client] as number[];
  waiting.push(op);
  if (waiting.length > 1) return;
  const { random } = world;
  retryIn(
    world,
    client,
    pauseUs(pause, tries, (below) => nextBelow(random, load.stream, below)),
  );
}

function retryIn(world: World, client: number, waitUs: number): void {
  const { load, process } = world.clients;
  const slot = timerSlot(TimerKind.retry, client);
  world.wheel.push(world.nowUs + waitUs, EventKind.clientTimer, process, slot, load.generation);
}

/**
 * Retries the operation on the slot's owner or on a random master, depending on the client policy.
 * If the random master redirects the operation, that uses up one attempt.
 */
function retry(world: World, op: number): void {
  const { cache, load, stream } = world.clients;
  if (policyOf(world).retriesAt === 'owner' || cache.groups.length === 0)
    return routeOperation(world, op);
  const group = cache.groups[nextBelow(world.random, stream, cache.groups.length)] as SlotGroup;
  sendOperation(world, op, group.master, load.isWrite[op] === 0 && load.setup.readFromReplicas);
}

function failedCommand({ clients: { load } }: World, op: number): ClientCommand {
  const slot = keySlotOf(load.key[op] as number);
  return { slot, startedUs: load.startedUs[op] as number, isWrite: load.isWrite[op] === 1 };
}

function giveUp(world: World, op: number): void {
  const { load } = world.clients;
  if (load.isWrite[op] === 1) {
    world.clients.metrics.failedWrites++;
    writeObserver.current.abandoned(world, load.write[op] as number);
  }
  finish(world, op);
}

function finish(world: World, op: number): void {
  const { load } = world.clients;
  const client = clientOf(load, op);
  const left = (load.left[client] as number) - 1;
  load.left[client] = left;
  load.startedUs[op] = -1;
  if (left === 0) scheduleBatch(world, client);
}

onTimer(TimerKind.retry, (world, client, generation) => {
  const { load } = world.clients;
  if (generation !== load.generation) return;
  if (policyOf(world).awaitsMap && world.clients.cache.isRefreshing)
    return retryIn(world, client, POLL_US);
  const ops = load.waiting[client] as number[];
  load.waiting[client] = [];
  for (const op of ops) retry(world, op);
});
routeOperationsWith(routeOperation);
parkedOperations.current = {
  send: (world, op, endpoint) => sendOperation(world, op, endpoint, false),
  lose: (world, op) => onLost(world, op, -1, 'refused'),
  giveUp: (world, op) => {
    noteError(world, failedCommand(world, op), false);
    giveUp(world, op);
  },
};
serveConnections(ConnUse.workload, {
  onReply,
  onCheckReply: onLoadingCheckReply,
  onDown,
  timeoutUs: clientTimeoutUs,
});
