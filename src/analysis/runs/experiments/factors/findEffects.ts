/** Finds what an experiment shows about each of its factors. */
import {
  distributionOf,
  growsUntilRecovery,
  METRICS,
  type Distribution,
  type MetricName,
} from '../../../../model/formats/questions/metrics.ts';
import { areEqual } from '../../compare/both.ts';
import { judgeEffect, type FactorEffect } from './judgeEffect.ts';
import type { Level, Sweep, SweepFactor, SweepPoint } from './readSweep.ts';
import { meanOf, type Sample } from './sampleStatistics.ts';

export interface FactorFinding {
  readonly factor: SweepFactor;
  readonly effect: FactorEffect;
  /** The runs at each value, which the effect's indices refer to. */
  readonly distributions: readonly Distribution[];
  readonly means: readonly number[];
  /** The value of the other factor at which the effect was found, or null if it holds for all. */
  readonly where: { readonly setting: string; readonly level: Level } | null;
}

/** For each value of the other factor, the points at one factor's values. */
type Groups = readonly (readonly SweepPoint[])[];

/** The probability that a factor without any effect is reported to have one. */
const RISK = 0.02;
/** Slopes within this share of their mean are reported as one. */
const SLOPE_SPREAD = 0.15;
const ALIKE_KINDS: readonly FactorEffect['kind'][] = ['typical', 'none', 'identical'];
/** The kinds of effects, the most informative first. */
const KINDS: readonly FactorEffect['kind'][] = [
  'slope',
  'threshold',
  'trend',
  'difference',
  'moreSeeds',
  ...ALIKE_KINDS,
];

/**
 * Returns a finding for each factor that has several values, the most informative first. There is
 * none while a point has no run, invalid runs or an unknown metric, or if no run has recovered.
 */
export function findEffects({ series, factors, metric }: Sweep): readonly FactorFinding[] {
  if (factors[0].setting === '') return [];
  const rows = series.map(({ points }) => points);
  const isKnown = ({ isValid, values }: SweepPoint): boolean =>
    isValid && values.length > 0 && !values.some(Number.isNaN);
  if (!rows.flat().every(isKnown)) return [];
  if (rows.flat().every((point) => !sampleOf(point, metric).some(Number.isFinite))) return [];
  const [first, second] = factors;
  const columns = first.levels.map((_, at) => rows.flatMap((points) => points[at] ?? []));
  const ofFirst = judgeGroups(first, rows, metric);
  const ofSecond = second ? judgeGroups(second, columns, metric) : [];
  return [
    ...joinEffects({ factor: first, groups: rows, effects: ofFirst }, second, ofSecond),
    ...(second
      ? joinEffects({ factor: second, groups: columns, effects: ofSecond }, first, ofFirst)
      : []),
  ].toSorted((a, b) => rankOf(a.effect) - rankOf(b.effect));
}

/** A count that was still growing when its run was stopped ranks above every final one. */
function sampleOf({ values, runs }: SweepPoint, metric: MetricName): Sample {
  if (METRICS[metric].unit === 'runs') return values.map((value) => Number(value > 0));
  if (!growsUntilRecovery(metric)) return values;
  return values.map((value, at) => (runs[at]?.metrics.isFailing ? Infinity : value));
}

function judgeGroups(
  factor: SweepFactor,
  groups: Groups,
  metric: MetricName,
): readonly FactorEffect[] {
  if (factor.levels.length < 2) return [];
  const amounts = factor.isNumeric ? factor.levels.map(({ amount }) => amount) : null;
  const isBinary = METRICS[metric].unit === 'runs';
  return groups.map((points) => {
    if (areIdentical(points)) return { kind: 'identical' };
    const samples = points.map((point) => sampleOf(point, metric));
    return judgeEffect({ amounts, samples, isBinary }, RISK / groups.length);
  });
}

/** Every metric must be equal, because an equal count of rare events could be chance. */
function areIdentical([first, ...others]: readonly SweepPoint[]): boolean {
  return others.every(
    ({ runs }) =>
      runs.length === first?.runs.length &&
      runs.every((run, at) => areEqual([run, first.runs[at]])),
  );
}

interface JudgedFactor {
  readonly factor: SweepFactor;
  readonly groups: Groups;
  /** The effect in each group. */
  readonly effects: readonly FactorEffect[];
}

/** Reports the most informative of a factor's effects, and says where it holds unless it holds everywhere. */
function joinEffects(
  { factor, groups, effects }: JudgedFactor,
  other: SweepFactor | undefined,
  otherEffects: readonly FactorEffect[],
): readonly FactorFinding[] {
  const [effect] = effects.toSorted((a, b) => rankOf(a) - rankOf(b));
  if (effect === undefined) return [];
  const at = effects.indexOf(effect);
  const distributions = groups[at]?.map(({ distribution }) => distribution) ?? [];
  const means = groups[at]?.map(({ values }) => meanOf(values)) ?? [];
  const finding = { factor, effect, distributions, means, where: null };
  const level = other?.levels[at];
  if (other === undefined || level === undefined || rankOf(effect) >= KINDS.indexOf('moreSeeds'))
    return [finding];
  const slopes = effects.map((one) => (one.kind === 'slope' ? one.slope : NaN));
  const slope = meanOf(slopes);
  if (slopes.every((one) => Math.abs(one - slope) <= SLOPE_SPREAD * Math.abs(slope)))
    return [{ ...finding, effect: { kind: 'slope', slope } }];
  if (otherEffects.length > 0 && otherEffects.every(({ kind }) => kind === 'identical'))
    return [finding];
  const isShared = otherEffects.every(({ kind }) => ALIKE_KINDS.includes(kind));
  if (otherEffects.length === 0 || !isShared || !effects.every((one) => areEqual([one, effect])))
    return [{ ...finding, where: { setting: other.setting, level } }];
  const pooled = factor.levels.map((_, place) =>
    groups.flatMap((points) => points[place]?.values ?? []),
  );
  return [{ ...finding, distributions: pooled.map(distributionOf), means: pooled.map(meanOf) }];
}

function rankOf({ kind }: FactorEffect): number {
  return KINDS.indexOf(kind);
}
