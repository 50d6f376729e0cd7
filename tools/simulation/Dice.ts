/** Random sampling for random runs. Each part of a run uses its own stream. */
import { nextBelow, type RandomStreams } from '../../src/base/random.ts';

/** One random number stream, derived from a random run's seed. */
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
