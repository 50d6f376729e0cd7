/** Starts and stops the application, and handles its timers and connections. */
import { nextBelow } from '../../base/random.ts';
import type { ApplicationSetup } from '../../protocol/Application.ts';
import {
  instanceCount,
  isInstancePaused,
  onInstanceResumed,
  withInstance,
} from '../clients/instances.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import { endConnection, serveConnections, type DownReason } from '../connections/connections.ts';
import { onTimer, TimerKind } from '../connections/timers.ts';
import type { World } from '../kernel/World.ts';
import type { Reply } from '../server/resp/Reply.ts';
import {
  applicationOf,
  createApplication,
  createInstance,
  instanceAt,
} from './ApplicationState.ts';
import { runDatabaseCall } from './database.ts';
import type { Answer } from './program/Invocation.ts';
import { failUnanswered, noteLinkLost, takeReply } from './redisCalls.ts';
import { deliver, scheduleArrival, startRequest, stopApplication } from './requests.ts';
import { refreshWithin } from './routes.ts';
import { setTimer } from './setTimer.ts';

/** In this time, the instances find their masters. */
const START_DELAY_US = 250_000;
/** By this time, a default deployment serves clients and streams to its replicas. */
const BOOTED_US = 2_500_000;

export function setApplication(world: World, setup: ApplicationSetup | undefined): void {
  if (world.application !== undefined && world.application.setup.source !== setup?.source) {
    stopApplication(world, null);
    world.ledger.executions?.byId.clear();
    world.application = undefined;
  }
  if (setup === undefined) return;
  if (world.application === undefined) {
    world.application = createApplication(world, setup);
    scheduleArrival(world, Math.max(START_DELAY_US, BOOTED_US - world.nowUs));
  }
  const { instances, phase } = world.application;
  world.application.setup = setup;
  for (let index = 0; index < instanceCount(world); index++) {
    instances[index] ??= createInstance(index);
    if (phase !== 'stopped') refreshWithin(world, index, 0);
  }
}

/** A paused instance accepts no request, as if a load balancer had taken it out. */
function onArrival(world: World): void {
  const { application } = world;
  if (application?.arrivalUs !== world.nowUs) return;
  application.arrivalUs = -1;
  const all = Array.from({ length: instanceCount(world) }, (_, index) => index);
  const ready = all.filter((index) => !isInstancePaused(world, index));
  if (ready.length === 0) return scheduleArrival(world);
  if (application.phase === 'running') scheduleArrival(world);
  startRequest(world, ready[nextBelow(world.random, application.stream, ready.length)] as number);
}

function onCallTimer(world: World, id: number): void {
  const pending = world.application?.pending.get(id);
  if (pending === undefined) return;
  const { step, request, link } = pending;
  // The database is outside the instance, so a pause delays only its result.
  if (step.call.kind === 'database')
    pending.result ??= JSON.stringify(runDatabaseCall(applicationOf(world), step.call));
  if (isInstancePaused(world, request.instance))
    return void instanceAt(world, request.instance).deferred.push(id);
  if (link === null) return deliver(world, pending, JSON.parse(pending.result ?? '{}') as Answer);
  const conn = world.clients.conns[link.conn] as Connection;
  withInstance(world, request.instance, () =>
    endConnection(world, world.clients, conn, conn.isUp ? 'timeout' : 'connectTimeout'),
  );
}

function onResumed(world: World, index: number, pausedSinceUs: number): void {
  const instance = world.application?.instances[index];
  if (instance === undefined) return;
  for (const { request, step } of applicationOf(world).pending.values())
    if (request.instance === index) step.pause = { fromUs: pausedSinceUs, toUs: world.nowUs };
  for (const id of instance.deferred.splice(0))
    setTimer(world, TimerKind.applicationCall, world.nowUs, id);
}

function onReply(world: World, _conn: Connection, id: number, reply: Reply): void {
  const pending = applicationOf(world).pending.get(id);
  const result = pending && takeReply(world, pending, reply);
  if (result) deliver(world, pending, result);
}

function onDown(world: World, conn: Connection, reason: DownReason, ids: readonly number[]): void {
  const { running, pending } = applicationOf(world);
  const request = running.get(conn.owner);
  if (request !== undefined) noteLinkLost(world, request, conn.index);
  for (const id of ids) {
    const call = pending.get(id);
    if (call !== undefined) deliver(world, call, failUnanswered(world, call, reason));
  }
}

serveConnections(ConnUse.application, { onReply, onDown, timeoutUs: 0 });
onTimer(TimerKind.applicationArrival, onArrival);
onTimer(TimerKind.applicationCall, (world, _index, id) => onCallTimer(world, id));
onInstanceResumed(onResumed);
