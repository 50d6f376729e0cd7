import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { dropFiles } from '../../../../src/page/files/droppedFile.ts';
import { NodeDirectory } from '../../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../../src/model/formats/faults/readFaults.ts';
import { writeResult } from '../../../../src/model/formats/homework/resultText.ts';
import { contentIdOf } from '../../../../src/model/formats/lessons/contentIdOf.ts';
import { setupOf } from '../../../../src/model/formats/lessons/setupOf.ts';
import { WRITES_REJECTED } from '../../../../src/content/lessons/challenges/fix/writesRejected.ts';
import { RELEASED_VERSIONS } from '../../../../src/content/lessons/released/releasedVersions.table.ts';
import { classStore, clearClassTable } from '../../../../src/page/store/homework/classResults.ts';
import { layoutStore, openDialog } from '../../../../src/page/store/layout.ts';
import { provideBackgroundHost } from '../../../../src/page/store/link/backgroundHost.ts';
import { noticeStore } from '../../../../src/page/store/notices.ts';
import { lessonIn } from '../../../support/documentedChallenges.ts';
import { QUIZ, resultOf } from '../../../support/homework.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';

const LESSON_TEXT = JSON.stringify({ version: 2, ...QUIZ });

beforeEach(() => void vi.stubGlobal('navigator', { hardwareConcurrency: 2 }));
afterEach(() => {
  clearClassTable();
  openDialog(null);
  vi.unstubAllGlobals();
});

async function fileOf(name: string, choice: number): Promise<File> {
  const common = { exercise: 'quiz', content: contentIdOf(lessonIn(LESSON_TEXT)), seed: 42 };
  const moves = { answers: { 0: { option: 0, choices: {} } }, choices: { 1: choice } };
  const works = [{ ...common, claimsSolved: false, ...moves }];
  return new File([await writeResult(resultOf(name, { works }))], `${name}.txt`);
}

const statuses = () =>
  classStore.getState().table.rows.map(({ cells }) => cells.get('quiz')?.status);

test("dropped results open the table, and are replayed once the lecturer's file is there", async () => {
  provideBackgroundHost(() => new QuickHost());
  await dropFiles(workspace, [await fileOf('Ada', 1)]);
  expect([layoutStore.getState().dialog, statuses()]).toEqual(['classTable', ['unknown']]);

  await dropFiles(workspace, [new File([LESSON_TEXT], 'quiz.json'), await fileOf('Bob', 0)]);
  await vi.waitUntil(() => !statuses().includes('waiting'), { interval: 1, timeout: 20_000 });
  expect(statuses()).toEqual(['solved', 'unsolved']);
});

test('the open table names a file that has no result, and a file that is too large', async () => {
  openDialog('classTable');
  await dropFiles(workspace, [new File(['port 7000'], 'redis.conf')]);
  expect(noticeStore.getState().latest).toMatchObject({ code: 'fileNoResult' });

  await dropFiles(workspace, [new File(['x'.repeat(16 * 2 ** 20 + 1)], 'mail.mbox')]);
  expect(noticeStore.getState().latest).toMatchObject({
    code: 'fileResultsTooLarge',
    params: { max: 16 },
  });
});

test('work on an exercise that has changed since its release is judged by the old rules', async () => {
  provideBackgroundHost(() => new QuickHost());
  const [exercise = '', content = ''] =
    RELEASED_VERSIONS.find(([name]) => name === 'writes-rejected') ?? [];
  // A restart of the replica ended the incident of that release.
  const inputs = readScript(
    ['12 kill A/1', '12 restart A/1'],
    new NodeDirectory(setupOf(WRITES_REJECTED)),
  );
  const solution = { inputs, checkedAtUs: 12_000_000 };
  const works = [
    { exercise, content, seed: 42, claimsSolved: true, solution, checks: 1, hints: 0 },
  ];
  await dropFiles(workspace, [
    new File([await writeResult(resultOf('Ada', { works }))], 'Ada.txt'),
  ]);
  const row = () => classStore.getState().table.rows[0];

  await expect.poll(() => row()?.cells.get(exercise)?.mark, { timeout: 20_000 }).toBe('solved');
  expect(row()?.remarks).toMatchObject([{ reason: 'changedExercise', exercise }]);
});
