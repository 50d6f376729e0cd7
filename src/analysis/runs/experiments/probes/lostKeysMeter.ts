import type { MetricMeter, ProbedRun } from './MetricMeter.ts';

/** Measures the share of the keys at the start whose data is gone when the run ends. */
export function lostKeysMeter({ sandbox: { engine, world } }: ProbedRun): MetricMeter {
  const before = engine.copyWorld(world);
  return {
    endRun: () => ({
      lostKeysPercent: 100 * (engine.observers.lostKeyShare(before, world) ?? NaN),
    }),
  };
}
