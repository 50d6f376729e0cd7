/** Handles the replies, timeouts and lost connections of the program's calls. */
import type { World } from '../kernel/World.ts';
import { runDatabaseCall } from './database.ts';
import { isInstancePaused } from '../clients/instances.ts';
import { instanceAt, applicationOf } from './ApplicationState.ts';
import { deliver } from './wake.ts';
import { connectionAt, failConnection, linksOf } from './links.ts';
import { type Connection, ConnUse } from '../connections/Connection.ts';
import { type ApplicationStep, nameOfCall } from './ApplicationStep.ts';
import { takesJobs, blockingMs } from './commandFacts.ts';
import { reportError } from './reportError.ts';
import { setTimer } from './setTimer.ts';
import { TimerKind } from '../connections/timers.ts';
import type { Reply } from '../server/resp/Reply.ts';
import { takeReply, observeReply, failUnanswered } from './redisCalls.ts';
import { allowResends, takeResendFault } from './resends.ts';
import type { RedisCall } from './program/readCall.ts';
import { takeStepFault } from './pendingCalls.ts';
import { replyText } from './report/stepText.ts';
import type { DownReason } from '../connections/connections.ts';
import { must } from '../../../model/base/assert.ts';
import { doubtRoutes } from './routes.ts';
import { isOpen, peerHost } from '../network/sockets.ts';
import { isPoweredOff } from '../kernel/Machine.ts';
import { dropKeptRoutes, keptRouteOf, routeOnConnection } from './keptRoutes.ts';
import { instanceOfProcess } from '../kernel/Process.ts';
import { listSubscribers, failSubscriber } from './pubsub/subscribers.ts';
import { isClusterWorld } from '../kernel/Deployment.ts';

/** ioredis's default for `keepAlive`. */
const KEEPALIVE_US = 30_000_000;

export function onCallTimer(world: World, id: number): void {
  const pending = world.application?.pending.get(id);
  if (pending === undefined) return;
  const { step, link } = pending;
  // The database is outside the instance, so a pause delays only its result.
  if (step.call.kind === 'database' && pending.result === null) {
    pending.result = runDatabaseCall(world, step.call);
    step.servedUs = world.nowUs;
  }
  if (isInstancePaused(world, step.instance))
    return void instanceAt(world, step.instance).deferred.push(id);
  if (link === null) return deliver(world, pending, pending.result ?? {});
  const conn = connectionAt(world, link.conn);
  if (link.isCut) return failConnection(world, link.conn);
  reportBlockedConnection(world, conn, step);
  // ioredis's `commandTimeout` leaves the connection open.
  if ((step.call as RedisCall).options.timeoutMs !== null && conn.isUp)
    return deliver(world, pending, failUnanswered(world, pending, 'timeout'));
  const isUp = conn.isUp || keptRouteOf(world, pending) !== undefined;
  failConnection(world, link.conn, isUp ? 'timeout' : 'connectTimeout');
}

function reportBlockedConnection(
  world: World,
  { expect, head }: Connection,
  step: ApplicationStep,
): void {
  const first = applicationOf(world).pending.get(expect[head] ?? -1)?.step ?? step;
  if (first === step || !takesJobs(first.call) || blockingMs(first.call) === 0) return;
  const text = `The command timed out behind ${nameOfCall(first.call)} on the same connection. Give the blocking command its own client, with redis.duplicate().`;
  reportError(world, { text, line: step.line });
}

export function onResumed(world: World, index: number, pausedSinceUs: number): void {
  const instance = world.application?.instances[index];
  if (instance === undefined) return;
  for (const { step } of applicationOf(world).pending.values())
    if (step.instance === index) step.pause = { fromUs: pausedSinceUs, toUs: world.nowUs };
  for (const id of instance.deferred.splice(0))
    setTimer(world, TimerKind.applicationCall, world.nowUs, id);
}

export function onCallReply(world: World, conn: Connection, id: number, reply: Reply): void {
  const pending = applicationOf(world).pending.get(id);
  const result = pending && takeReply(world, pending, reply);
  if (!result) return;
  const isResend = takeResendFault(world, conn, pending);
  if (isResend || takeStepFault(world, pending.step, 'loseReply')) {
    pending.step.lostReply = replyText(pending.step.call, result);
    conn.expect.splice(conn.head, 0, id);
    if (isResend) allowResends(world, conn, pending);
    return failConnection(world, conn.index);
  }
  observeReply(world, pending, result);
  deliver(world, pending, result);
}

export function onLinkDown(
  world: World,
  conn: Connection,
  reason: DownReason,
  ids: readonly number[],
): void {
  const { index, endpoint } = conn;
  const kept = routeOnConnection(world, conn);
  if (kept !== undefined) kept.conn = -1;
  dropKeptRoutes(world, instanceOfProcess(conn.process), (one) => one === kept);
  if (kept?.isSpare) return doubtRoutes(world, instanceOfProcess(conn.process));
  const { linkOwners, pending } = applicationOf(world);
  const { runner, client } = must(linkOwners.get(index), 'an open connection has an owner');
  const state = linksOf(runner, client);
  linkOwners.delete(index);
  for (const link of state.links) if (link.conn === index) link.conn = -1;
  state.links = state.links.filter((link) => link.conn >= 0);
  if (reason !== 'timeout')
    dropKeptRoutes(
      world,
      runner.instance,
      (one) => one.client === client && one.endpoint === endpoint,
    );
  doubtRoutes(world, runner.instance);
  // Without Cluster, a real client has one connection for its commands, subscriptions and events.
  if (!isClusterWorld(world))
    for (const subscriber of listSubscribers(world, runner, client))
      failSubscriber(world, subscriber);
  for (const id of new Set(ids)) {
    const call = pending.get(id);
    if (call !== undefined) deliver(world, call, failUnanswered(world, call, reason));
  }
}

export function scheduleKeepalive(world: World): void {
  applicationOf(world).keepaliveUs = world.nowUs + KEEPALIVE_US;
  setTimer(world, TimerKind.applicationKeepalive, world.nowUs + KEEPALIVE_US);
}

/** Closes the connections whose other end is gone without notice, as after a power failure. */
export function onKeepalive(world: World): void {
  if (world.application?.keepaliveUs !== world.nowUs) return;
  scheduleKeepalive(world);
  for (const conn of world.clients.conns) {
    const { use, isUp, socket, index, process } = conn;
    if (!isUp || (use !== ConnUse.application && use !== ConnUse.applicationSubscriber)) continue;
    // The kernel sends no keepalive probe while it is retransmitting a command.
    const isRetransmitting = routeOnConnection(world, conn)?.isAwaitingReply === true;
    if (isRetransmitting && isPoweredOff(world, peerHost(world, socket))) continue;
    if (!isOpen(world.net, socket ^ 1) && !isInstancePaused(world, instanceOfProcess(process)))
      failConnection(world, index);
  }
}
