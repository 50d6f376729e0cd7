/** The faults of an application's instances. */
import type { World } from '../kernel/World.ts';
import { applicationOf, instanceAt } from './ApplicationState.ts';
import { dropKeptRoutes } from './keptRoutes.ts';
import { listRunners, endCaller, scheduleStart } from './lifeCycle.ts';
import { listSubscribers, failSubscriber } from './pubsub/subscribers.ts';

/** A process manager restarts a crashed instance after this time. */
const RESTART_US = 1_000_000;

/** The instance loses its variables, timers and connections. Its unfinished database calls have no effect. */
export function crashInstance(world: World, instance: number): void {
  const application = applicationOf(world);
  for (const { step } of application.pending.values())
    if (step.instance === instance) step.hasCrashed = true;
  instanceAt(world, instance).isDown = true;
  for (const runner of listRunners(application))
    if (runner.instance === instance) endCaller(world, runner, 'The instance crashed.');
  dropKeptRoutes(world, instance, () => true);
  scheduleStart(world, instance, RESTART_US);
}

/** Closes the connections of the instance's subscribers, and delays their reconnection. */
export function disconnectInstance(world: World, instance: number, forUs: number): void {
  const state = instanceAt(world, instance);
  state.offlineUntilUs = world.nowUs + forUs;
  for (const subscriber of listSubscribers(world, state.runner)) failSubscriber(world, subscriber);
}
