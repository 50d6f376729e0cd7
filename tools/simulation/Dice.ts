/**
 * Random sampling helpers for generating random test runs. Each aspect of a run uses its own random
 * stream.
 */
import { nextBelow, type RandomStreams } from '../../src/base/random.ts';

/** One random number stream, derived from the seed of a random test run. */
export interface Dice {
  readonly streams: RandomStreams;
  readonly stream: number;
}

export function below(dice: Dice, bound: number): number {
  return nextBelow(dice.streams, dice.stream, bound);
}

export function pick<T>(dice: Dice, from: readonly T[]): T {
  return from[below(dice, from.length)] as T;
}

export function chance(dice: Dice, percent: number): boolean {
  return below(dice, 100) < percent;
}
