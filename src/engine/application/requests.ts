/** Starts requests, carries out their calls, and gives them the results. */
import { nextBelow, nextUint32 } from '../../base/random.ts';
import { APPLICATION_LIMITS, type ProgramError } from '../../protocol/Application.ts';
import { TimerKind } from '../connections/timers.ts';
import { wallMs } from '../kernel/Host.ts';
import type { World } from '../kernel/World.ts';
import { applicationOf, type PendingCall, type Request } from './ApplicationState.ts';
import { beginCall } from './beginCall.ts';
import { countOutcome, keepRequest } from './history.ts';
import { limitReached, plainText, type Answer, type Ending } from './program/Invocation.ts';
import { releaseInterpreter, runRequest } from './program/RequestInvocation.ts';
import { closeLinks } from './redisCalls.ts';
import { replyText } from './report/stepText.ts';
import { stopRefreshing } from './routes.ts';
import { setTimer } from './setTimer.ts';

const SETUP_RETRY_US = 500_000;
/** These errors are reported even if the program catches them, or never awaits the command. */
const MISTAKE = /^ERR (?:unknown (?:sub)?command|wrong number of arguments|syntax error)/;
const NEVER_SETTLED: Ending = {
  isFailed: true,
  text: 'The program waits for a promise that never settles.',
  line: null,
  message: {},
};

/** The intervals are uniform between zero and twice their mean, so requests sometimes overlap. */
export function scheduleArrival(world: World, delayUs?: number): void {
  const application = applicationOf(world);
  const spanUs = Math.round(2_000_000 / application.setup.ratePerSecond);
  application.arrivalUs =
    world.nowUs + (delayUs ?? 1 + nextBelow(world.random, application.stream, spanUs));
  setTimer(world, TimerKind.applicationArrival, application.arrivalUs);
}

export function startRequest(world: World, instance: number): void {
  const application = applicationOf(world);
  const number = application.phase === 'setup' ? 0 : ++application.started;
  const request: Request = {
    number,
    instance,
    startUs: world.nowUs,
    steps: [],
    outcome: null,
    isFailed: false,
    seed: nextUint32(world.random, application.stream),
    startWallMs: clientWallMs(world),
    results: [],
    links: [],
    lastLinks: new Map(),
    watchLinks: new Map(),
  };
  const { concurrentRequests } = APPLICATION_LIMITS;
  if (application.running.size < concurrentRequests) {
    application.running.set(number, request);
    return advance(world, request);
  }
  const outcome = `The request was rejected, because ${concurrentRequests} others were running.`;
  countOutcome(world, instance, null);
  keepRequest(world, { ...request, outcome, isFailed: true });
}

function clientWallMs(world: World): number {
  return wallMs(world, world.net.clientHost, world.nowUs);
}

export function deliver(world: World, { request, step }: PendingCall, result: Answer): void {
  applicationOf(world).pending.delete(step.id);
  step.endUs = world.nowUs;
  step.reply = replyText(step.call, result);
  if ('error' in result) step.error ??= 'command';
  if ('error' in result && MISTAKE.test(result.error))
    applicationOf(world).error = { text: plainText(result.error), line: step.line };
  const index = request.steps.indexOf(step);
  const json = JSON.stringify({ index, ...result });
  request.results.push({ index, json, wallMs: clientWallMs(world) });
  advance(world, request);
}

/** As in Node, calls that a request has not awaited continue after it has returned. */
function advance(world: World, request: Request): void {
  const application = applicationOf(world);
  const { calls, fatal, ending, nowMs } = runRequest(application.setup.source, request);
  if (fatal !== null) return stopApplication(world, fatal);
  for (const { call, line } of calls.slice(request.steps.length)) {
    if (call.kind === 'record' && application.records.length >= APPLICATION_LIMITS.records)
      return stopApplication(world, limitReached('records', line));
    if (application.historyBytes > APPLICATION_LIMITS.historyMb * 2 ** 20)
      return stopApplication(world, limitReached('historyMb', line));
    beginCall(world, request, call, line, nowMs);
  }
  const isIdle = request.steps.every(({ endUs }) => endUs >= 0);
  const end = ending ?? (isIdle ? NEVER_SETTLED : null);
  if (end === null) return;
  if (request.outcome === null) settle(world, request, end);
  if (!isIdle) return;
  endRequest(world, request);
  if (request.number === 0) endSetup(world, request);
}

function settle(world: World, request: Request, { isFailed, text, line, message }: Ending): void {
  request.outcome = text;
  request.isFailed = isFailed;
  if (request.number > 0) countOutcome(world, request.instance, isFailed ? null : text);
  const thrower = request.steps.find((_, index) => index === message['call']);
  if (isFailed && (thrower === undefined || thrower.error === 'command'))
    applicationOf(world).error = { text, line: thrower?.line ?? line };
}

function endSetup(world: World, { isFailed }: Request): void {
  const application = applicationOf(world);
  if (application.error !== null) return stopApplication(world, application.error);
  if (!isFailed) application.phase = 'running';
  scheduleArrival(world, isFailed ? SETUP_RETRY_US : undefined);
}

function endRequest(world: World, request: Request): void {
  applicationOf(world).running.delete(request.number);
  releaseInterpreter(request);
  closeLinks(world, request);
  keepRequest(world, request);
}

export function stopApplication(world: World, error: ProgramError | null): void {
  const application = applicationOf(world);
  application.phase = 'stopped';
  application.error = error;
  application.arrivalUs = -1;
  application.pending.clear();
  for (const request of application.running.values()) {
    request.isFailed ||= request.outcome === null;
    request.outcome ??= 'The application has stopped.';
    endRequest(world, request);
  }
  stopRefreshing(world);
}
