/** Starts `setup`, the instances, the requests and `finalCheck`. */
import type { World } from '../kernel/World.ts';
import { type SandboxKind, createSandbox } from './program/ProgramSandbox.ts';
import { applicationOf, instanceAt, programOf } from './ApplicationState.ts';
import { nextUint32, nextBelow } from '../../../model/base/random.ts';
import { addRequest, settleRequest, keepRequest } from './history.ts';
import { APPLICATION_LIMITS, CALLER } from '../../../model/protocol/Application.ts';
import { setTimer } from './setTimer.ts';
import { TimerKind } from '../connections/timers.ts';
import { wake } from './wake.ts';
import { instanceCount, isInstancePaused } from '../clients/instances.ts';
import {
  scheduleArrival,
  scheduleStart,
  listRunners,
  closeRunner,
  becomeFinished,
  stopApplication,
} from './lifeCycle.ts';
import { takesJobs, blockingMs } from './commandFacts.ts';
import { dropAllKeptRoutes } from './keptRoutes.ts';
import type { Runner } from './Runner.ts';
import { isClusterWorld } from '../kernel/Deployment.ts';

const PAUSED_START_US = 100_000;
/** `setup` and `finalCheck` are examined at this interval, and must end within the time after it. */
const DEADLINE_STEP_US = 5_000_000;
const DEADLINE_US = 60_000_000;

function createRunner(world: World, kind: SandboxKind, caller: number, instance: number): Runner {
  const { stream, scripts } = applicationOf(world);
  const seed = nextUint32(world.random, stream);
  const sandbox = createSandbox(kind, caller, seed, scripts, isClusterWorld(world));
  return { sandbox, instance, caller, clients: new Map(), openCalls: 0 };
}

function startCaller(
  world: World,
  entry: 'setup' | 'request' | 'finalCheck',
  caller: number,
  instance: number,
): void {
  const application = applicationOf(world);
  const request = addRequest(world, caller, instance);
  const { concurrentRequests } = APPLICATION_LIMITS;
  if (application.running.size > concurrentRequests) {
    settleRequest(
      world,
      request,
      `The request was rejected, because ${concurrentRequests} others were running.`,
      true,
    );
    return keepRequest(application, request);
  }
  const runner =
    instanceAt(world, instance).runner ??
    createRunner(world, entry === 'finalCheck' ? entry : 'request', caller, instance);
  if (runner.caller === caller) application.runners.set(caller, runner);
  if (entry !== 'request')
    setTimer(world, TimerKind.applicationDeadline, world.nowUs + DEADLINE_STEP_US);
  wake(world, runner, { entry, caller, about: { number: caller, instance: instance + 1 } }, null);
}

/** A paused or crashed instance accepts no request, as if a load balancer had taken it out. */
export function onArrival(world: World): void {
  const { application } = world;
  if (application?.arrivalUs !== world.nowUs) return;
  const { phase, instances, stream } = application;
  application.arrivalUs = -1;
  if (phase !== 'setup' && phase !== 'running') return;
  const needsRunner = phase === 'running' && programOf(world).hasStart;
  const ready = instances
    .slice(0, instanceCount(world))
    .flatMap(({ isDown, runner }, index) =>
      isDown || isInstancePaused(world, index) || (needsRunner && runner === null) ? [] : index,
    );
  if (ready.length === 0) return scheduleArrival(world);
  if (phase === 'running') scheduleArrival(world);
  const instance = ready[nextBelow(world.random, stream, ready.length)] as number;
  if (phase === 'setup') startCaller(world, 'setup', CALLER.setup, instance);
  else startCaller(world, 'request', ++application.started, instance);
}

export function onInstanceStart(world: World, index: number, stamp: number): void {
  const instance = world.application?.instances[index];
  if (instance?.starts !== stamp) return;
  if (isInstancePaused(world, index)) return scheduleStart(world, index, PAUSED_START_US);
  instance.isDown = false;
  const { phase, runners } = applicationOf(world);
  const isWorking = (phase === 'running' || phase === 'finishing') && runners.size === 0;
  if (
    !isWorking ||
    !programOf(world).hasStart ||
    instance.runner !== null ||
    index >= instanceCount(world)
  )
    return;
  instance.runner = createRunner(world, 'instance', CALLER.background, index);
  wake(world, instance.runner, { entry: 'start', about: { instance: index + 1 } }, null);
}

/** Ends the instances, so that `finalCheck` sees a state that no worker changes. */
export function startFinalCheck(world: World): void {
  const application = applicationOf(world);
  for (const runner of listRunners(application))
    closeRunner(world, runner, 'The application has finished.');
  dropAllKeptRoutes(world);
  if (programOf(world).hasFinalCheck && !application.finish?.unknown)
    startCaller(world, 'finalCheck', CALLER.finalCheck, 0);
  else becomeFinished(world);
}

/** Stops a program whose `setup` or `finalCheck` runs a worker, because the run could never continue. */
export function onDeadline(world: World): void {
  const { application } = world;
  const request =
    application?.running.get(CALLER.setup) ?? application?.running.get(CALLER.finalCheck);
  const ageUs = world.nowUs - (request?.startUs ?? world.nowUs);
  if (request === undefined || ageUs === 0 || ageUs % DEADLINE_STEP_US !== 0) return;
  const steps = Array.from(applicationOf(world).pending.values(), ({ step }) => step);
  const isEndless =
    (request.outcome !== null &&
      steps.some(({ atUs }) => world.nowUs - atUs < DEADLINE_STEP_US / 2)) ||
    ageUs >= DEADLINE_US ||
    steps.some(({ call }) => takesJobs(call) && blockingMs(call) > 0);
  if (!isEndless || isInstancePaused(world, request.instance))
    return setTimer(world, TimerKind.applicationDeadline, world.nowUs + DEADLINE_STEP_US);
  const name = request.number === CALLER.setup ? 'setup' : 'finalCheck';
  const text = `${name} is still working after ${ageUs / 1_000_000} s. Run a worker or a timer in a function named start.`;
  stopApplication(world, { text, line: steps[0]?.line ?? null });
}
