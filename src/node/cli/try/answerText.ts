/** Formats the results of an experiment as text or JSON, using the same sentences as the web UI. */
import { bidiIsolate } from '../../../model/base/bidiIsolate.ts';
import { addStrings, translatorFor, type T } from '../../../text/i18n/translate.ts';
import { ENGINE_VERSION } from '../../../model/protocol/RunSetup.ts';
import { factorsOf, valuesInChoice } from '../../../model/formats/questions/factors.ts';
import { distributionOf } from '../../../model/formats/questions/metrics.ts';
import { redactQuestion } from '../../../model/formats/questions/redactQuestion.ts';
import { runsPlayed, type Experiment } from '../../../analysis/runs/experiments/Experiment.ts';
import { CONFIDENCE_PERCENT, forecastOf } from '../../../analysis/runs/experiments/forecast.ts';
import { checkRequirements } from '../../../analysis/runs/experiments/requirements.ts';
import type {
  LossDistributions,
  WorstSearch,
} from '../../../analysis/runs/experiments/WorstSearch.ts';
import { english as application } from '../../../text/sentences/application/english.ts';
import { english as breaking } from '../../../text/sentences/breaking/english.ts';
import { english } from '../../../text/sentences/manyRuns/english.ts';
import { metricRows } from '../../../text/sentences/manyRuns/metricRows.ts';
import {
  describeAnswer,
  describeInvalid,
  describeWarnings,
} from '../../../text/sentences/manyRuns/describeAnswer.ts';
import { describeBasis } from '../../../text/sentences/manyRuns/describeBasis.ts';
import { describeForecast } from '../../../text/sentences/manyRuns/describeForecast.ts';
import {
  captionOf,
  describeChoice,
  describeSequence,
  formatDistributionInline,
  withRange,
} from '../../../text/sentences/manyRuns/describeQuestion.ts';
import { withTypedSettings } from '../../../text/sentences/manyRuns/describeSettings.ts';
import { textTable } from '../textTable.ts';
import { listMeasuredMetrics } from '../../../analysis/runs/experiments/checkMetrics.ts';
import { metricTitle } from '../../../text/sentences/metrics/metricTexts.ts';

export function englishWords(): T {
  addStrings('en', { runs: english, application, breaking });
  return translatorFor('en');
}

export function answerText(experiment: Experiment): string {
  const t = englishWords();
  const { many, search } = experiment;
  const { metrics, cases } = metricRows(t, many);
  const tables = cases.map(({ name, choices }) =>
    textTable([
      [name, ...metrics.map((metric) => metricTitle(t, metric))],
      ...choices.map((choice) => [`  ${choice.name}`, ...choice.cells.map(withRange)]),
    ]),
  );
  const sentences = [...describeAnswer(t, experiment), ...describeWarnings(t, many)]
    .map(bidiIsolate)
    .join('\n');
  const worst = search?.findings?.length ? [worstText(t, search)] : [];
  const basis = describeBasis(t, many.question).map(bidiIsolate).join('\n');
  return [sentences, basis, ...tables, ...worst, captionOf(t, many.question)].join('\n\n');
}

/** Says where `--until-decided` stopped, and with what confidence. */
export function stoppingText({ many }: Experiment, plannedSeeds: number): string {
  const forecast = forecastOf(many, plannedSeeds);
  if (forecast !== null) return describeForecast(englishWords(), many.question, forecast).join(' ');
  return many.question.requirements.length === 0
    ? 'All seeds were run, because a question without requirements cannot be decided early.'
    : 'All seeds were run, because the verdict was not decided earlier.';
}

/** Explains why the experiment is invalid, or returns an empty string if it is valid. */
export function invalidText(experiment: Experiment): string {
  return describeInvalid(englishWords(), experiment).join(' ');
}

function worstText(t: T, { findings, cures, tried }: WorstSearch): string {
  const cells = ({ lost, atRisk }: LossDistributions): readonly string[] => [
    formatDistributionInline(t, 'lostWrites', lost),
    formatDistributionInline(t, 'writesAtRisk', atRisk),
  ];
  return textTable([
    [t('runs.worstTitle', { tried }), t('runs.name_lostWrites'), t('runs.name_writesAtRisk')],
    ...(findings ?? []).map((finding) => [
      `  ${describeSequence(t, finding.row)}`,
      ...cells(finding),
      finding.middle.metrics.lossReason ?? '',
    ]),
    [t('runs.cures')],
    ...cures.map((mitigation) => [
      `  ${describeChoice(t, mitigation.settings)}`,
      ...cells(mitigation),
    ]),
  ]);
}

/** How an experiment's runs were made. */
export interface Origin {
  /** The number of seeds that `--until-decided` started with. */
  readonly plannedSeeds?: number | undefined;
  /** The version that simulated the runs, which may be an earlier one if they come from shard files. */
  readonly engineVersion?: number;
}

/**
 * Formats the results as JSON. An outage that never ended is written as null.
 */
export function answerJson(
  experiment: Experiment,
  holds: boolean,
  { plannedSeeds, engineVersion = ENGINE_VERSION }: Origin = {},
): string {
  const t = withTypedSettings(englishWords());
  const { many, search } = experiment;
  const { judged, holding, invalid } = checkRequirements(many);
  const shown = redactQuestion(many.question);
  const { cases, seeds, firstSeed } = shown;
  const metrics = listMeasuredMetrics(many.question, many.choices);
  const factors = factorsOf(many.question).length > 0 ? shown.factors : undefined;
  const choices = shown.choices.map((settings, choice) => ({
    settings,
    values: factors && valuesInChoice(factors, choice),
    holds: holding.includes(choice),
    valid: !invalid.includes(choice),
    must: judged[choice]?.map(({ spread, ...result }) => ({ ...result, runs: spread.runs })),
    cases: cases.map(({ name, faults }, inCase) => ({
      name,
      faults,
      ...Object.fromEntries(
        metrics.map((metric) => [metric, distributionOf(many.values(choice, inCase, metric))]),
      ),
    })),
  }));
  const worst = search && {
    tried: search.tried,
    findings: search.findings?.map(({ faults, lost, atRisk, middle }) => ({
      faults,
      lost,
      atRisk,
      seed: middle.seed,
      reason: middle.metrics.lossReason,
    })),
    cures: search.cures,
  };
  const texts = {
    answer: describeAnswer(t, experiment),
    warnings: describeWarnings(t, many),
    errors: describeInvalid(t, experiment),
  };
  const counts = { runs: runsPlayed(experiment), seeds, firstSeed, engineVersion };
  const untilDecided = plannedSeeds && {
    plannedSeeds,
    stoppedEarly: seeds < plannedSeeds,
    confidencePercent: seeds < plannedSeeds ? CONFIDENCE_PERCENT : 100,
  };
  const answer = { holds, ...texts, ...counts, untilDecided, factors, choices, worst };
  return JSON.stringify(answer, null, 2);
}
