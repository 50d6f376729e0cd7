/**
 * One iteration of a redis-server's event loop: the ready sockets in the order they became ready,
 * then the timer if it is due, then the before-sleep tasks.
 *
 * For speed, the before-sleep tasks and the cron tasks are each skipped while they have nothing to
 * do (`Extension.isIdle`). The server is then called *idle*. Without client traffic, most
 * iterations only handle cluster bus packets. `markActive` ends the idle state, and so does every
 * cron tick that runs all tasks (a full tick).
 *
 * Work advances `cpuUs`, and data is sent at the iteration's start time plus `cpuUs`. Nothing else
 * in the process runs while it is busy. Source: redis 7.0.15, ae.c, aeProcessEvents; server.c,
 * beforeSleep and serverCron.
 */
import { nextUint32 } from '../../../../model/base/random.ts';
import { SECOND_MS } from '../../../../model/base/timeUnits.ts';
import { STALL_US } from '../../../../model/protocol/Availability.ts';
import { noteChange } from '../../kernel/changes.ts';
import { EventKind } from '../../kernel/EventKind.ts';
import {
  NOT_WAITING,
  SOCKETLESS_MESSAGE,
  wakeProcess,
  type Process,
} from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { SocketBit, SOCKET_FIELDS, SocketField } from '../../network/Network.ts';
import { hasUnread, isOpen, raise, takeEvents } from '../../network/sockets.ts';
import { markActive, allHold, noteSkippableGates, touch } from './activity.ts';
import { acceptClient, dropFirst } from '../clients/clients.ts';
import { updateClock } from './clock.ts';
import { SleepOrder, SocketRole, type ServerStep } from '../Extension.ts';
import { hzOf } from './hz.ts';
import { kit, kitOf } from '../kit.ts';
import { machineProfile, type MachineProfile } from '../MachineProfile.ts';
import { serveRequest } from '../dispatch/requests.ts';
import { serverNowUs, type ServerState } from '../ServerState.ts';
import { takeFewSteps } from './stepRow.ts';
import { currentMeter } from '../statistics/measureLoad.ts';

/**
 * The maximum number of sockets handled in one event loop iteration. Redis has a higher limit (the
 * event loop's set size), but the difference does not matter, because no simulation reaches either
 * limit.
 */
const EVENTS_PER_LOOP = 10_000;

/** Runs one event loop iteration of a server process. */
export function runServerLoop(world: World, process: Process, socket: number): void {
  const server = world.servers[process.index];
  if (server === null || server === undefined) return;
  if (socket < 0 && process.ready.length === 0 && isIdleTick(world, server))
    return tickIdle(world, server, process);
  server.loopStartUs = world.nowUs;
  server.cpuUs = 0;
  handleReady(world, server, process, socket);
  if (process.awaits !== NOT_WAITING) return;
  if (isAlive(world, server) && server.cronAtUs <= serverNowUs(server))
    runCron(world, server, process);
  // Stop if the process has exited, which SHUTDOWN can cause from a client or from the cron.
  if (!isAlive(world, server)) return;
  const { beforeSleep } = kitOf(server);
  if ((server.idle & IdlePhase.beforeSleep) !== 0) runSteps(world, server, beforeSleep.neverIdle);
  else if (server.canSkipGates) takeFewSteps(kit.constantSteps, world, server);
  else runSteps(world, server, beforeSleep.all);
  if ((server.idle & IDLE) === 0 && server.activeUs !== server.loopStartUs) updateIdleState(server);
  if (mayRefuseClients(server)) noteChange(world, process.index);
  // A before-sleep task may have run a postponed command that blocked in a system call, such as
  // MIGRATE. The iteration then ends only when that call returns.
  if (process.awaits === NOT_WAITING) sleep(world, server, process);
}

/** Whether this event loop iteration may have changed whether the server would serve a client. */
function mayRefuseClients(server: ServerState): boolean {
  return (
    (!server.canSkipGates && server.activeUs === server.loopStartUs) || server.cpuUs >= STALL_US
  );
}

/**
 * Serves sockets in the middle of a long operation. No timer runs, and the only before-sleep tasks
 * that run are those that write output. Source: redis 7.0.15, networking.c,
 * processEventsWhileBlocked; server.c, beforeSleep.
 *
 * @param mustWait whether a socket must be left for the next full iteration
 */
export function processEventsWhileBlocked(
  world: World,
  server: ServerState,
  mustWait: (socket: number) => boolean,
): void {
  const process = world.processes[server.process] as Process;
  const waits = (socket: number): boolean => socket < SOCKETLESS_MESSAGE && mustWait(socket);
  const served = process.ready.filter((socket) => !waits(socket));
  if (served.length === 0 && server.pendingWrites.length === 0) return;
  process.ready = process.ready.filter(waits);
  for (const socket of served) if (isAlive(world, server)) handleIfOurs(world, server, socket);
  for (const { at, step } of kitOf(server).beforeSleep.placed) {
    const isWriting = at >= SleepOrder.appendOnlyFile && at <= SleepOrder.closeAsap;
    if (isWriting && isAlive(world, server)) step(world, server);
  }
}

/**
 * Whether this event loop iteration can take the idle fast path: the server is idle, its cron timer
 * is due, and no periodic task is due in this tick.
 */
function isIdleTick(world: World, server: ServerState): boolean {
  return (
    (server.idle & IDLE) === IDLE &&
    server.cronLoops < server.idleUntilLoop &&
    server.cronAtUs <= world.nowUs
  );
}

/**
 * The fast path for an iteration in which only the timer of an idle server is due. It skips the
 * checks for other work. Each task has its own call site, so that the compiler can inline it (see
 * `gateRow.ts`).
 */
function tickIdle(world: World, server: ServerState, process: Process): void {
  server.loopStartUs = world.nowUs;
  server.cpuUs = 0;
  beginTick(world, server);
  const { cron, beforeSleep } = kit;
  cron.lastSteps[0](world, server);
  cron.lastSteps[1](world, server);
  endTick(world, server, process);
  beforeSleep.lastSteps[0](world, server);
  beforeSleep.lastSteps[1](world, server);
  sleep(world, server, process);
}

/**
 * The bits of `ServerState.idle` that mean that the before-sleep tasks or the cron tasks can be
 * skipped.
 */
const IdlePhase = { beforeSleep: 1, cron: 2 } as const;
const IDLE = IdlePhase.beforeSleep | IdlePhase.cron;
/**
 * The bit of `ServerState.idle` that means that no client is being served and no work is pending,
 * so an event loop iteration only has to handle cluster bus packets.
 */
export const IDLE_BEFORE_SLEEP = IdlePhase.beforeSleep;
/**
 * Set in `ServerState.idle` when a cluster node has no failure flags or deferred work
 * (`quietNode.ts`). A full cron run clears it, as does any socket event other than data.
 */
export const QUIET = 4;
/**
 * A bit of `ServerState.idle` that means that the per-second rates in INFO need no update
 * (`metrics.ts`). Marking the server active clears it.
 */
export const COUNTED = 8;

/**
 * Updates `server.idle`, which records whether the before-sleep and cron tasks can be skipped. A
 * Sentinel is never idle, because it has work in every tick.
 */
function updateIdleState(server: ServerState): void {
  if (kitOf(server) !== kit) return;
  const isIdleBeforeSleep = allHold(server, kit.beforeSleep.idleTests);
  const canTickIdle = isIdleBeforeSleep && isIdleInCron(server);
  server.idle =
    (isIdleBeforeSleep ? IdlePhase.beforeSleep : 0) | (canTickIdle ? IdlePhase.cron : 0);
}

/**
 * Whether the cron tasks can be skipped. They cannot be skipped after `hz` has changed, because
 * only a tick that runs all tasks applies that change.
 */
function isIdleInCron(server: ServerState): boolean {
  return allHold(server, kit.cron.idleTests) && server.tickMs === wantedTickMs(server);
}

function isAlive(world: World, server: ServerState): boolean {
  return world.servers[server.process] === server;
}

/**
 * Handles the sockets that have events. If the process was asleep, that is the single socket that
 * woke it. Otherwise it is all sockets that became ready while the process was busy.
 */
function handleReady(world: World, server: ServerState, process: Process, socket: number): void {
  const { ready } = process;
  if (socket < 0 && ready.length === 0) return;
  chargeWake(world, server, machineProfile(server.machine));
  if (socket >= 0) return handleIfOurs(world, server, socket);
  const count = Math.min(ready.length, EVENTS_PER_LOOP);
  for (let i = 0; i < count; i++) {
    // Stop if the process exited while handling an earlier socket.
    if (!isAlive(world, server)) return;
    // A process that is blocked in a system call handles the remaining sockets when the call
    // returns.
    if (process.awaits !== NOT_WAITING) return dropFirst(ready, i);
    handleIfOurs(world, server, ready[i] as number);
  }
  // Remove only the sockets that were handled. Sockets that became ready in the meantime stay in
  // the list for the next iteration.
  dropFirst(ready, count);
}

/**
 * Adds the wake-up latency to the server's simulated time. It is the time from the arrival of a TCP
 * segment until the process runs.
 */
function chargeWake(world: World, server: ServerState, profile: MachineProfile): void {
  server.cpuUs += profile.wakeUs;
  if (profile.wakeJitterUs > 0)
    server.cpuUs += sampleWakeJitter(world, server, profile.wakeJitterUs);
}

export function handleIfOurs(world: World, server: ServerState, socket: number): void {
  const { reads } = world.trace;
  reads?.begin(server.process, socket);
  serveSocket(world, server, socket);
  reads?.end();
}

function serveSocket(world: World, server: ServerState, socket: number): void {
  if (socket >= SOCKETLESS_MESSAGE)
    return kit.onSocketlessHeartbeat?.(world, server, socket - SOCKETLESS_MESSAGE);
  if (serveRequest(world, server, socket)) return;
  const { net } = world;
  const owner = net.words[socket * SOCKET_FIELDS + SocketField.process];
  if (owner === server.process && isOpen(net, socket)) handleSocket(world, server, socket);
}

/** The quantiles 1/64, 3/64, … of an exponential distribution, in units of 1/256 of its mean. */
const EXPONENTIAL = [
  4, 12, 21, 30, 39, 48, 58, 68, 79, 90, 102, 114, 127, 140, 154, 169, 185, 202, 220, 240, 261, 284,
  309, 336, 367, 401, 441, 487, 543, 613, 709, 1065,
] as const;

/** Samples the delay that the scheduler adds before the process runs, in µs. */
export function sampleWakeJitter(world: World, server: ServerState, meanUs: number): number {
  const draw = nextUint32(world.random, server.random) & 31;
  return (meanUs * (EXPONENTIAL[draw] as number)) >> 8;
}

/** Socket events other than incoming data. */
const EVENTFUL =
  SocketBit.connected |
  SocketBit.connectFailed |
  SocketBit.eof |
  SocketBit.reset |
  SocketBit.writable;

function handleSocket(world: World, server: ServerState, socket: number): void {
  const { net } = world;
  const bits = takeEvents(net, socket);
  if ((bits & (SocketBit.acceptPending | EVENTFUL)) !== 0) server.idle &= ~QUIET;
  if ((bits & SocketBit.acceptPending) !== 0) {
    accept(world, server, socket);
    // Any data that the new connection has already sent is read in the next iteration, when epoll
    // reports it.
    if (isOpen(net, socket) && (hasUnread(net, socket) || (bits & SocketBit.eof) !== 0))
      raise(world, socket, bits & SocketBit.eof);
    return;
  }
  const role = net.words[socket * SOCKET_FIELDS + SocketField.role] as number;
  if (role !== SocketRole.busIn && role !== SocketRole.busOut) {
    if ((bits & EVENTFUL) !== 0) markActive(server);
    else touch(server);
  }
  kitOf(server).onSocket[role]?.(world, server, socket, bits);
}

function accept(world: World, server: ServerState, socket: number): void {
  server.cpuUs += machineProfile(server.machine).acceptUs;
  const port = world.net.words[socket * SOCKET_FIELDS + SocketField.ref] as number;
  for (const take of kitOf(server).onAccept) if (take(world, server, socket, port)) return;
  markActive(server);
  acceptClient(world, server, socket);
}

function runCron(world: World, server: ServerState, process: Process): void {
  server.idle &= ~QUIET;
  beginTick(world, server);
  const { cron } = kitOf(server);
  const steps = stepsOfTick(server);
  runSteps(world, server, steps);
  if (!server.canSkipGates) noteChange(world, process.index);
  // The periodic tasks that just ran on this idle server may have created new work if it has
  // clients or a master link, and a save of its changes may soon be due. In those cases, check
  // again whether the server is idle.
  const mayHaveWork =
    steps === cron.awake && (server.clients.size > 0 || server.isReplica || server.dirty > 0);
  if (mayHaveWork && (server.idle & IDLE) !== 0) updateIdleState(server);
  // Re-evaluate `canSkipGates` only after a tick that ran all cron tasks. In other ticks the server
  // is idle, so the result cannot have changed.
  if (steps === cron.all) noteSkippableGates(server);
  if (isPeriod(server, SECOND_MS)) countCpu(world, server);
  endTick(world, server, process);
  server.idleUntilLoop = nextPeriodicLoop(server);
}

function countCpu(world: World, server: ServerState): void {
  const { stats } = server;
  if (server.load !== null) currentMeter(world, server);
  stats.cpuLastSecondUs = stats.cpuUs - stats.cpuThenUs;
  stats.cpuThenUs = stats.cpuUs;
}

function beginTick(world: World, server: ServerState): void {
  server.cpuUs += machineProfile(server.machine).cronUs;
  updateClock(world, server);
  server.cronBeforeUs = server.cronRanUs;
  server.cronRanUs = serverNowUs(server);
}

/**
 * Ends a cron tick and schedules the next one. As in Redis, the timer is re-armed after the cron
 * has run (rule TB1 in server/SPEC.md), so the actual period is 1000 / hz ms plus the cron's own
 * run time.
 */
function endTick(world: World, server: ServerState, process: Process): void {
  server.cronLoops++;
  server.cronAtUs = serverNowUs(server) + server.tickMs * 1000;
  world.wheel.push(server.cronAtUs, EventKind.serverTimer, process.index, process.incarnation);
}

/**
 * The cron tasks to run in this tick: all of them, unless the server is idle. An idle server checks
 * once per period whether `hz` has changed.
 */
function stepsOfTick(server: ServerState): readonly ServerStep[] {
  const { cron } = kitOf(server);
  if ((server.idle & IdlePhase.cron) !== 0) {
    if (server.cronLoops < server.idleUntilLoop) return cron.neverIdle;
    if (server.tickMs === wantedTickMs(server)) return cron.awake;
  }
  server.idle = 0;
  server.tickMs = wantedTickMs(server);
  return cron.all;
}

function wantedTickMs(server: ServerState): number {
  return Math.floor(1000 / hzOf(server));
}

function runSteps(world: World, server: ServerState, steps: readonly ServerStep[]): void {
  for (let i = 0; i < steps.length; i++) steps[i]?.(world, server);
}

/** The next cron tick in which a periodic task is due. */
function nextPeriodicLoop({ cronLoops, tickMs }: ServerState): number {
  let next = Infinity;
  for (const periodMs of kit.cronPeriods) {
    const turns = ticksPerPeriod(periodMs, tickMs);
    next = Math.min(next, Math.ceil(cronLoops / turns) * turns);
  }
  return next;
}

/** Ends the event loop iteration and puts the process to sleep. */
function sleep(world: World, server: ServerState, process: Process): void {
  const end = serverNowUs(server);
  server.stats.cpuUs += server.cpuUs;
  server.sleptUs = end;
  // Stay busy for at least 1 µs even if work takes no time, so that sockets that become ready in
  // the same µs are handled together.
  process.busyUntilUs = end > world.nowUs ? end : world.nowUs + 1;
  if (process.ready.length > 0 || server.cronAtUs <= server.sleptUs)
    wakeProcess(world, process, process.busyUntilUs);
}

/**
 * Handles the `serverTimer` event. epoll waits for whole milliseconds, rounded up from the time the
 * loop went to sleep, so the timer fires up to 1 ms after its deadline unless something else wakes
 * the loop.
 */
export function onServerTimer(world: World, index: number, incarnation: number): void {
  const process = world.processes[index] as Process;
  const server = world.servers[index];
  if (process.incarnation !== incarnation || process.state !== 'running' || !server) return;
  if (server.cronAtUs > world.nowUs) return;
  const asleepUs = server.cronAtUs - server.sleptUs;
  const { timerSlackUs } = machineProfile(server.machine);
  const roundedUs = asleepUs <= 0 ? 0 : Math.ceil(asleepUs / 1000) * 1000 + timerSlackUs;
  wakeProcess(world, process, server.sleptUs + roundedUs);
}

/**
 * Whether a job with this period is due in this tick, like Redis's `run_with_period(ms)`. It counts
 * cron ticks instead of comparing times (rule TB2 in server/SPEC.md).
 */
export function isPeriod(
  { cronLoops, tickMs }: Pick<ServerState, 'cronLoops' | 'tickMs'>,
  periodMs: number,
): boolean {
  // Compare the period with the tick length first. Most callers have a period of at most one tick,
  // and skipping the modulo saves most of this function's cost.
  return periodMs <= tickMs || cronLoops % ticksPerPeriod(periodMs, tickMs) === 0;
}

/** The number of ticks in a period. */
function ticksPerPeriod(periodMs: number, tickMs: number): number {
  return periodMs <= tickMs ? 1 : Math.floor(periodMs / tickMs);
}
