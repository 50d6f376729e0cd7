/**
 * A running program is a generator, which cannot be copied with a simulation. It therefore reaches
 * everything outside itself through steps, whose results are recorded. In a copy, the program starts
 * again and receives the recorded results, without running the steps.
 */
import type { StepContext } from './system/Platform.ts';

/** The result of a step that must wait. The step runs again whenever its process is woken. */
export const BLOCKED = Symbol('blocked');

/** A step must not change the program's variables, and its result must be immutable plain data. */
export type Step<T = unknown> = (context: StepContext) => T | typeof BLOCKED;

export type Task<T> = Generator<Step, T, unknown>;

export function* step<T>(act: Step<T>): Task<T> {
  return (yield act) as T;
}
