/** Sends a client's commands over its own connections. It follows redirects, and repeats nothing else. */
import { ASKING } from '../clients/keys.ts';
import { noteRedirect } from '../clients/metrics.ts';
import type { Connection } from '../connections/Connection.ts';
import { NO_TAG, queueOn, type DownReason } from '../connections/connections.ts';
import { nodeAt, redirectedTo } from '../connections/endpoints.ts';
import type { World } from '../kernel/World.ts';
import { asCommand } from '../server/dispatch/Command.ts';
import { isError, type Reply } from '../server/resp/Reply.ts';
import {
  applicationOf,
  instanceAt,
  type PendingCall,
  type CommandRefusal,
} from './ApplicationState.ts';
import type { BatchRoute } from './batchRoutes.ts';
import { routingKeysOf } from './commandFacts.ts';
import { observeFailure, observeSuccess, unavailableCode } from './observeCall.ts';
import type { RedisCall } from './program/readCall.ts';
import { resultOf, textOf } from './resultOf.ts';
import { doubtRoutes, drawSlot, findEndpoint, noteMoved } from './routes.ts';
import { findKeptRoute, keepRoute, leaveRoute, noteSentOnRoute } from './keptRoutes.ts';
import { linksOf, linkTo } from './links.ts';
import { nameOfCall, type ApplicationStep } from './ApplicationStep.ts';
import { takeStepFault } from './pendingCalls.ts';
import { setTimer } from './setTimer.ts';
import { TimerKind } from '../connections/timers.ts';
import type { CallAnswer } from './program/messages.ts';
import { keySlot } from '../keyspace/keySlot.ts';
import type { ClientLinks, ClientLink } from './Runner.ts';
import { isClusterWorld } from '../kernel/Deployment.ts';

const CUT_US = 2_000;

const REDIRECT = /^(MOVED|ASK) (\d+) (\S+)$/;
/** These are the messages of ioredis and Node. */
export const DOWN_TEXTS: Readonly<Record<DownReason, string>> = {
  refused: 'connect ECONNREFUSED',
  connectTimeout: 'connect ETIMEDOUT',
  closed: 'Connection is closed.',
  timeout: 'Command timed out',
};

/** @returns null, or the reason why the call cannot be sent */
export function sendCall(
  world: World,
  pending: PendingCall,
  call: RedisCall,
  batch: BatchRoute | null,
): CommandRefusal | null {
  const { runner, step } = pending;
  const { target } = call;
  const { acked } = applicationOf(world);
  pending.expected = step.keys.flatMap((key) => acked.get(key) ?? []);
  const isBySlot = isClusterWorld(world) && !target.startsWith('node ');
  const needed = takeNeededLink(linksOf(runner, call.client), step, isBySlot);
  if (needed !== undefined && needed.conn < 0)
    return { kind: 'connection', text: DOWN_TEXTS.closed };
  const slot = isBySlot ? (batch?.slot ?? chooseSlot(world, call)) : 0;
  const endpoint =
    (isBySlot ? undefined : needed?.endpoint) ??
    findKeptRoute(world, pending, slot) ??
    findEndpoint(world, step.instance, target, slot);
  if (typeof endpoint !== 'number') {
    doubtRoutes(world, step.instance);
    return endpoint;
  }
  if (isBySlot && batch?.followsRedirects !== false)
    pending.redirectsLeft = call.options.redirectsMax;
  sendTo(world, pending, endpoint, false);
  noteSentOnRoute(world, pending, slot);
  return null;
}

/** Returns the connection whose earlier commands the step depends on. It may have been lost. */
function takeNeededLink(
  { watchLinks, lastLinks }: ClientLinks,
  { call, keys }: ApplicationStep,
  isBySlot: boolean,
): ClientLink | undefined {
  const { target, isTransaction } = call as RedisCall;
  const name = nameOfCall(call);
  const endsWatch = isTransaction || name === 'UNWATCH';
  const watched = endsWatch || name === 'WATCH' ? watchLinks.get(target) : undefined;
  // The program learns here that its WATCH was lost, so it can start again.
  if (endsWatch || watched?.conn === -1) watchLinks.delete(target);
  const last = keys.length === 0 && !isBySlot ? lastLinks.get(target) : undefined;
  // WAIT concerns the writes of its own connection, so on a new one it would confirm nothing.
  return watched ?? (last?.conn === -1 && !name.startsWith('WAIT') ? undefined : last);
}

function chooseSlot(world: World, { commands: [argv = []] }: RedisCall): number {
  const [key] = routingKeysOf(world, argv);
  return key === undefined ? drawSlot(world) : keySlot(key);
}

function sendTo(world: World, pending: PendingCall, endpoint: number, isAsking: boolean): void {
  const { runner, step } = pending;
  const call = step.call as RedisCall;
  const link = linkTo(world, runner, call.client, endpoint);
  const { watchLinks, lastLinks } = linksOf(runner, call.client);
  const conn = world.clients.conns[link.conn] as Connection;
  if (call.target === 'replica' && isClusterWorld(world) && !conn.isReadOnly) {
    conn.isReadOnly = true;
    queueOn(conn, asCommand(['READONLY']), NO_TAG);
  }
  if (isAsking) queueOn(conn, ASKING, NO_TAG);
  const lines = call.isTransaction ? [['multi'], ...call.commands, ['exec']] : call.commands;
  if (takeStepFault(world, step, 'loseRequest')) cutLink(world, link, step.id);
  if (link.isCut) conn.expect.push(step.id);
  else for (const argv of lines) queueOn(conn, { ...asCommand(argv), callId: step.id }, step.id);
  pending.link = link;
  pending.repliesLeft = lines.length;
  pending.errors = [];
  lastLinks.set(call.target, link);
  if (nameOfCall(call) === 'WATCH') watchLinks.set(call.target, link);
  step.node = nodeAt(world, endpoint);
  if (step.node >= 0) instanceAt(world, step.instance).sentUs.set(step.node, world.nowUs);
}

/** The call's timer closes the connection, once the earlier commands have had time for their replies. */
function cutLink(world: World, link: ClientLink, id: number): void {
  link.isCut = true;
  setTimer(world, TimerKind.applicationCall, world.nowUs + CUT_US, id);
}

/** @returns the call's result, or null if it needs further replies */
export function takeReply(world: World, pending: PendingCall, reply: Reply): CallAnswer | null {
  const { step, errors } = pending;
  const call = step.call as RedisCall;
  const position = call.commands.length + 1 - --pending.repliesLeft;
  if (isError(reply)) errors.push([position, textOf(reply.error)]);
  if (pending.repliesLeft > 0) return null;
  if (isError(reply) && followRedirect(world, pending, errors[0]?.[1] ?? '')) return null;
  const result = resultOf(call, reply);
  return 'error' in result ? { ...result, previous: errors.slice(0, -1) } : result;
}

export function observeReply(world: World, pending: PendingCall, result: CallAnswer): void {
  const code = 'error' in result ? unavailableCode(pending.errors[0]?.[1] ?? '') : null;
  (code === null ? keepRoute : leaveRoute)(world, pending);
  if (!('error' in result)) return observeSuccess(world, pending);
  pending.step.error = code === null ? 'command' : 'unavailable';
  if (code === null) return;
  observeFailure(world, pending, code, false);
  doubtRoutes(world, pending.step.instance);
}

function followRedirect(world: World, pending: PendingCall, error: string): boolean {
  const [, code, slot, address = ''] = REDIRECT.exec(error) ?? [];
  if (code === undefined || pending.redirectsLeft <= 0) return false;
  const { endpoint } = pending.link as ClientLink;
  const next = redirectedTo(world.clients, address, endpoint);
  if (next < 0) return false;
  pending.redirectsLeft--;
  noteRedirect(world, code === 'ASK' ? 'ask' : 'moved', Number(slot), endpoint);
  if (code === 'MOVED') leaveRoute(world, pending);
  if (code === 'MOVED') noteMoved(world, pending.step.instance, Number(slot), next);
  sendTo(world, pending, next, code === 'ASK');
  return true;
}

export function failUnanswered(world: World, pending: PendingCall, reason: DownReason): CallAnswer {
  pending.step.error = 'connection';
  observeFailure(world, pending, '', reason === 'timeout' || reason === 'connectTimeout');
  return { error: DOWN_TEXTS[reason], ...(pending.mayResend && { mayResend: true }) };
}
