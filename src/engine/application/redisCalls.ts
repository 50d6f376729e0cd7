/** Sends a request's commands over its own connections. It follows redirects, and repeats nothing else. */
import { ASKING } from '../clients/keys.ts';
import { connectClient } from '../clients/logins.ts';
import { noteRedirect } from '../clients/metrics.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import { NO_TAG, queueOn, releaseConnection, type DownReason } from '../connections/connections.ts';
import { nodeAt, redirectedTo } from '../connections/endpoints.ts';
import type { World } from '../kernel/World.ts';
import { asCommand } from '../server/dispatch/Command.ts';
import { isError, type Reply } from '../server/resp/Reply.ts';
import {
  applicationOf,
  instanceAt,
  type Link,
  type PendingCall,
  type Refusal,
  type Request,
} from './ApplicationState.ts';
import { keysOfCall } from './commandFacts.ts';
import { observeFailure, observeSuccess, slotOf, unavailableCode } from './observeCall.ts';
import type { Answer } from './program/Invocation.ts';
import type { RedisCall } from './program/readCall.ts';
import { resultOf } from './resultOf.ts';
import { doubtRoutes, findEndpoint, noteMoved } from './routes.ts';
import { isClusterWorld } from '../kernel/LabDeployment.ts';

/** ioredis's default for `maxRedirections`. */
const REDIRECTS_MAX = 16;

/** These are the messages of ioredis and Node. */
const DOWN_TEXTS: Readonly<Record<DownReason, string>> = {
  refused: 'connect ECONNREFUSED',
  connectTimeout: 'connect ETIMEDOUT',
  closed: 'Connection is closed.',
  timeout: 'Command timed out',
};

/** @returns null, or the reason why the call cannot be sent */
export function sendCall(world: World, pending: PendingCall, call: RedisCall): Refusal | null {
  const { request, step } = pending;
  const { target } = call;
  const { acked } = applicationOf(world);
  step.keys = keysOfCall(world, call);
  pending.expected = step.keys.flatMap((key) => acked.get(key) ?? []);
  const watched = request.watchLinks.get(target);
  const name = nameOf(call);
  if (call.isTransaction || name === 'unwatch') request.watchLinks.delete(target);
  const needsWatched = call.isTransaction || name === 'watch' || name === 'unwatch';
  const previous = step.keys.length === 0 ? request.lastLinks.get(target) : undefined;
  const pinned = (needsWatched ? watched : undefined) ?? previous;
  if (pinned !== undefined && pinned.conn < 0) {
    // The program learns here that its WATCH was lost, so it can start again.
    if (needsWatched) request.watchLinks.delete(target);
    return { kind: 'connection', text: DOWN_TEXTS.closed };
  }
  const endpoint =
    pinned?.endpoint ?? findEndpoint(world, request.instance, target, slotOf(world, step));
  if (typeof endpoint !== 'number') {
    doubtRoutes(world, request.instance);
    return endpoint;
  }
  if (pinned === undefined && !target.startsWith('node ')) pending.redirectsLeft = REDIRECTS_MAX;
  sendTo(world, pending, endpoint, false);
  return null;
}

function nameOf({ commands, isTransaction }: RedisCall): string {
  return isTransaction ? 'exec' : (commands[0]?.[0]?.toLowerCase() ?? '');
}

function sendTo(world: World, pending: PendingCall, endpoint: number, isAsking: boolean): void {
  const { request, step } = pending;
  const call = step.call as RedisCall;
  const link = linkTo(world, request, endpoint);
  const conn = world.clients.conns[link.conn] as Connection;
  if (call.target === 'replica' && isClusterWorld(world) && !conn.isReadOnly) {
    conn.isReadOnly = true;
    queueOn(conn, asCommand(['READONLY']), NO_TAG);
  }
  if (isAsking) queueOn(conn, ASKING, NO_TAG);
  const lines = call.isTransaction ? [['multi'], ...call.commands, ['exec']] : call.commands;
  for (const argv of lines) queueOn(conn, { ...asCommand(argv), callId: step.id }, step.id);
  pending.link = link;
  pending.repliesLeft = lines.length;
  pending.firstError = null;
  request.lastLinks.set(call.target, link);
  if (nameOf(call) === 'watch') request.watchLinks.set(call.target, link);
  step.node = nodeAt(world, endpoint);
  if (step.node >= 0) instanceAt(world, request.instance).sentUs.set(step.node, world.nowUs);
}

function linkTo(world: World, request: Request, endpoint: number): Link {
  const known = request.links.find((link) => link.endpoint === endpoint);
  if (known !== undefined) return known;
  const { number, instance } = request;
  const conn = connectClient(world, ConnUse.application, number, endpoint, instance);
  const link = { endpoint, conn: conn.index };
  request.links.push(link);
  return link;
}

/** @returns the call's result, or null if it needs further replies */
export function takeReply(world: World, pending: PendingCall, reply: Reply): Answer | null {
  const { step, request } = pending;
  if (isError(reply)) pending.firstError ??= reply.error;
  if (--pending.repliesLeft > 0) return null;
  if (isError(reply)) {
    const error = pending.firstError ?? reply.error;
    if (followRedirect(world, pending, error)) return null;
    const code = unavailableCode(error);
    step.error = code === null ? 'command' : 'unavailable';
    if (code !== null) {
      observeFailure(world, pending, code, false);
      doubtRoutes(world, request.instance);
    }
  } else observeSuccess(world, pending);
  return resultOf(step.call as RedisCall, reply);
}

function followRedirect(world: World, pending: PendingCall, error: string): boolean {
  const [, code, slot, address = ''] = /^(MOVED|ASK) (\d+) (\S+)$/.exec(error) ?? [];
  if (code === undefined || pending.redirectsLeft === 0) return false;
  const { endpoint } = pending.link as Link;
  const next = redirectedTo(world.clients, address, endpoint);
  if (next < 0) return false;
  pending.redirectsLeft--;
  noteRedirect(world, code === 'ASK' ? 'ask' : 'moved', Number(slot), endpoint);
  if (code === 'MOVED') noteMoved(world, pending.request.instance, Number(slot), next);
  sendTo(world, pending, next, code === 'ASK');
  return true;
}

export function noteLinkLost(world: World, request: Request, conn: number): void {
  for (const link of request.links) if (link.conn === conn) link.conn = -1;
  request.links = request.links.filter((link) => link.conn >= 0);
  doubtRoutes(world, request.instance);
}

export function failUnanswered(world: World, pending: PendingCall, reason: DownReason): Answer {
  pending.step.error = 'connection';
  observeFailure(world, pending, '', reason === 'timeout' || reason === 'connectTimeout');
  return { error: DOWN_TEXTS[reason] };
}

export function closeLinks(world: World, { links }: Request): void {
  for (const { conn } of links.splice(0))
    releaseConnection(world, world.clients, world.clients.conns[conn] as Connection);
}
