import type { Outage } from '../../../../model/protocol/Availability.ts';
import type { MetricMeter, ProbedRun } from './MetricMeter.ts';

type Period = Pick<Outage, 'fromUs' | 'toUs'>;

/** Measures the share of the time that is outside the outages of all shards. */
export function availabilityMeter({ sandbox }: ProbedRun): MetricMeter {
  const { engine, world, nowUs: startUs } = sandbox;
  const listOutages = (): readonly Outage[] => engine.observers.availability(world).outages;
  let finished: readonly Period[] = [];
  let traceSeq = -1;
  return {
    sample() {
      // A run keeps only about a thousand outages, so collect them before it drops any.
      if (traceSeq === world.traceSeq || !engine.observers.mayDropOutages(world)) return;
      traceSeq = world.traceSeq;
      finished = unionOf([...finished, ...listOutages().filter(({ isOver }) => isOver)]);
    },
    endWindow() {
      const downUs = unionOf([...finished, ...listOutages()])
        .map(({ fromUs, toUs }) => Math.max(0, toUs - Math.max(fromUs, startUs)))
        .reduce((sum, us) => sum + us, 0);
      return { availabilityPercent: 100 * (1 - downUs / (world.nowUs - startUs)) };
    },
  };
}

function unionOf(periods: readonly Period[]): readonly Period[] {
  const union: { readonly fromUs: number; toUs: number }[] = [];
  for (const { fromUs, toUs } of periods.toSorted((a, b) => a.fromUs - b.fromUs)) {
    const last = union.at(-1);
    if (last === undefined || last.toUs < fromUs) union.push({ fromUs, toUs });
    else last.toUs = Math.max(last.toUs, toUs);
  }
  return union;
}
