/** Reads the results of Test's table, for its rows, its headline and its findings. */
import type { CommonFailure } from '../../../../analysis/runs/experiments/commonFailures.ts';
import { costOf, type FailureCost } from '../../../../analysis/runs/experiments/failureCost.ts';
import {
  compareWorstFirst,
  isFinished,
  worstHarmOf,
} from '../../../../analysis/runs/experiments/failureHarm.ts';
import { comparePoints } from '../../../../analysis/runs/experiments/failureRows.ts';
import {
  compareSeeds,
  INCOMPARABLE,
  type HarmVerdict,
} from '../../../../analysis/runs/trial/compareHarm.ts';
import { cellOf } from '../../../store/test/table.ts';
import type { Test } from '../../../store/test/test.ts';

/** @param column 0 for the deployment as it is configured, and 1 for the tested change */
export function costAt({ columns }: Test, failure?: CommonFailure, column = 0): FailureCost | null {
  const cell = columns[column] && failure && cellOf(columns[column], failure);
  return cell?.ok ? costOf(cell.value) : null;
}

/** The failures, the most harmful one first. A row moves only once, when its runs have finished. */
export function rankFailures(test: Test, column = 0): readonly CommonFailure[] {
  const costs = new Map(test.failures.map((one) => [one, costAt(test, one, column)]));
  const finished = (failure: CommonFailure): FailureCost | null => {
    const cost = costs.get(failure) ?? null;
    return isFinished(cost) ? cost : null;
  };
  // The second column is ranked only to name its worst harm, so its longest outage comes first.
  const outageOf = (failure: CommonFailure): number => {
    const cost = finished(failure);
    return column > 0 && cost && worstHarmOf(cost) === 'outage' ? cost.outageS : 0;
  };
  return test.failures.toSorted(
    (a, b) =>
      compareWorstFirst(finished(a), finished(b)) ||
      outageOf(b) - outageOf(a) ||
      comparePoints(test, a, b),
  );
}

export function countHarmful(test: Test): number {
  return test.failures
    .map((failure) => costAt(test, failure))
    .filter((cost) => cost !== null && worstHarmOf(cost) !== null).length;
}

/** The effect of the second column's change on one failure, or null until both cells have finished. */
export function verdictAt(test: Test, failure: CommonFailure): HarmVerdict | null {
  if (test.columns.length < 2) return null;
  if (test.columns.some((column) => !cellOf(column, failure).ok)) return INCOMPARABLE;
  const [before = null, after = null] = [0, 1].map((column) => costAt(test, failure, column));
  return isFinished(before) && isFinished(after) ? compareSeeds(before.harms, after.harms) : null;
}
