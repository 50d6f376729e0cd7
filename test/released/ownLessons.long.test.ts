/** The lesson links, drafts, assignments of own lessons and files of work of release ae07a300e. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readCarryingLink } from '../../src/model/formats/homework/carriedLessons.ts';
import { findResults } from '../../src/model/formats/homework/findResults.ts';
import { readResult } from '../../src/model/formats/homework/resultText.ts';
import { decodeLessonLink } from '../../src/model/formats/lessons/lessonLink.ts';
import { writeLesson } from '../../src/model/formats/lessons/writeLesson.ts';
import { streamCodec } from '../../src/model/formats/runs/streamCodec.ts';
import { openWorkText } from '../../src/page/files/workFile.ts';
import { scopeOf } from '../../src/page/store/homework/assignment.ts';
import { findCarried } from '../../src/page/store/homework/carriedLessons.ts';
import { ownResult } from '../../src/page/store/homework/ownWork.ts';
import { listDrafts } from '../../src/page/store/lessonEditor/drafts.ts';
import { csvLinesOf } from '../support/classWords.ts';
import { lessonIn } from '../support/documentedChallenges.ts';
import { stubStorage } from '../support/homework.ts';
import { replayedTable } from '../support/replayedTable.ts';
import { readKept } from './keptRuns.ts';
import { playedLesson } from './playedLesson.ts';
import { browserStorage } from '../../src/page/store/remembered.ts';

const kept = (name: string) => JSON.parse(readKept(`ae07a300e/${name}.json`));
const HOMEWORK = kept('ownHomework');

beforeEach(stubStorage);
afterEach(() => void vi.unstubAllGlobals());

function fillStorage(values: Record<string, string>): void {
  for (const [key, value] of Object.entries(values)) browserStorage().setItem(key, value);
}

async function openAssignment() {
  const read = await readCarryingLink(HOMEWORK.link);
  if (!read.ok) throw new Error(read.error.text);
  return read.value;
}

test.each(['edited', 'stalledWrites', 'twoSites'])(
  'the lesson link %s keeps its ID, captions and answers, also after it is saved again',
  async (name) => {
    const { link, played } = kept(`lessonLinks/${name}`);

    const lesson = await decodeLessonLink(link, streamCodec);
    if (!lesson.ok) throw new Error(lesson.error.text);

    expect(await playedLesson(lesson.value)).toEqual(played);
    expect(lessonIn(writeLesson(lesson.value))).toMatchObject({ steps: lesson.value.steps });
  },
);

test('a stored draft is the lesson of its link', async () => {
  const { address, storage } = kept('drafts');
  fillStorage(storage);

  const drafts = listDrafts();

  expect(drafts.map(({ id }) => `edit.${id}`)).toEqual([address.split('/')[0]]);
  expect(await playedLesson(lessonIn(drafts[0]!.text))).toEqual(kept('lessonLinks/edited').played);
});

test.each(['link', 'storage'])(
  "the class table gives the released marks with the lessons in the lecturer's %s",
  async (source) => {
    const { assignment, lessons } = await openAssignment();
    fillStorage(HOMEWORK.lecturerStorage);
    const stored = assignment.exercises.flatMap((name) => findCarried(name) ?? []);

    const table = await replayedTable(HOMEWORK.result, source === 'link' ? lessons : stored);

    const rows = table.rows.map((row) => ({ ...row, remarks: [] }));
    expect(csvLinesOf({ ...table, rows }).slice(0, 2)).toEqual(
      HOMEWORK.csv.split('\r\n').slice(0, 2),
    );
    expect(table.rows[0]?.remarks.filter(({ reason }) => reason !== 'olderEngine')).toEqual([]);
  },
);

// The student's storage became full after the first lesson, so only the file has the second.
test.each([
  ['stored work', 1, () => fillStorage(HOMEWORK.storage)],
  ['a file of work', 2, () => openWorkText(readKept('ae07a300e/work.json'))],
])('%s gives the work that the student handed in', async (_, count, open) => {
  const handedIn = await readResult(findResults(HOMEWORK.result)[0]!);
  if (!handedIn.ok) throw new Error(handedIn.error);

  open();

  expect(ownResult(scopeOf((await openAssignment()).assignment))).toMatchObject({
    name: handedIn.value.name,
    works: handedIn.value.works.slice(0, count),
  });
});
