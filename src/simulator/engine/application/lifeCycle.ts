/** Ends runners, and moves the application from one phase to the next. */
import type { World } from '../kernel/World.ts';
import { applicationOf, instanceAt, type ApplicationState, programOf } from './ApplicationState.ts';
import { nextBelow } from '../../../model/base/random.ts';
import { setTimer } from './setTimer.ts';
import { TimerKind } from '../connections/timers.ts';
import { type ProgramError, CALLER } from '../../../model/protocol/Application.ts';
import { cancelStep } from './beginCall.ts';
import { closeClient, connectionAt } from './links.ts';
import { dropAllKeptRoutes } from './keptRoutes.ts';
import { settleRequest, keepRequest, requestAt } from './history.ts';
import { releaseInterpreter } from './program/interpreters.ts';
import { listSubscribers, removeSubscriber } from './pubsub/subscribers.ts';
import type { Runner } from './Runner.ts';

const SETUP_RETRY_US = 500_000;

/** The intervals are uniform between zero and twice their mean, so requests sometimes overlap. */
export function scheduleArrival(world: World, delayUs?: number): void {
  const application = applicationOf(world);
  const spanUs = Math.round(2_000_000 / application.setup.ratePerSecond);
  application.arrivalUs =
    world.nowUs + (delayUs ?? 1 + nextBelow(world.random, application.stream, spanUs));
  setTimer(world, TimerKind.applicationArrival, application.arrivalUs);
}

export function scheduleStart(world: World, index: number, delayUs: number): void {
  setTimer(
    world,
    TimerKind.applicationStart,
    world.nowUs + delayUs,
    ++instanceAt(world, index).starts,
    index,
  );
}

export function listRunners({ runners, instances }: ApplicationState): readonly Runner[] {
  return [...runners.values(), ...instances.flatMap(({ runner }) => runner ?? [])];
}

/** @param outcome the error of the requests that have not returned */
export function closeRunner(world: World, runner: Runner, outcome: string): void {
  const application = applicationOf(world);
  const { pending, running, runners } = application;
  const isProcess = runner.caller === CALLER.background;
  if (runner.openCalls > 0)
    for (const one of pending.values()) if (one.runner === runner) cancelStep(world, one.step);
  for (const client of runner.clients.keys()) closeClient(world, runner, client);
  for (const subscriber of listSubscribers(world, runner)) removeSubscriber(world, subscriber);
  for (const request of isProcess ? running.values() : [running.get(runner.caller)]) {
    if (request?.instance !== runner.instance) continue;
    settleRequest(world, request, outcome, true);
    keepRequest(application, request);
  }
  if (isProcess) instanceAt(world, runner.instance).runner = null;
  runners.delete(runner.caller);
  releaseInterpreter(runner.sandbox);
}

/** A request's client can outlive the request in a timer or a variable, and then connects again when it is used. */
export function closeIfAbandoned(world: World, runner: Runner, client: number): void {
  if (client <= 0 || applicationOf(world).running.has(client)) return;
  const { links = [], watchLinks } = runner.clients.get(client) ?? {};
  for (const one of listSubscribers(world, runner, client))
    if (one.subscriptions.length + one.unconfirmed.length === 0) removeSubscriber(world, one);
  if (links.some(({ conn }) => connectionAt(world, conn).expect.length > 0)) return;
  // A WATCH must last until the request's remaining work has sent its transaction.
  const hasWork = (): boolean =>
    [...applicationOf(world).pending.values()].some(({ step }) => step.caller === client);
  if (!watchLinks?.size || !hasWork()) closeClient(world, runner, client);
}

/** Closes a runner, and continues after `setup` or `finalCheck`. */
export function endCaller(world: World, runner: Runner, outcome: string): void {
  closeRunner(world, runner, outcome);
  if (runner.caller === CALLER.setup) endSetup(world);
  if (runner.caller === CALLER.finalCheck) becomeFinished(world);
}

function endSetup(world: World): void {
  const application = applicationOf(world);
  if (application.error !== null) return stopApplication(world, application.error);
  if (requestAt(application, CALLER.setup)?.isFailed) return scheduleArrival(world, SETUP_RETRY_US);
  if (application.phase === 'setup') application.phase = 'running';
  for (const [index, { isDown }] of application.instances.entries())
    if (!isDown) scheduleStart(world, index, 0);
  if (programOf(world).hasRequest) scheduleArrival(world);
}

export function becomeFinished(world: World): void {
  const application = applicationOf(world);
  application.phase = 'finished';
  application.finish &&= { ...application.finish, endUs: world.nowUs };
}

export function stopApplication(world: World, error: ProgramError | null): void {
  const application = applicationOf(world);
  application.phase = 'stopped';
  application.error = error;
  application.arrivalUs = -1;
  for (const runner of listRunners(application))
    closeRunner(world, runner, 'The application has stopped.');
  dropAllKeptRoutes(world);
}
