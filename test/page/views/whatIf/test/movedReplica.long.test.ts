/** A fix that moves a replica to another machine is tested with the failures of the changed deployment. */
import { expect, test } from 'vitest';
import { applyChanges } from '../../../../../src/analysis/runs/resilience/applyChanges.ts';
import { tableOf, tryFix } from '../../../../../src/page/store/test/table.ts';
import type { Test } from '../../../../../src/page/store/test/test.ts';
import { nameVerdict } from '../../../../../src/page/views/whatIf/describeVerdict.ts';
import { describeChangeVerdict } from '../../../../../src/page/views/whatIf/test/describeChangeVerdict.ts';
import { verdictAt } from '../../../../../src/page/views/whatIf/test/tableRows.ts';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import { describeLostWrites } from '../../../../../src/text/sentences/resilience/resilienceWords.ts';
import { withoutWriteCounts } from '../../../../../src/text/sentences/resilience/withoutWriteCounts.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { fillTable } from '../../../../support/fillTable.ts';
import { runOf } from '../../../../support/pairs/pairBench.ts';

await startWords();
const t = translatorFor('en');
const MASTER = 2;
const REPLICA = 5;

test('moving C/1 restores writes after the loss of the machine, and adds a loss to its partition @costly', async () => {
  const { setup } = runOf([], 'rate 60');
  const replica = { ...setup.processes[REPLICA]!, host: setup.processes[MASTER]!.host };
  const shared = { ...setup, processes: setup.processes.with(REPLICA, replica) };
  const run = { setup: shared, inputs: [], atUs: 0 };
  const tested: Test = { name: '', ...tableOf(run) };
  const moved = applyChanges(run, [{ kind: 'move', nodes: [REPLICA] }], 0);
  tryFix(tested, 'fix', { fixed: { ...run, ...moved }, subjects: [], isFixTested: true });

  await fillTable(tested);

  const verdictOf = (kind: string) =>
    verdictAt(
      tested,
      tested.failures.find((one) => one.kind === kind)!,
    )!;
  expect(nameVerdict(t, verdictOf('machine'))).toBe('Restores writes. Prevents the loss.');
  expect(verdictOf('machinePartition').rose[0]).toMatchObject({ kind: 'loss', before: 0 });
  expect(describeChangeVerdict(t, tested)).toMatch(
    /but adds one in 1\. With the change, if C is partitioned .* writes are lost/,
  );
});

test('a finding beside the table gives no number of writes that could contradict it', () => {
  expect(describeLostWrites(42, 7, withoutWriteCounts(t))).toEqual([
    'This loses acknowledged writes.',
    'This leaves writes at risk.',
  ]);
});
