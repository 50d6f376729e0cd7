import { relocateFailure } from '../../src/analysis/runs/experiments/commonFailures.ts';
import { failureQuestion } from '../../src/analysis/runs/experiments/failureCost.ts';
import { ManyRuns } from '../../src/analysis/runs/experiments/ManyRuns.ts';
import type { Test } from '../../src/page/store/test/test.ts';
import { HERE } from './manyRuns.ts';

/** Fills the missing cells of Test's table with one seed each. */
export async function fillTable({ columns, failures }: Test): Promise<void> {
  for (const { run, cells } of columns)
    for (const failure of failures.filter(({ id }) => !cells.has(id))) {
      const question = { ...failureQuestion(run.setup, [relocateFailure(run, failure)]), seeds: 1 };
      const cell = ManyRuns.of(question, { inputs: run.inputs, atUs: run.atUs });
      cells.set(failure.id, cell);
      if (cell.ok) await cell.value.play(HERE, () => {});
    }
}
