/** Every run that was played as a row of a table, for a spreadsheet. */
import { METRIC_NAMES, METRICS } from '../../formats/questions/metrics.ts';
import { redactQuestion } from '../../formats/questions/redactQuestion.ts';
import type { Experiment } from './Experiment.ts';
import type { ManyRuns } from './ManyRuns.ts';
import type { WorstSearch } from './WorstSearch.ts';

type Row = readonly (string | number)[];

/** `at_risk` is the last column, so that the others keep their places for scripts that count them. */
const FIRST_METRICS = METRIC_NAMES.filter((name) => name !== 'atRisk');

/**
 * The first row names the columns. An outage that was not over is as long as it was seen to be, with `back` 0.
 *
 * @param only one of the cases; absent = all
 */
export function runRows(many: ManyRuns, only?: number): readonly Row[] {
  const { choices, cases } = redactQuestion(many.question);
  const columns = FIRST_METRICS.map((name) => {
    const { unit } = METRICS[name];
    return unit === 's' || unit === 'ms' ? `${name}_${unit}` : name;
  });
  const rows = choices.flatMap((choice, index) =>
    cases.flatMap(({ name, faults }, inCase) =>
      (inCase === (only ?? inCase) ? many.played(index, inCase) : []).map(
        ({ seed, figures }): Row => {
          const values = FIRST_METRICS.map((figure) =>
            METRICS[figure].of({ ...figures, isBack: true }),
          );
          const told = [Number(figures.isBack), figures.reason ?? '', figures.atRisk];
          return [choice, name || faults.join('; '), seed, ...values, ...told];
        },
      ),
    ),
  );
  return [['choice', 'case', 'seed', ...columns, 'back', 'loss_reason', 'at_risk'], ...rows];
}

/** The faults that lost most, and the settings that were tried against the first of them. */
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

/** Its runs; of a question that only searches, what was found. */
export function inquiryRows({ many, search }: Experiment): readonly Row[] {
  return search !== null && many.question.cases.length === 0 ? worstRows(search) : runRows(many);
}
