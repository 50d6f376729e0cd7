/** Turns an experiment's finished runs into the data of its plots. */
import {
  readSweep,
  type Sweep,
  type SweepPoint,
} from '../../analysis/runs/experiments/factors/readSweep.ts';
import type { ManyRuns } from '../../analysis/runs/experiments/ManyRuns.ts';
import { listAskedMetrics } from '../../analysis/runs/experiments/factors/listAskedMetrics.ts';
import { METRICS, type MetricName } from '../../model/formats/questions/metrics.ts';
import type { Question } from '../../model/formats/questions/Question.ts';
import { OUTAGE_PARTS } from '../../model/protocol/Measuring.ts';
import type { T } from '../i18n/translate.ts';
import {
  describeFactor,
  describeLevel,
  describeLevelAsCondition,
  describeSeries,
  nameFactor,
} from '../sentences/manyRuns/describeFactors.ts';
import {
  describeCase,
  describeChoice,
  describeChoices,
  formatWithUnit,
} from '../sentences/manyRuns/describeQuestion.ts';
import { PART_TINTS } from './inks.ts';
import type { PhasesData, PlotData, PlotPoint } from './PlotData.ts';
import { metricText } from '../sentences/metrics/metricTexts.ts';
import { LABEL_CHARS } from '../sentences/manyRuns/describeSettings.ts';
import { factorsOf } from '../../model/formats/questions/factors.ts';
import { meanOf } from '../../analysis/runs/experiments/factors/sampleStatistics.ts';
import { shorten } from '../../model/base/shorten.ts';

const LOSSES = ['lostWrites', 'writesAtRisk'] as const;

/** Lists what an experiment plots. A list of choices also shows any losses that it did not ask about. */
export function listSweeps(many: ManyRuns): readonly Sweep[] {
  const { question } = many;
  const asked = listAskedMetrics(question);
  const losses = (factorsOf(question).length > 0 ? [] : [...question.cases.keys()])
    .flatMap((inCase) => LOSSES.map((loss) => [inCase, loss] as const))
    .filter(([inCase, loss]) => !asked.some(([other, one]) => other === inCase && one === loss))
    .filter(([inCase, loss]) =>
      question.choices.some((_, at) => many.values(at, inCase, loss).some((count) => count > 0)),
    );
  return [...asked, ...losses].map(([inCase, metric]) => readSweep(many, inCase, metric));
}

/** Names a question by its first plot: "Longest outage against the node timeout". */
export function describePlot(t: T, question: Question): string {
  const [, metric] = listAskedMetrics(question)[0] ?? [];
  const [factor] = factorsOf(question);
  if (metric === undefined) return t(question.worst > 0 ? 'runs.search' : 'runs.ownQuestion');
  const name = describeMetric(t, metric);
  if (factor !== undefined)
    return t('runs.plotAgainst', { metric: name, factor: nameFactor(t, factor.setting) });
  const choices = question.choices.map((choice) => describeChoice(t, choice)).join(t('runs.and'));
  return t('runs.chartTitle', { metric: name, case: shorten(choices, LABEL_CHARS) });
}

/** Names a metric without its unit. */
export function describeMetric(t: T, metric: MetricName): string {
  return metricText(t, metric, 'name');
}

export function readPlot(t: T, question: Question, sweep: Sweep): PlotData {
  const { metric, inCase, factors, series } = sweep;
  const [{ setting, levels, isNumeric }, second] = factors;
  const { unit } = METRICS[metric];
  const isShare = unit === 'runs';
  const yKind = kindOfAxis(metric);
  const [choiceLabels, choiceSetting] = setting === '' ? describeChoices(t, question.choices) : [];
  const name = choiceSetting || describeFactor(t, setting);
  const hasOwnName =
    setting.includes('-') &&
    !name.toLowerCase().replaceAll(' ', '-').endsWith(setting.toLowerCase());
  return {
    yTitle: t('runs.chartTitle', {
      metric: describeMetric(t, metric),
      case: describeCase(t, question.cases[inCase], question),
    }),
    yUnit: isShare ? '%' : unit === 'count' ? '' : unit,
    yKind,
    xTitle: hasOwnName ? t('runs.plotAxis', { name, setting }) : name,
    columns: levels.map(({ value, amount }, at) => ({
      label: choiceLabels?.[at] ?? describeLevel(t, setting, value),
      amount: isNumeric ? amount : null,
    })),
    series: series.map(({ level, points }) => ({
      label: level && second ? describeSeries(t, second.setting, level.value) : '',
      points: points.map((point) => readPoint(point, yKind)),
    })),
    words: {
      run: t(isShare ? 'runs.plotRunShare' : 'runs.plotRun'),
      middle: t(
        isShare ? 'runs.columnAffected' : yKind === 'nines' ? 'runs.plotMean' : 'runs.columnMedian',
      ),
      range: t('runs.columnRange'),
      recorded: t('runs.plotRecorded'),
      invalid: t('runs.plotInvalid'),
      never: t('runs.never'),
      logScale: t('runs.plotLogScale'),
    },
  };
}

function kindOfAxis(metric: MetricName): PlotData['yKind'] {
  if (metric === 'availabilityPercent') return 'nines';
  const { unit } = METRICS[metric];
  return unit === 'runs' ? 'share' : unit === 'count' ? 'count' : 'measure';
}

function readPoint(point: SweepPoint, yKind: PlotData['yKind']): PlotPoint {
  const isShare = yKind === 'share';
  const { choice, isValid, values, distribution, recorded } = point;
  const runs = point.runs
    .map(({ seed }, at) => ({ seed, value: values[at] ?? NaN }))
    .filter(({ value }) => !Number.isNaN(value))
    .map(({ seed, value }) => ({ seed, value: isShare ? 100 * Math.sign(value) : value }))
    .toSorted((a, b) => Number(a.value > b.value) - Number(a.value < b.value));
  const { low, median, high, some } = distribution;
  const share = (100 * some) / runs.length;
  // Rare long outages decide the availability, and a median would leave them out.
  const middle = yKind === 'nines' ? meanOf(values) : median;
  const summary = isShare ? { low: share, middle: share, high: share } : { low, middle, high };
  // The median of a point is unknown if the value of one of its runs is.
  const isKnown = runs.length > 0 && runs.length === values.length;
  return {
    choice,
    runs,
    recorded,
    isInvalid: !isValid,
    summary: isValid && isKnown ? summary : null,
  };
}

/**
 * @param choice selects the series. Otherwise it is the first one that has phases
 * @returns null unless the metric is the outage, and a run had one that ended
 */
export function readPhases(t: T, { factors, series }: Sweep, choice = -1): PhasesData | null {
  const phased = series.filter(({ points }) => points.some((one) => one.isValid && one.meanPhases));
  const { level = null, points = [] } =
    phased.find((one) => one.points.some((point) => point.choice === choice)) ?? phased[0] ?? {};
  const means = points.map(({ isValid, meanPhases }) => (isValid ? meanPhases : null));
  const parts = OUTAGE_PARTS.filter((part) => means.some((mean) => (mean?.[part] ?? 0) > 0));
  if (parts.length === 0) return null;
  const condition = level && describeLevelAsCondition(t, factors[1]?.setting ?? '', level.value);
  const hasNever = points.some(({ values }) => values.includes(Infinity));
  const subtitle = hasNever ? 'runs.phasesRecovered' : 'runs.phasesMean';
  return {
    title: t('runs.phasesTitle'),
    subtitle: t(subtitle, { condition: condition ?? '' }).trim(),
    phases: parts.map((part) => ({ name: t(`runs.part_${part}`), tint: PART_TINTS[part] })),
    rows: points.map(({ value, isValid, distribution }, at) => {
      const mean = means[at];
      const seconds = mean ? parts.map((part) => mean[part]) : [];
      const total = mean ? seconds.reduce((a, b) => a + b, 0) : distribution.least;
      const isShown = isValid && (Boolean(mean) || total === Infinity);
      const note = isShown ? formatWithUnit(t, 'longestOutageS', total) : '';
      return { label: describeLevel(t, factors[0].setting, value), seconds, note };
    }),
  };
}
