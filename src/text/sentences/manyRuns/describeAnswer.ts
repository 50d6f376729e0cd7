/**
 * Describes an experiment's results: the verdict first, then the drawbacks of each other
 * configuration. Each sentence states the number of runs that it is based on.
 */
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import type { T } from '../../i18n/translate.ts';
import {
  METRICS,
  distributionOf,
  type MetricName,
} from '../../../model/formats/questions/metrics.ts';
import type { Experiment } from '../../../analysis/runs/experiments/Experiment.ts';
import {
  checkRequirements,
  isWithinLimits,
  type RequirementResult,
  type RequirementsVerdict,
} from '../../../analysis/runs/experiments/requirements.ts';
import type { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import { SEARCH_SEEDS, type WorstSearch } from '../../../analysis/runs/experiments/WorstSearch.ts';
import { readSweep } from '../../../analysis/runs/experiments/factors/readSweep.ts';
import { describeEffects } from './describeFindings.ts';
import { describeProblems } from './describeProblems.ts';
import {
  describeCase,
  describeChoice,
  describeCondition,
  describeSequence,
  formatWithUnit,
  quoteChoice,
} from './describeQuestion.ts';
import { describeUnrecovered, withUnfinished } from './describeUnfinished.ts';
import { metricText, metricTitle } from '../metrics/metricTexts.ts';

interface ReportedMetric {
  readonly inCase: number;
  readonly metric: MetricName;
  readonly runs: number;
}

/** @returns an empty list until every configuration has a finished run */
export function describeAnswer(t: T, experiment: Experiment): readonly string[] {
  const { many, search } = experiment;
  const { choices } = many.question;
  const runs = Math.min(...choices.map((_, choice) => many.played(choice, 0).length));
  const ofRuns = runs === 0 ? [] : describeRuns(t, many, runs);
  const worst = search?.findings && !search.isInvalid ? [describeWorst(t, search)] : [];
  return [
    ...ofRuns,
    ...(runs === 0 && many.done > 0 ? [] : describeInvalid(t, experiment)),
    ...worst,
  ];
}

/**
 * Describes non-fatal problems in some of an experiment's runs, such as a line of the fault script
 * that was rejected. Those runs still count towards the result.
 */
export function describeWarnings(t: T, many: ManyRuns): readonly string[] {
  const warnings = checkRequirements(many).problems.filter(({ isFatal }) => !isFatal);
  return describeProblems(t, many.question, warnings);
}

/**
 * Explains why the runs of a configuration, or of the search for the worst fault sequence, did not
 * produce valid results.
 */
export function describeInvalid(t: T, { many, search }: Experiment): readonly string[] {
  const fatal = checkRequirements(many).problems.filter(({ isFatal }) => isFatal);
  const ofSearch = search?.isInvalid ? [t('runs.worstInvalid')] : [];
  return [...describeProblems(t, many.question, fatal), ...ofSearch];
}

/**
 * Describes the results of an experiment's runs, beginning with the findings about its factors.
 * Without those, it begins with the medians of the first case's main metric, if the experiment has
 * no requirements or if that metric is the slot migration time or the throughput.
 */
function describeRuns(t: T, many: ManyRuns, runs: number): readonly string[] {
  const { choices, cases, requirements } = many.question;
  const verdict = checkRequirements(many);
  const valid = [...choices.keys()].filter((choice) => !verdict.invalid.includes(choice));
  if (valid.length === 0)
    return [t(requirements.length > 0 ? 'runs.invalid' : 'runs.invalidPlain')];
  const metric = cases[0]?.metrics[0] ?? 'longestOutageS';
  const isLed =
    requirements.length === 0 || metric === 'migrationTimeS' || metric === 'servedPerSecond';
  const effects = describeEffects(t, readSweep(many, 0, metric));
  const played = valid.map((at) => ({ settings: choices[at] ?? '', runs: many.played(at, 0) }));
  const verdicts = requirements.length > 0 ? describeRequirements(t, many, verdict, runs) : [];
  const others = describeUnrecoveredCases(t, many, valid, 1);
  if (effects.length > 0)
    return [...withUnfinished(t, metric, played, effects), ...verdicts, ...others];
  // A choice can meet every requirement although some of its runs never recover.
  if (!isLed) return [...verdicts, ...describeUnrecoveredCases(t, many, verdict.holding, 0)];
  // A median of outages that never ended would only repeat the headline.
  const hasNoMedian =
    metric === 'longestOutageS' &&
    played.every((one) => one.runs.every(({ metrics }) => metrics.isFailing));
  const medians = hasNoMedian ? [] : [describeMedians(t, many, { inCase: 0, metric, runs }, valid)];
  return [...withUnfinished(t, metric, played, medians), ...verdicts, ...others];
}

/** Reports the runs without recovery, from the case `first` on. */
function describeUnrecoveredCases(
  t: T,
  many: ManyRuns,
  choices: readonly number[],
  first: number,
): readonly string[] {
  const { question } = many;
  return question.cases.flatMap((one, inCase) => {
    const played = choices.map((at) => ({
      settings: question.choices[at] ?? '',
      runs: many.played(at, inCase),
    }));
    if (inCase < first) return [];
    const isSubset = choices.length < question.choices.length;
    return describeUnrecovered(t, played, { faults: describeCase(t, one, question), isSubset });
  });
}

function describeRequirements(
  t: T,
  many: ManyRuns,
  verdict: RequirementsVerdict,
  runs: number,
): readonly string[] {
  const { question } = many;
  const { judged, holding, invalid } = verdict;
  const names = question.choices.map((choice) => describeChoice(t, choice));
  const choices = holding
    .map((choice) => quoteChoice(t, question.choices[choice] ?? ''))
    .join(t('runs.or'));
  const isAlone = names.length === 1;
  const head =
    holding.length === 0
      ? t(isAlone ? 'runs.holdsNot' : 'runs.holdsNone')
      : t(holding.length === names.length ? 'runs.holdsAll' : 'runs.holds', {
          choices,
          runs,
          count: runs,
        });
  const against = judged.flatMap((all, choice) => {
    const broken = all.find(({ holds }) => !holds);
    if (broken === undefined || invalid.includes(choice)) return [];
    const { spread, within } = broken;
    return t(isAlone ? 'runs.brokenAlone' : 'runs.broken', {
      choice: names[choice],
      what: describeViolation(t, broken),
      over: spread.runs - within,
      runs: spread.runs,
      count: spread.runs,
      case: describeCase(t, question.cases[broken.case], question),
      median: describeMedian(t, broken),
    });
  });
  // A configuration may avoid lost writes only because it rejects writes, so also report the failed
  // or blocked writes.
  const inCase = question.cases.findIndex(({ metrics }) =>
    metrics.includes('failedOrBlockedWrites'),
  );
  if (inCase < 0 || holding.length === 0) return [head, ...against];
  const cost = describeMedians(t, many, { inCase, metric: 'failedOrBlockedWrites', runs }, holding);
  return [`${head} ${cost}`, ...against];
}

/** Describes a metric's median across runs, but only if the median is outside the requirement's limits. */
function describeMedian(t: T, result: RequirementResult): string {
  const { metric, spread } = result;
  const { median, runs } = spread;
  if (METRICS[metric].unit === 'runs' || isWithinLimits(result, median)) return '';
  if (median === Infinity) return t('runs.brokenNever', { count: runs });
  return t('runs.brokenMedian', { median: formatWithUnit(t, metric, median), count: runs });
}

function describeViolation(t: T, result: RequirementResult): string {
  const { metric, atLeast, atMost: bound = Infinity, atRiskRuns, spread, within } = result;
  if (atLeast !== undefined && atRiskRuns < spread.runs - within) {
    const limits = { metric: metricTitle(t, metric), atLeast, bound };
    return t(bound === Infinity ? 'runs.brokenBelow' : 'runs.brokenOutside', limits);
  }
  if (atRiskRuns === spread.runs - within || (metric === 'writesAtRisk' && bound < 1))
    return t('runs.broken_atRisk');
  if (atRiskRuns > 0)
    return t(bound < 1 ? 'runs.broken_unsafeAny' : 'runs.broken_unsafe', { bound });
  if (metric === 'longestOutageS') return t('runs.broken_outage', { bound });
  if (metric === 'unservedPercent') return t('runs.broken_unserved', { bound: String(bound) });
  if (metric === 'unnecessaryFailovers' && bound < 1) return t('runs.broken_replaced');
  if (metric === 'unrecoveredRuns' && bound < 1) return t('runs.broken_unrecovered');
  if (metric === 'violations' && bound < 1) return t('runs.broken_violations');
  if (metric === 'lostWrites')
    return t(bound < 1 ? 'runs.broken_lostAny' : 'runs.broken_lost', { bound });
  return t('runs.brokenOther', { metric: metricTitle(t, metric), bound });
}

/** Describes one metric of one fault scenario for the given configurations. */
function describeMedians(
  t: T,
  many: ManyRuns,
  { inCase, metric, runs }: ReportedMetric,
  choices: readonly number[],
): string {
  const { question } = many;
  const isByRuns = METRICS[metric].unit === 'runs';
  const medians = choices.map((index) => {
    const spread = distributionOf(many.values(index, inCase, metric));
    const value = isByRuns ? spread.some : spread.median;
    const median = value === Infinity ? t('runs.answerNever') : formatWithUnit(t, metric, value);
    const condition = describeCondition(t, question.choices[index] ?? '');
    if (
      choices.length === 1 &&
      (metric === 'failedOrBlockedWrites' || question.choices.length === 1)
    )
      return median;
    return t(condition === null ? 'runs.answerUnchanged' : 'runs.answerChoice', {
      median,
      condition,
    });
  });
  return t(isByRuns ? 'runs.answerRuns' : 'runs.told', {
    metric: metricText(t, metric, 'name'),
    case: describeCase(t, question.cases[inCase], question),
    runs,
    count: runs,
    medians: medians.join(t('runs.and')),
  });
}

function describeWorst(t: T, { findings, tried }: WorstSearch): string {
  const worst = findings?.[0];
  if (worst === undefined) return t('runs.worstNone', { tried });
  return t('runs.worstIs', {
    row: describeSequence(t, worst.row),
    lost: formatInteger(worst.lost.median),
    atRisk: formatInteger(worst.atRisk.median),
    seeds: SEARCH_SEEDS,
  });
}
