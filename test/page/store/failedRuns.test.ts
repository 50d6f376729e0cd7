import { expect, test } from 'vitest';
import { countKeptInputs } from '../../../src/page/store/failedRuns.ts';
import { workspace } from '../../support/workspace.ts';

const SECOND = 1_000_000;

test('each repeated failure leaves out one more input, also if the user has added others', () => {
  const kept = [3, 5, 2, 1, 0].map((inputs) =>
    countKeptInputs(workspace, 'repeated', SECOND, inputs),
  );

  expect(kept).toEqual([null, 2, 1, 0, 0]);
});

test('a run that fails again much later keeps all of its inputs', () => {
  countKeptInputs(workspace, 'later', SECOND, 3);

  expect(countKeptInputs(workspace, 'later', 60 * SECOND, 3)).toBeNull();
});
