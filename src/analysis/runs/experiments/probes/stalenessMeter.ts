import { percentOf } from '../../../../model/protocol/metrics/requestShares.ts';
import type { MetricMeter, ProbedRun } from './MetricMeter.ts';

/** Ages are counted after rounding to this many digits, so that a long run does not grow in memory. */
const DIGITS = 3;

/** Measures the share of the workload's reads that are stale, and the age of their values. */
export function stalenessMeter({ sandbox: { engine, world } }: ProbedRun): MetricMeter {
  const countsByAgeUs = new Map<number, number>();
  let reads = 0;
  let stale = 0;
  const stop = engine.observers.watchReads(world, (stalenessUs) => {
    reads++;
    if (stalenessUs === null) return;
    stale++;
    const ageUs = Number(stalenessUs.toPrecision(DIGITS));
    countsByAgeUs.set(ageUs, (countsByAgeUs.get(ageUs) ?? 0) + 1);
  });
  return {
    endWindow() {
      stop();
      return {
        staleReadPercent: percentOf(stale, reads) ?? NaN,
        p99StalenessMs: reads === 0 ? NaN : valueAtRank(countsByAgeUs, 0.99 * stale) / 1_000,
      };
    },
  };
}

/** Returns 0 if nothing was counted. */
function valueAtRank(counts: ReadonlyMap<number, number>, rank: number): number {
  let seen = 0;
  const ascending = [...counts].toSorted(([a], [b]) => a - b);
  return ascending.find(([, count]) => (seen += count) >= rank)?.[0] ?? 0;
}
