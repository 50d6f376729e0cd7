/**
 * The instances of the simulated clients. Each is a process on its own host, with its own workload,
 * slot map and Sentinel discovery. They share the connection table and the counters.
 *
 * The clients' code is written for one instance, whose state it finds in `world.clients`.
 * `withInstance` puts another instance's state there for the duration of a call, so a run with one
 * instance does no extra work. Between events, the first instance is the current one. Its process
 * also runs the replayed commands and, unless it is in a site, redis-cli.
 */
import { must } from '../../../model/base/assert.ts';
import { CLIENTS, FIRST_SHELL, instanceOfProcess } from '../kernel/Process.ts';
import { hasOwnConsole } from '../network/Network.ts';
import type { World } from '../kernel/World.ts';
import type { ClientsState } from './ClientsState.ts';
import { onEveryTick } from '../connections/connections.ts';

export type InstanceState = Readonly<
  Pick<ClientsState, 'process' | 'load' | 'cache' | 'searches'> &
    Pick<ClientsState['metrics'], 'interruptions'>
>;

/** A pause of one instance, with the events that wait for its end. */
export interface InstancePause {
  readonly sinceUs: number;
  /** Set if the instance is down because its site has no power (`sitePower.ts`). */
  readonly isPoweredOff?: true;
  readonly sockets: number[];
  readonly timers: { readonly slot: number; readonly stamp: number }[];
}

declare module './ClientsState.ts' {
  interface ClientsState {
    /** Undefined until there are several instances. A removed instance keeps its entry. */
    instances: InstanceState[] | undefined;
    /** The current pauses by instance. */
    pauses: Map<number, InstancePause> | undefined;
  }
}

export function instanceCount({ clients }: World): number {
  return clients.load.setup.instances ?? 1;
}

export function currentInstance({ clients }: World): number {
  return instanceOfProcess(clients.process);
}

/** An instance without power counts as paused, because it does nothing either. */
export function isInstancePaused({ clients }: World, instance: number): boolean {
  return clients.pauses !== undefined && clients.pauses.has(instance);
}

export function isInstancePoweredOff({ clients }: World, instance: number): boolean {
  return clients.pauses?.get(instance)?.isPoweredOff === true;
}

/** The process from which redis-cli connects, unless it runs in a terminal. */
export function consoleProcess({ net }: World): number {
  return hasOwnConsole(net) ? FIRST_SHELL : CLIENTS;
}

export function hostOfInstance({ net }: World, instance: number): number {
  return net.instanceHosts?.[instance] ?? net.clientHost;
}

/** Calls `run` with `instance` as the current instance. */
export function withInstance<T>(world: World, instance: number, run: (world: World) => T): T {
  const outer = currentInstance(world);
  if (instance === outer) return run(world);
  makeCurrent(world.clients, instance);
  try {
    return run(world);
  } finally {
    makeCurrent(world.clients, outer);
  }
}

/** Calls `run` once with each instance as the current one. */
export function mapInstances<T>(world: World, run: (instance: number) => T): T[] {
  const results: T[] = [];
  for (let instance = 0, count = instanceCount(world); instance < count; instance++)
    results.push(withInstance(world, instance, () => run(instance)));
  return results;
}

/** Like `mapInstances`, but includes the removed instances, whose configuration must stay current. */
export function forEveryInstance(world: World, run: (instance: number) => void): void {
  for (let instance = 0; instance < (world.clients.instances?.length ?? 1); instance++)
    withInstance(world, instance, () => run(instance));
}

/** Like `onEveryTick`, for each instance that is not paused. */
export function onInstanceTick(run: (world: World) => boolean): void {
  // This runs ten times a second, so it avoids the array and the closures of `mapInstances`.
  onEveryTick((world) => {
    let isWanted = false;
    for (let instance = 0, count = instanceCount(world); instance < count; instance++)
      if (!isInstancePaused(world, instance) && withInstance(world, instance, run)) isWanted = true;
    return isWanted;
  });
}

function makeCurrent(clients: ClientsState, instance: number): void {
  const state = must(clients.instances?.[instance], 'the instance has been added');
  clients.process = state.process;
  clients.load = state.load;
  clients.cache = state.cache;
  clients.searches = state.searches;
  clients.metrics.interruptions = state.interruptions;
}

type ResumeListener = (world: World, instance: number, pausedSinceUs: number) => void;

const listeners: ResumeListener[] = [];

/** Registers a function that runs when a pause ends, before the held events are handled. */
export function onInstanceResumed(run: ResumeListener): void {
  if (!listeners.includes(run)) listeners.push(run);
}

export function notifyResumed(world: World, instance: number, pausedSinceUs: number): void {
  for (const run of listeners) run(world, instance, pausedSinceUs);
}
