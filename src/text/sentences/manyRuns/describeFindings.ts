/** States what an experiment shows about each of its factors. */
import {
  findEffects,
  type FactorFinding,
} from '../../../analysis/runs/experiments/factors/findEffects.ts';
import type { Sweep } from '../../../analysis/runs/experiments/factors/readSweep.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import {
  METRICS,
  type Distribution,
  type MetricName,
} from '../../../model/formats/questions/metrics.ts';
import { isInBytes, unitUsOf } from '../../../model/formats/settings/amountOf.ts';
import { DAY_US, HOUR_US, MINUTE_US, SECOND_US } from '../../../model/base/timeUnits.ts';
import type { T } from '../../i18n/translate.ts';
import {
  describeLevel,
  describeLevelAsCondition,
  formatAmount,
  isLongSpan,
  nameDuration,
  nameFactor,
} from './describeFactors.ts';
import { formatWithUnit } from './describeQuestion.ts';
import { capitalized } from './describeSettings.ts';
import { withUnfinished } from './describeUnfinished.ts';
import { metricText } from '../metrics/metricTexts.ts';
import type { FactorEffect } from '../../../analysis/runs/experiments/factors/judgeEffect.ts';

/** Returns the headline, and then the further sentences. */
export function describeFindings(t: T, sweep: Sweep): readonly string[] {
  const points = sweep.series.flatMap((one) => one.points).filter(({ isValid }) => isValid);
  return withUnfinished(t, sweep.metric, points, describeEffects(t, sweep));
}

/** The list is empty if nothing can be compared, as when no factor has two values or a point has no valid run. */
export function describeEffects(t: T, sweep: Sweep): readonly string[] {
  return findEffects(sweep).map((finding) => {
    const { where } = finding;
    const text = describeEffect(t, sweep.metric, finding);
    const condition = where && describeLevelAsCondition(t, where.setting, where.level.value);
    return capitalized(condition ? t('runs.findingWhere', { text, condition }) : text);
  });
}

function describeEffect(t: T, name: MetricName, finding: FactorFinding): string {
  const { factor, effect, distributions } = finding;
  const subject = { factor: nameFactor(t, factor.setting), metric: metricText(t, name, 'noun') };
  if (effect.kind === 'slope') return describeSlope(t, name, finding, effect.slope);
  if (effect.kind === 'typical')
    return t('runs.finding_typical', { ...subject, percent: Math.ceil(100 * effect.unseenShare) });
  if (!('from' in effect)) return t(`runs.finding_${effect.kind}`, subject);
  const [from = '', to = ''] = [effect.from, effect.to].map((at) =>
    describeLevel(t, factor.setting, factor.levels[at]?.value ?? ''),
  );
  const isRising = effect.from < effect.to;
  if (effect.kind === 'threshold') {
    const { some = 0, runs = 0 } = distributions[effect.to] ?? {};
    const params = { ...subject, event: metricText(t, name, 'event'), from, to, some, runs };
    return t(isRising ? 'runs.finding_above' : 'runs.finding_below', params);
  }
  if (name === 'availabilityPercent') return describeDowntime(t, finding, effect);
  const [low, high] = [effect.from, effect.to].map((at) =>
    describeTypical(t, name, distributions[at]),
  );
  // Ranks can differ although the medians do not, for example if few runs are affected.
  const figures = low === high ? 'Plain' : '';
  const kind = effect.kind === 'difference' ? 'differs' : isRising ? 'rises' : 'falls';
  return t(`runs.finding_${kind}${figures}`, { ...subject, from, to, low, high });
}

/** States an effect on the availability as one on the downtime, which is easier to picture. */
function describeDowntime(
  t: T,
  { factor, means }: FactorFinding,
  effect: Extract<FactorEffect, { from: number }>,
): string {
  const order = [effect.to, effect.from];
  const [from, to] = order.map((at) =>
    describeLevel(t, factor.setting, factor.levels[at]?.value ?? ''),
  );
  const [lowUs = 0, highUs = 0] = order.map((at) => (1 - (means[at] ?? 0) / 100) * DAY_US);
  const [low, high] = [lowUs, highUs].map((us) =>
    us < 2 * MINUTE_US ? `${Math.round(us / SECOND_US)} s` : `${Math.round(us / MINUTE_US)} min`,
  );
  // The effect is that on the runs' ranks, which a single long outage can contradict.
  const figures = lowUs < highUs && low !== high ? '' : 'Plain';
  const kind =
    effect.kind === 'difference' ? 'differs' : effect.to < effect.from ? 'rises' : 'falls';
  const metric = t(figures === '' ? 'runs.meanDowntime' : 'runs.downtime');
  const subject = { factor: nameFactor(t, factor.setting), metric };
  return t(`runs.finding_${kind}${figures}`, { ...subject, from, to, low, high });
}

function describeSlope(t: T, name: MetricName, { factor }: FactorFinding, slope: number): string {
  const { setting, levels } = factor;
  const unitUs = unitUsOf(setting);
  const half = ((levels.at(-1)?.amount ?? 0) - (levels[0]?.amount ?? 0)) / 2;
  const base = isInBytes(setting) ? 1_024 : 10;
  const power = base ** Math.floor(Math.log(half) / Math.log(base) + 1e-9);
  // A second is the natural step of a duration, and a count has no step below 1.
  const spanUs = [HOUR_US, MINUTE_US].find((us) => isLongSpan(setting) && us <= half * SECOND_US);
  const shortStep = unitUs === null ? Math.max(1, power) : Math.min(power, SECOND_US / unitUs);
  const step = spanUs ? spanUs / SECOND_US : shortStep;
  const params = {
    factor: (unitUs === null ? nameFactor : nameDuration)(t, setting),
    metric: metricText(t, name, 'noun'),
    step: formatAmount(setting, step),
    amount: formatChange(name, Math.abs(slope) * step),
  };
  const kind = unitUs === null ? 'amount' : step * unitUs === SECOND_US ? 'second' : 'time';
  return t(`runs.finding_${kind}${slope > 0 ? 'Rises' : 'Falls'}`, params);
}

/** Two significant digits are as many as a slope's precision allows. */
function formatChange(name: MetricName, change: number): string {
  const rounded = Number(change.toPrecision(2));
  const digits = rounded >= 100 ? formatInteger(rounded) : String(rounded);
  const { unit } = METRICS[name];
  return unit === 'count' || unit === 'runs' ? digits : `${digits} ${unit}`;
}

/** The median, or the number of affected runs. */
function describeTypical(t: T, name: MetricName, spread: Distribution | undefined): string {
  const { median = 0, some = 0, runs = 0 } = spread ?? {};
  if (METRICS[name].unit === 'runs') return t('runs.someOfRuns', { some, runs });
  return formatWithUnit(t, name, median);
}
