import type { Outage } from '../../../../model/protocol/Availability.ts';
import type { Period } from '../../../../model/protocol/Measuring.ts';
import { mergePeriods } from '../mergePeriods.ts';
import type { MetricMeter, ProbedRun } from './MetricMeter.ts';

/** Measures the share of the time that is outside the outages of all shards. */
export function availabilityMeter({ sandbox }: ProbedRun): MetricMeter {
  const { engine, world, nowUs: startUs } = sandbox;
  const listOutages = (): readonly Outage[] => engine.observers.availability(world).outages;
  let finished: readonly Period[] = [];
  const withOutages = (outages: readonly Outage[]): readonly Period[] =>
    mergePeriods([...finished, ...outages.map(({ fromUs, toUs }): Period => [fromUs, toUs])]);
  let traceSeq = -1;
  return {
    sample() {
      // A run keeps only about a thousand outages, so collect them before it drops any.
      if (traceSeq === world.traceSeq || !engine.observers.mayDropOutages(world)) return;
      traceSeq = world.traceSeq;
      finished = withOutages(listOutages().filter(({ isOver }) => isOver));
    },
    endWindow() {
      const downUs = withOutages(listOutages())
        .map(([fromUs, toUs]) => Math.max(0, toUs - Math.max(fromUs, startUs)))
        .reduce((sum, us) => sum + us, 0);
      return { availabilityPercent: 100 * (1 - downUs / (world.nowUs - startUs)) };
    },
  };
}
