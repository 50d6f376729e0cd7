/** Decides what the runs at the values of one factor show, while everything else is fixed. */
import {
  fitLine,
  limitShare,
  marginOf,
  meanOf,
  scoreLimit,
  trendScore,
  type Sample,
  type ShareLimits,
} from './sampleStatistics.ts';

/** `from` and `to` are indices of the factor's values. */
export type FactorEffect =
  /** The metric's mean changes by `slope` for each unit of the factor. */
  | { readonly kind: 'slope'; readonly slope: number }
  /** No run is affected at `from` or at any value beyond it, and clearly more are at its neighbour `to`. */
  | { readonly kind: 'threshold'; readonly from: number; readonly to: number }
  /** The metric is lower at `from` than at `to`. In a trend, these are the first and last value. */
  | { readonly kind: 'trend' | 'difference'; readonly from: number; readonly to: number }
  /** The runs that were made are alike, but an outcome of up to this share of runs could be missing. */
  | { readonly kind: 'typical'; readonly unseenShare: number }
  /** With `identical`, each seed gave the same run at every value. */
  | { readonly kind: 'none' | 'identical' | 'moreSeeds' };

export interface FactorSamples {
  /** The factor's values in ascending order, or null if they are not numbers. */
  readonly amounts: readonly number[] | null;
  readonly samples: readonly Sample[];
  /** Whether a run counts only as affected (1) or not (0). */
  readonly isBinary: boolean;
}

/** The standard score of a 95 % confidence interval. */
const SCORE_95 = 1.96;
/** Fewer runs than this do not show what a typical run is. */
const RUNS_FOR_TYPICAL = 10;
/** Two values are alike if their means, or their shares of affected runs, differ by this part of the larger. */
const ALIKE = 0.25;
/** "No difference" leaves open only what is rarer than this. That takes 59 runs at each value. */
const RARE = 0.05;
/** A slope is stated if it is known within this share of itself. */
const SLOPE_PRECISION = 0.25;
/** A line must pass each mean within this share of the whole change. */
const LINE_TOLERANCE = 0.1;

/** @param risk the accepted probability of reporting an effect that does not exist */
export function judgeEffect(given: FactorSamples, risk: number): FactorEffect {
  const { amounts, samples, isBinary } = given;
  const pairs = samples.flatMap((low, from) =>
    samples.flatMap((high, to) => (from < to ? { from, to, score: trendScore([low, high]) } : [])),
  );
  // The test for a trend and the tests of all pairs share the risk (Bonferroni).
  const hasTrendTest = amounts !== null && samples.length > 2;
  const limit = scoreLimit(risk / (hasTrendTest ? 2 : 1) / pairs.length);
  const clear = pairs.filter(({ score }) => Math.abs(score) > limit);
  const trend = trendScore(samples);
  const hasTrend = hasTrendTest ? Math.abs(trend) > scoreLimit(risk / 2) : clear.length > 0;
  // A trend that any pair of values contradicts, even weakly, is reported as a difference.
  const isSteady = pairs.every(({ score }) => score * Math.sign(trend) > -SCORE_95);
  if (amounts !== null && hasTrend && isSteady) return judgeTrend({ ...given, amounts }, trend > 0);
  const [clearest] = clear.toSorted((a, b) => Math.abs(b.score) - Math.abs(a.score));
  if (clearest !== undefined) {
    const { from, to, score } = clearest;
    return { kind: 'difference', ...(score > 0 ? { from, to } : { from: to, to: from }) };
  }
  const runs = Math.min(...samples.map(({ length }) => length));
  if (hasTrend || runs < RUNS_FOR_TYPICAL) return { kind: 'moreSeeds' };
  const isAlike = pairs.every(({ from, to }) =>
    (isBinary ? areSharesAlike : areAlike)(samples[from] ?? [], samples[to] ?? []),
  );
  if (!isAlike) return { kind: 'moreSeeds' };
  const unseenShare = limitShare(0, runs).most;
  return unseenShare <= RARE ? { kind: 'none' } : { kind: 'typical', unseenShare };
}

function judgeTrend(
  { amounts, samples, isBinary }: FactorSamples & { readonly amounts: readonly number[] },
  isRising: boolean,
): FactorEffect {
  const slope = isBinary ? null : findSlope(amounts, samples);
  const indices = [...samples.keys()];
  const order = isRising ? indices : indices.toReversed();
  const affected = order.findIndex((at) => samples[at]?.some((value) => value > 0));
  // A line may start at zero, but a metric that stays at zero for two values has a threshold.
  if (slope !== null && affected < 2) return { kind: 'slope', slope };
  const [from, to] = [order[affected - 1], order[affected]];
  if (from !== undefined && to !== undefined && samples.length > 2) {
    // Clean runs allow a small share of affected ones, so a smooth rise can also begin with them.
    const [clean, next] = [limitsOf(samples[from] ?? []), limitsOf(samples[to] ?? [])];
    if (next.least > clean.most) return { kind: 'threshold', from, to };
  }
  return { kind: 'trend', from: order[0] ?? 0, to: order.at(-1) ?? 0 };
}

/** Two values cannot show that the metric follows a line. */
function findSlope(amounts: readonly number[], samples: readonly Sample[]): number | null {
  if (samples.length < 3 || !samples.flat().every(Number.isFinite)) return null;
  const { slope, slopeMargin, residualMax } = fitLine(amounts, samples);
  const change = Math.abs(slope) * ((amounts.at(-1) ?? 0) - (amounts[0] ?? 0));
  const isPrecise = slopeMargin <= SLOPE_PRECISION * Math.abs(slope);
  return isPrecise && residualMax <= LINE_TOLERANCE * change && slope !== 0 ? slope : null;
}

/** Whether the runs exclude a large difference, which is more than failing to show one. */
function areAlike(one: Sample, other: Sample): boolean {
  const unrecovered = (sample: Sample): Sample => sample.map((value) => Number(value === Infinity));
  if (!areSharesAlike(unrecovered(one), unrecovered(other))) return false;
  const samples = [one.filter(Number.isFinite), other.filter(Number.isFinite)];
  if (samples.every(({ length }) => length === 0)) return true;
  const [first = NaN, second = NaN] = samples.map(meanOf);
  return Math.abs(first - second) + marginOf(samples, [1, -1]) <= ALIKE * Math.max(first, second);
}

/** An outcome that occurred at only one of two values is a difference, however rare it was. */
function areSharesAlike(one: Sample, other: Sample): boolean {
  const [a, b] = [limitsOf(one), limitsOf(other)];
  const [low, high] = a.share <= b.share ? [a, b] : [b, a];
  if (high.share === 0 || low.share === 1) return true;
  // This is the far end of Newcombe's interval for the difference.
  const margin = Math.hypot(high.most - high.share, low.share - low.least);
  return low.share > 0 && high.share - low.share + margin <= Math.max(RARE, ALIKE * high.share);
}

function limitsOf(sample: Sample): ShareLimits {
  return limitShare(sample.filter((value) => value > 0).length, sample.length);
}
