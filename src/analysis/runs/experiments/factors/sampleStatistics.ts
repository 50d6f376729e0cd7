/** The statistics behind an experiment's findings. A sample is the metric of one point's runs. */
import { beta, mean, normal, studentt, variance } from 'jstat';

export type Sample = readonly number[];

/** The probability that a confidence interval or limit misses the true value. */
const MISS = 0.05;

export function meanOf(sample: Sample): number {
  return mean([...sample]);
}

/**
 * Returns the half-width of the 95 % confidence interval of a weighted sum of the samples' means. Each
 * sample may have its own variance (Welch and Satterthwaite). It is NaN if a sample has only one value.
 */
export function marginOf(samples: readonly Sample[], weights: readonly number[]): number {
  let total = 0;
  let squares = 0;
  for (const [at, sample] of samples.entries()) {
    if (sample.length < 2) return NaN;
    const own = ((weights[at] ?? 0) ** 2 * variance([...sample], true)) / sample.length;
    total += own;
    squares += own ** 2 / (sample.length - 1);
  }
  return total === 0 ? 0 : studentt.inv(1 - MISS / 2, total ** 2 / squares) * Math.sqrt(total);
}

export interface ShareLimits {
  readonly share: number;
  readonly least: number;
  readonly most: number;
}

/** The share of affected runs, with a lower and an upper limit of 95 % confidence each (Clopper and Pearson). */
export function limitShare(affected: number, runs: number): ShareLimits {
  return {
    share: affected / runs,
    least: affected === 0 ? 0 : beta.inv(MISS, affected, runs - affected + 1),
    most: affected === runs ? 1 : beta.inv(1 - MISS, affected + 1, runs - affected),
  };
}

/**
 * Returns the standard score of the hypothesis that later samples have larger values. For two
 * samples, this is the Mann-Whitney test. It uses only ranks, so it is valid for skewed values,
 * for many equal values and for outages that never ended.
 */
export function trendScore(samples: readonly Sample[]): number {
  const values = samples.flat();
  const ranks = midranksOf(values);
  const places = samples.flatMap((sample, place) => sample.map(() => place));
  const middleRank = (values.length + 1) / 2;
  const middlePlace = meanOf(places);
  let product = 0;
  let rankSquares = 0;
  let placeSquares = 0;
  for (const [at, value] of values.entries()) {
    const rank = (ranks.get(value) ?? 0) - middleRank;
    const place = (places[at] ?? 0) - middlePlace;
    product += rank * place;
    rankSquares += rank ** 2;
    placeSquares += place ** 2;
  }
  const spread = (rankSquares * placeSquares) / (values.length - 1);
  return spread > 0 ? product / Math.sqrt(spread) : 0;
}

/** Equal values share the mean of their ranks. */
function midranksOf(values: Sample): ReadonlyMap<number, number> {
  const sorted = Float64Array.from(values).toSorted();
  const ranks = new Map<number, number>();
  let first = 0;
  for (const [at, value] of sorted.entries()) {
    if (sorted[at + 1] === value) continue;
    ranks.set(value, (first + at) / 2 + 1);
    first = at + 1;
  }
  return ranks;
}

/** Returns the standard score that chance exceeds, in either direction, with probability `risk`. */
export function scoreLimit(risk: number): number {
  return normal.inv(1 - risk / 2, 0, 1);
}

export interface Line {
  readonly slope: number;
  /** The half-width of the slope's 95 % confidence interval. */
  readonly slopeMargin: number;
  /** The largest distance between a sample's mean and the line. */
  readonly residualMax: number;
}

/** Fits a least-squares line through the samples' means. Each sample may have its own variance. */
export function fitLine(amounts: readonly number[], samples: readonly Sample[]): Line {
  const middle = meanOf(amounts);
  const offsets = amounts.map((amount) => amount - middle);
  const squares = offsets.reduce((sum, offset) => sum + offset ** 2, 0);
  const means = samples.map(meanOf);
  const weights = offsets.map((offset) => offset / squares);
  const slope = means.reduce((sum, one, at) => sum + one * (weights[at] ?? 0), 0);
  const height = meanOf(means);
  const residuals = means.map((one, at) => Math.abs(one - height - slope * (offsets[at] ?? 0)));
  return { slope, slopeMargin: marginOf(samples, weights), residualMax: Math.max(...residuals) };
}
