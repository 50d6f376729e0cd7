/** Exports the finished runs as spreadsheet rows. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { factorsOf, valuesInChoice } from '../../../model/formats/questions/factors.ts';
import { METRICS } from '../../../model/formats/questions/metrics.ts';
import { redactQuestion, redactValue } from '../../../model/formats/questions/redactQuestion.ts';
import { redact } from '../../../model/formats/redact.ts';
import { amountOf } from '../../../model/formats/settings/amountOf.ts';
import { OUTAGE_PARTS } from '../../../model/protocol/Measuring.ts';
import type { Experiment } from './Experiment.ts';
import type { ManyRuns } from './ManyRuns.ts';
import type { WorstSearch } from './WorstSearch.ts';
import { listMeasuredMetrics } from './checkMetrics.ts';

type Row = readonly (string | number)[];

/**
 * Returns one spreadsheet row per finished run, after a header row. An outage that had not ended is
 * Infinity and has no phases, because its observed length only says when the run was stopped.
 *
 * @param only the index of a single fault scenario to export; defaults to all
 */
export function runRows(many: ManyRuns, only?: number): readonly Row[] {
  const { choices, cases } = redactQuestion(many.question);
  const names = listMeasuredMetrics(many.question, many.choices);
  const factors = factorsOf(many.question);
  const levelsOf = (choice: number): Row =>
    valuesInChoice(factors, choice).map((value, at) => cellOf(factors[at]?.setting ?? '', value));
  const rows = choices.flatMap((choice, index) =>
    cases.flatMap(({ name, faults }, inCase) =>
      (inCase === (only ?? inCase) ? many.played(index, inCase) : []).map(
        ({ seed, metrics }): Row => [
          choice,
          ...levelsOf(index),
          name || faults.join('; '),
          seed,
          Number(!metrics.isFailing),
          metrics.lossReason ?? '',
          ...names.map((metric) => metricCell(METRICS[metric].of(metrics))),
          ...OUTAGE_PARTS.map((part) =>
            metrics.outagePartsUs && !metrics.isFailing
              ? metrics.outagePartsUs[part] / SECOND_US
              : '',
          ),
        ],
      ),
    ),
  );
  const settings = factors.map(({ setting }) => redact(setting));
  const phases = OUTAGE_PARTS.map((part) => `${part}S`);
  const header = ['choice', ...settings, 'case', 'seed', 'back', 'loss_reason', ...names];
  return [[...header, ...phases], ...rows];
}

/** An empty cell would stand for an unknown value. */
function metricCell(value: number): string | number {
  return value === Infinity ? 'Infinity' : value;
}

/** A value such as `2 s` becomes a number in its setting's unit, so that a spreadsheet can plot it. */
function cellOf(setting: string, value: string): string | number {
  const amount = amountOf(setting, value);
  return Number.isNaN(amount) ? redactValue(setting, value) : amount;
}

/**
 * Exports the fault sequences that lost the most writes, and the mitigations tested against the
 * worst one.
 */
export function worstRows({ findings, cures }: WorstSearch): readonly Row[] {
  const worst = findings?.[0]?.faults ?? [];
  const rows = [
    ...(findings ?? []).map((one) => ({ ...one, settings: '' })),
    ...cures.map((one) => ({ ...one, faults: worst })),
  ].map(({ faults, settings, lost, atRisk }): Row => [
    faults.join('; '),
    settings,
    lost.runs,
    lost.least,
    lost.median,
    lost.most,
    atRisk.least,
    atRisk.median,
    atRisk.most,
  ]);
  const columns = ['lost', 'at_risk'].flatMap((name) =>
    ['least', 'median', 'most'].map((part) => `${name}_${part}`),
  );
  return [['faults', 'settings', 'runs', ...columns], ...rows];
}

/**
 * Exports an experiment's runs as spreadsheet rows. If the experiment consists only of a worst-case
 * search, exports the fault sequences that the search found instead.
 */
export function experimentRows({ many, search }: Experiment): readonly Row[] {
  return search !== null && many.question.cases.length === 0 ? worstRows(search) : runRows(many);
}
