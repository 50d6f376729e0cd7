/** The hooks of `engine/application`, which is loaded only for a run that has an application. */
import { assert } from '../../base/assert.ts';
import type { ApplicationSetup, ApplicationSummary } from '../../protocol/Application.ts';
import type { World } from '../kernel/World.ts';

export interface ShownWrite {
  readonly serial: number;
  readonly argv: readonly string[];
}

interface ApplicationRuntime {
  /** Starts, changes or stops the application. */
  set: (world: World, setup: ApplicationSetup | undefined) => void;
  summarize: (world: World) => ApplicationSummary | undefined;
  /** The application's writes whose keys the cards show, the most relevant last. */
  shownWrites: (world: World) => readonly ShownWrite[];
  onActivity: (isRunning: boolean, source: string) => void;
}

export const applicationRuntime: ApplicationRuntime = {
  set: (_world, setup) => assert(setup === undefined, 'the interpreter for applications is loaded'),
  summarize: () => undefined,
  shownWrites: () => [],
  onActivity: () => undefined,
};

/** Sets the listener that is called before, regularly while, and after this thread runs a part of a user's program. */
export function onProgramActivity(listener: ApplicationRuntime['onActivity']): void {
  applicationRuntime.onActivity = listener;
}

/** Runs the application's `check`, and describes its requests. Has no side effects. */
export function applicationSummary(world: World): ApplicationSummary | undefined {
  return applicationRuntime.summarize(world);
}
