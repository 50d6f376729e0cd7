import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { STOP_THE_CLUSTER } from '../../../src/content/lessons/challenges/break/stopTheCluster.ts';
import type { Actions } from '../../../src/model/formats/lessons/Challenge.ts';
import { openWorkText, writeWorkFile } from '../../../src/page/files/workFile.ts';
import {
  challengeRecord,
  recordAttempt,
  recordCheck,
  recordHints,
} from '../../../src/page/store/challenge/challengeRecords.ts';
import { setStudentName } from '../../../src/page/store/homework/student.ts';
import { noticeStore } from '../../../src/page/store/notices.ts';
import { attemptsIn } from '../../../src/page/store/work/StoredChallenge.ts';
import { work } from '../../../src/page/store/work/work.ts';
import { stubStorage } from '../../support/homework.ts';
import { SAMPLE_SEED } from '../../support/sampleOf.ts';
import { browserStorage } from '../../../src/page/store/remembered.ts';

beforeEach(stubStorage);
afterEach(() => void vi.unstubAllGlobals());

const latestNotice = () => noticeStore.getState().latest?.code;
const fileOf = (values: unknown, format = 1) => JSON.stringify({ slotscopeWork: format, values });

function kills(...nodes: number[]): Actions {
  const inputs = nodes.map((node) => ({ atUs: 0, input: { type: 'node.kill', node } as const }));
  return { inputs, checkedAtUs: 0 };
}

function solve(solution: Actions): void {
  recordAttempt(STOP_THE_CLUSTER, 1, solution);
  recordCheck(STOP_THE_CLUSTER, 1, solution, solution.inputs.length);
}

test.each(['file', 'browser'])(
  'the higher mark of the %s is kept, with both attempts',
  (better) => {
    const sessions = [
      () => solve(kills(0, 1)),
      () => {
        recordHints(STOP_THE_CLUSTER, 1, 1);
        solve(kills(2));
      },
    ];
    const [inFile, inBrowser] = better === 'file' ? sessions : sessions.toReversed();
    inFile?.();
    const file = writeWorkFile();
    stubStorage();
    inBrowser?.();

    openWorkText(file);

    const record = challengeRecord(STOP_THE_CLUSTER, 1);
    expect(record).toMatchObject({
      mark: 'solvedWithinTarget',
      solution: kills(0, 1),
      hintsShown: 1,
    });
    expect(attemptsIn(record)).toEqual(expect.arrayContaining([kills(0, 1), kills(2)]));
    expect(work.read(`mark.${STOP_THE_CLUSTER.name}`)).toBe('solvedWithinTarget');
  },
);

test('a file adds no setting, and no work of another student', () => {
  setStudentName('Ada');
  openWorkText(fileOf({ studentName: 'Bob', 'mark.a': 'solved' }));
  expect([latestNotice(), work.keys()]).toEqual(['fileOtherStudent', ['studentName']]);

  openWorkText(fileOf({ studentName: 'ada', 'mark.a': 'solved', theme: 'dark' }));
  expect([work.read('mark.a'), browserStorage().getItem('slotscope.theme')]).toEqual([
    'solved',
    null,
  ]);
});

test.each([
  [fileOf({ 'mark.a': 'solved' }, 2), 'laterVersion'],
  [fileOf({ 'mark.a': 'solved' }).slice(0, -3), 'fileDamaged'],
])('%s is refused', (text, code) => {
  openWorkText(text);

  expect([latestNotice(), work.keys()]).toEqual([code, []]);
});

test('no value in a file removes a solution or a program', async () => {
  const fields = ['solution', 'draft', 'otherDrafts', 'effort', 'typed', 'entered'];
  const value = fc.oneof(fc.jsonValue(), fc.dictionary(fc.constantFrom(...fields), fc.jsonValue()));
  const property = fc.property(value, (garbage) => {
    stubStorage();
    solve(kills(0, 1));
    work.write('programs', [{ id: 'own', original: '', source: 'mine' }]);

    openWorkText(fileOf(Object.fromEntries(work.keys().map((key) => [key, garbage]))));

    expect(challengeRecord(STOP_THE_CLUSTER, 1).solution).toEqual(kills(0, 1));
    expect(work.read('programs')).toMatchObject([{ source: 'mine' }]);
  });

  await fc.assert(property, { seed: SAMPLE_SEED });
});
