/** The hooks of `engine/application`, which is loaded only for a run that has an application. */
import { assert } from '../../../model/base/assert.ts';
import type { ApplicationSetup, ApplicationSummary } from '../../../model/protocol/Application.ts';
import type { FaultInput } from '../../../model/protocol/faults/faults.table.ts';
import type { ProgramCoverage } from '../../../model/protocol/ProgramSteps.ts';
import type { World } from '../kernel/World.ts';

export interface ShownWrite {
  readonly serial: number;
  readonly argv: readonly string[];
}

export type ApplicationFault = FaultInput<
  'client.crash' | 'client.disconnect' | 'step.fail' | 'application.finish'
>;

interface ApplicationRuntime {
  /** Starts, changes or stops the application. */
  set: (world: World, setup: ApplicationSetup | undefined) => void;
  /** Returns null, or why the fault cannot be applied. */
  applyFault: (world: World, input: ApplicationFault) => string | null;
  /** Ends an instance's process, if the run has an application. It restarts as soon as it can. */
  crash: (world: World, instance: number) => void;
  coverage: (world: World, fromUs: number) => ProgramCoverage | undefined;
  summarize: (world: World) => ApplicationSummary | undefined;
  /** The application's writes whose keys the cards show, the most relevant last. */
  shownWrites: (world: World) => readonly ShownWrite[];
  /** The large parts that copies of the world share, each with its bytes. */
  sharedParts: (world: World) => readonly (readonly [unknown, number])[];
  onActivity: (isRunning: boolean, source: string) => void;
}

export const applicationRuntime: ApplicationRuntime = {
  set: (_world, setup) => assert(setup === undefined, 'the interpreter for applications is loaded'),
  applyFault: () => 'the interpreter for applications is not loaded',
  crash: () => undefined,
  coverage: () => undefined,
  summarize: () => undefined,
  shownWrites: () => [],
  sharedParts: () => [],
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

export function programCoverage(world: World, fromUs: number): ProgramCoverage | undefined {
  return applicationRuntime.coverage(world, fromUs);
}
