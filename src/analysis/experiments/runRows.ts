/** Every run that was played as a row of a table, for a spreadsheet. */
import { METRIC_NAMES, METRICS } from '../../formats/questions/metrics.ts';
import { redactQuestion } from '../../formats/questions/redactQuestion.ts';
import type { Experiment } from './Experiment.ts';
import type { ManyRuns } from './ManyRuns.ts';
import type { WorstSearch } from './WorstSearch.ts';

type Row = readonly (string | number)[];

/**
 * The first row names the columns. An outage that was not over is as long as it was seen to be, with `back` 0.
 *
 * @param only one of the cases; absent = all
 */
export function runRows(many: ManyRuns, only?: number): readonly Row[] {
  const { choices, cases } = redactQuestion(many.question);
  const columns = METRIC_NAMES.map((name) => {
    const { unit } = METRICS[name];
    return unit === 's' || unit === 'ms' ? `${name}_${unit}` : name;
  });
  const rows = choices.flatMap((choice, index) =>
    cases.flatMap(({ name, faults }, inCase) =>
      (inCase === (only ?? inCase) ? many.played(index, inCase) : []).map(
        ({ seed, figures }): Row => {
          const values = METRIC_NAMES.map((figure) =>
            METRICS[figure].of({ ...figures, isBack: true }),
          );
          const told = [Number(figures.isBack), figures.reason ?? ''];
          return [choice, name || faults.join('; '), seed, ...values, ...told];
        },
      ),
    ),
  );
  return [['choice', 'case', 'seed', ...columns, 'back', 'loss_reason'], ...rows];
}

/** The faults that lost most, and the settings that were tried against the first of them. */
export function worstRows({ findings, cures }: WorstSearch): readonly Row[] {
  const worst = findings?.[0]?.faults ?? [];
  const rows = [
    ...(findings ?? []).map((one) => ({ ...one, settings: '' })),
    ...cures.map((one) => ({ ...one, faults: worst })),
  ].map(({ faults, settings, lost }): Row => [
    faults.join('; '),
    settings,
    lost.runs,
    lost.least,
    lost.median,
    lost.most,
  ]);
  return [['faults', 'settings', 'runs', 'lost_least', 'lost_median', 'lost_most'], ...rows];
}

/** Its runs; of a question that only searches, what was found. */
export function inquiryRows({ many, search }: Experiment): readonly Row[] {
  return search !== null && many.question.cases.length === 0 ? worstRows(search) : runRows(many);
}
