import { expect, test } from 'vitest';
import { listAlike } from '../../../../../src/analysis/runs/experiments/failureRows.ts';
import { must } from '../../../../../src/model/base/assert.ts';
import { ok } from '../../../../../src/model/base/Result.ts';
import {
  addFoundFailures,
  runOfCell,
  tableOf,
  tryFix,
} from '../../../../../src/page/store/test/table.ts';
import { findingsOf, type Test } from '../../../../../src/page/store/test/test.ts';
import {
  describeAlike,
  describeFailure,
} from '../../../../../src/page/views/whatIf/test/describeFailure.ts';
import { describeTest } from '../../../../../src/page/views/whatIf/test/describeTest.ts';
import { findingOfRow } from '../../../../../src/page/views/whatIf/test/findingOfRow.ts';
import { rankFailures, verdictAt } from '../../../../../src/page/views/whatIf/test/tableRows.ts';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { checkText } from '../../../../support/checkGiven.ts';
import { fillTable } from '../../../../support/fillTable.ts';
import { workspace } from '../../../../support/workspace.ts';

await startWords();
const t = translatorFor('en');
const SLOTS = ['0-5460', '5461-10922', '10923-16383'];

/** The last bytes of the addresses of the three masters, and of their replicas. */
function nodeList(masters: readonly number[], replicas: readonly number[]): string {
  const id = (at: number): string => String(at + 1).repeat(40);
  const start = (at: number, ip: number): string => `${id(at)} 10.0.1.${ip}:700${at}@1700${at}`;
  return [
    ...masters.map((ip, at) => `${start(at, ip)} master - 0 0 ${at + 1} connected ${SLOTS[at]}`),
    ...replicas.map((ip, at) => `${start(at + 3, ip)} slave ${id(at)} 0 0 ${at + 1} connected`),
  ].join('\n');
}

/** @param ids the common failures to test, beside those that the check finds */
async function testOf(text: string, name?: string, ids: readonly string[] = []): Promise<Test> {
  const check = await checkText(text, name);
  const files = { given: [], earlier: [], accepted: [], language: 'en', check: ok(check) };
  const table = tableOf(check.twins[0]?.run ?? null, ids);
  const tested: Test = { name: '', source: { files, index: 0 }, ...table };
  addFoundFailures(tested);
  return tested;
}

async function headlineOf(tested: Test, fixedId?: string): Promise<string> {
  const finding = findingsOf(tested)?.find(({ id }) => fixedId && id.startsWith(fixedId));
  if (fixedId) tryFix(tested, 'fix', must(finding, 'the finding exists'));
  await fillTable(tested);
  return describeTest(workspace.session, t, tested).headline;
}

function rowsOf(tested: Test): readonly string[] {
  return rankFailures(tested).map((failure) =>
    [
      describeFailure(t, tested, failure),
      ...listAlike(tested, failure).map((place) => describeAlike(t, tested, place)),
    ].join('; '),
  );
}

test('a machine with the whole last shard leads, and its fix helps @costly', async () => {
  const tested = await testOf(nodeList([1, 2, 3], [2, 1, 3]), 'nodes.txt', ['machinePartition@2']);

  expect(await headlineOf(tested)).toMatch(
    /^If the machine 10\.0\.1\.3 with C and C\/1 fails, writes do not resume\./,
  );
  const worst = must(rankFailures(tested)[0], 'the table has a row');
  expect(findingOfRow(tested, worst, 'noRecovery')).toBe(1);
  expect(await headlineOf(tested, 'one-machine')).toMatch(
    /^The change helps.* if the machine with C fails, writes fail for about/,
  );
  expect(verdictAt(tested, worst)?.kind).toBe('helps');
});

test('equal machines share a row, until the fix of one of them is tested @costly', async () => {
  const tested = await testOf(nodeList([1, 2, 3], [1, 2, 3]));

  await headlineOf(tested);
  expect(rowsOf(tested)[0]).toBe('The machine 10.0.1.1 with A and A/1 fails; 10.0.1.2; 10.0.1.3');
  expect(await headlineOf(tested, 'one-machine/10.0.1.2')).toMatch(
    /^The change helps with 1 failure.* if the machine 10\.0\.1\.1 .* writes do not resume/,
  );
  expect(rankFailures(tested).map((one) => verdictAt(tested, one)?.kind)).toEqual([
    'noEffect',
    'helps',
    'noEffect',
    'noEffect',
  ]);
});

test('a fix that moves a master is tested against the machine that the master has left', async () => {
  const tested = await testOf(nodeList([1, 1, 1], [2, 3, 1]));
  const finding = must(
    findingsOf(tested)?.find(({ fixed }) => fixed),
    'a finding has a fix',
  );
  tryFix(tested, 'fix', finding);
  const run = runOfCell(tested.columns[1], must(tested.failures.at(-1), 'it has a row'), 1);
  const machines = run?.setup.processes.map(({ host }) => run.setup.hosts[host]?.ip);
  const cut = run?.inputs.flatMap(({ input }) =>
    input.type === 'host.powerCut' ? input.node : [],
  );

  expect(machines?.[0]).not.toBe('10.0.1.1');
  expect(cut?.map((node) => machines?.[node])).toEqual(['10.0.1.1']);
});

test('the ID of a stored link keeps its node, although another master is now tested first', async () => {
  const tested = await testOf(nodeList([1, 2, 3], [2, 1, 3]), 'nodes.txt', ['kill', 'hang@1']);

  expect(tested.failures.map(({ id, nodes }) => `${id} ${nodes.join()}`)).toEqual([
    'kill 0',
    'hang@1 1',
    'machine@2 2,5',
  ]);
});

const UNSAVED = `services:
  master: { image: 'redis:7.0', restart: always, command: 'redis-server --save "" --port 6379' }
  replica:
    image: redis:7.0
    restart: always
    command: redis-server --save "" --replicaof master 6379
`;

test('a harmful restart gets a row, in which the fix of its finding helps @costly', async () => {
  const tested = await testOf(UNSAVED, 'compose.yml');

  expect(await headlineOf(tested)).toMatch(/^If master is killed and restarts.* all unsaved data/);
  expect(await headlineOf(tested, 'no-persistence')).toMatch(/^The change helps/);
});

test('a tested fix that the table cannot show is not said to have no effect', async () => {
  const tested = await testOf(nodeList([1, 2, 3], [4, 5, 6]));
  tryFix(tested, 'fix', { fixed: tested.columns[0]?.run ?? null, subjects: [], isFixTested: true });

  expect(await headlineOf(tested)).toContain(t('test.fixBeyondTable'));
});
