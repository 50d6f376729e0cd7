import { expect, test } from 'vitest';
import type { CommonFailure } from '../../../../../src/analysis/runs/experiments/commonFailures.ts';
import { tableOf, trySetting } from '../../../../../src/page/store/test/table.ts';
import type { Test } from '../../../../../src/page/store/test/test.ts';
import { describeChangeAmounts } from '../../../../../src/page/views/whatIf/test/describeChangeVerdict.ts';
import { describeTest } from '../../../../../src/page/views/whatIf/test/describeTest.ts';
import { headingOfRun } from '../../../../../src/page/views/whatIf/test/findingsHeading.ts';
import { countHarmful, rankFailures } from '../../../../../src/page/views/whatIf/test/tableRows.ts';
import type { ResilienceReport } from '../../../../../src/model/protocol/ResilienceReport.ts';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { runOf } from '../../../../support/pairs/pairBench.ts';
import { fillTable } from '../../../../support/fillTable.ts';
import { workspace } from '../../../../support/workspace.ts';

await startWords();
const t = translatorFor('en');

function testOf(settings: string, ids: readonly CommonFailure['id'][]): Test {
  const { setup } = runOf([], `mode sentinel; rate 20; ${settings}`);
  return { name: '', ...tableOf({ setup, inputs: [], atUs: 0 }, ids) };
}

/** Fills the missing cells with one seed each, and returns the headline. */
async function headlineOf(tested: Test): Promise<string> {
  await fillTable(tested);
  return describeTest(workspace.session, t, tested).headline;
}

test('the loss of all data leads the headline and the table, and its fix gets a verdict', async () => {
  const tested = testOf('supervisor docker; save ""', ['crash']);

  expect(await headlineOf(tested)).toMatch(
    /^If A is killed and restarts automatically, all unsaved data is lost\. If A is killed and stays down, writes fail/,
  );
  expect(rankFailures(tested).map(({ id }) => id)).toEqual(['crash', 'killForGood']);
  const report = {
    isServed: true,
    isComplete: true,
    untried: 0,
    counted: [],
    risks: [{ unserved: 0, servedAfterUs: 0 }],
  };
  expect(headingOfRun(t, report as unknown as ResilienceReport, countHarmful(tested))).toBe(
    t('test.onlyHarm', { count: 2 }),
  );

  await trySetting(workspace, tested, 'appendonly yes');
  expect(await headlineOf(tested)).toMatch(
    /^The change helps with 1 failure, and makes none worse\. With the change, if A is killed and stays down, writes fail/,
  );
  expect(describeChangeAmounts(t, tested)).toMatch(
    /^If A is killed and restarts automatically, the number of writes lost or at risk falls from [1-9]\d+ to 0\./,
  );
});

test.each([
  ['min-replicas-to-write 1', /^The change has no clear effect/],
  ['WAIT 1 100', /^The change reduces a harm in 1 failure, but adds one in \d/],
])('%s is not called helpful in a partition', async (setting, headline) => {
  const tested = testOf('', ['partition']);
  await trySetting(workspace, tested, setting);

  expect(await headlineOf(tested)).toMatch(headline);
});
