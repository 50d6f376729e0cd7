/** Ranks the failures of Test's table by their harm. */
import { countUnsafe } from '../trial/measureHarm.ts';
import type { FailureCost } from './failureCost.ts';

/** The kinds of harm, the worst one first. */
const HARMS = [
  'lostData',
  'noRecovery',
  'sometimesStuck',
  'lostWrites',
  'atRisk',
  'outage',
] as const;

export type FailureHarm = (typeof HARMS)[number];

/** A shorter outage is not worth another setting. */
const OUTAGE_MIN_S = 1;

export function worstHarmOf(cost: FailureCost): FailureHarm | null {
  const { worst, outageS, unrecovered, isDown } = cost;
  if (isDown) return null;
  if (worst.lost > 0 && worst.reason === 'emptyRestart') return 'lostData';
  if (outageS === Infinity) return 'noRecovery';
  if (unrecovered.length > 0) return 'sometimesStuck';
  if (countUnsafe(worst) > 0) return worst.lost > 0 ? 'lostWrites' : 'atRisk';
  return outageS >= OUTAGE_MIN_S ? 'outage' : null;
}

/** Sorts the worse cost first. A failure without a result or a harm comes last. */
export function compareWorstFirst(a: FailureCost | null, b: FailureCost | null): number {
  const rankOf = (cost: FailureCost | null): number => {
    const harm = cost && worstHarmOf(cost);
    return harm === null ? HARMS.length : HARMS.indexOf(harm);
  };
  const writesOf = (cost: FailureCost | null): number =>
    cost && worstHarmOf(cost) === 'lostWrites' ? cost.worst.lost : 0;
  return rankOf(a) - rankOf(b) || writesOf(b) - writesOf(a);
}

/** The seed of a run that shows the failure's worst harm. */
export function worstSeedOf(cost: FailureCost): number {
  const harm = worstHarmOf(cost);
  if (harm === 'sometimesStuck') return cost.unrecovered[0] ?? cost.medianSeed;
  return harm === 'noRecovery' || harm === 'outage' ? cost.medianSeed : cost.worst.seed;
}

export function isFinished(cost: FailureCost | null): cost is FailureCost {
  return cost !== null && cost.runs === cost.plannedRuns;
}
