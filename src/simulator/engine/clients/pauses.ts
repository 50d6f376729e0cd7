/** Pauses an instance of the clients, as a long garbage collection does. Its kernel keeps running. */
import { must } from '../../../model/base/assert.ts';
import { armTick, flushConnections } from '../connections/connections.ts';
import { runTimer } from '../connections/timers.ts';
import { processAt, wakeProcess, type Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import {
  isInstancePaused,
  isInstancePoweredOff,
  notifyResumed,
  withInstance,
} from './instances.ts';
import { emit } from '../kernel/trace.ts';
import { endInterruptions } from './interruptions.ts';

export function pauseInstance(world: World, instance: number): void {
  emit(world, -1, 'fault.clientPause', { instance });
  withInstance(world, instance, () => endInterruptions(world));
  const pauses = (world.clients.pauses ??= new Map());
  pauses.set(instance, { sinceUs: world.nowUs, sockets: [], timers: [] });
}

/** Ends the pause of an instance, if it has one. Only its site's power ends a power cut. */
export function resumeInstance(world: World, instance: number): void {
  if (!isInstancePaused(world, instance) || isInstancePoweredOff(world, instance)) return;
  emit(world, -1, 'fault.clientResume', { instance });
  releaseInstance(world, instance);
}

/** Lets a paused instance run again, beginning with the events that it has missed. */
export function releaseInstance(world: World, instance: number): void {
  const { clients } = world;
  const pause = must(clients.pauses?.get(instance), 'the instance is paused');
  clients.pauses?.delete(instance);
  withInstance(world, instance, () => {
    clients.metrics.interruptions.resumedUs = world.nowUs;
    notifyResumed(world, instance, pause.sinceUs);
    const process = processAt(world, clients.process) as Process;
    process.ready.push(...pause.sockets);
    wakeProcess(world, process, world.nowUs);
    for (const { slot, stamp } of pause.timers) runTimer(world, slot, stamp);
    armTick(world, clients);
    flushConnections(world);
  });
}
