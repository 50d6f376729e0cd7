/** Every run that was played as a row of a table, for a spreadsheet. */
import { FIGURE_NAMES, FIGURES } from './figures.ts';
import type { ManyRuns } from './ManyRuns.ts';

type Row = readonly (string | number)[];

/** The first row names the columns. An outage that was not over is as long as it was seen to be, with `back` 0. */
export function runRows(many: ManyRuns): readonly Row[] {
  const { choices, cases } = many.question;
  const columns = FIGURE_NAMES.map((name) => {
    const { unit } = FIGURES[name];
    return unit === 's' || unit === 'ms' ? `${name}_${unit}` : name;
  });
  const rows = choices.flatMap((choice, index) =>
    cases.flatMap(({ name, faults }, inCase) =>
      many.played(index, inCase).map(({ seed, figures }): Row => {
        const values = FIGURE_NAMES.map((figure) =>
          FIGURES[figure].of({ ...figures, isBack: true }),
        );
        const told = [Number(figures.isBack), figures.reason ?? ''];
        return [choice, name || faults.join('; '), seed, ...values, ...told];
      }),
    ),
  );
  return [['choice', 'case', 'seed', ...columns, 'back', 'loss_reason'], ...rows];
}
