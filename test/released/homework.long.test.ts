/** Challenge files, assignment links, results and stored work of earlier releases still open. */
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  readAssignmentLink,
  type Assignment,
} from '../../src/model/formats/homework/Assignment.ts';
import { findResults } from '../../src/model/formats/homework/findResults.ts';
import { readResult } from '../../src/model/formats/homework/resultText.ts';
import { contentIdOf } from '../../src/model/formats/lessons/contentIdOf.ts';
import { EXERCISES } from '../../src/content/lessons/courses.ts';
import type { Submission } from '../../src/content/lessons/homework/classTable.ts';
import { loadReleasedExercises } from '../../src/content/lessons/released/releasedExercises.ts';
import { RELEASED_VERSIONS } from '../../src/content/lessons/released/releasedVersions.table.ts';
import { ENGINE_VERSION } from '../../src/model/protocol/RunSetup.ts';
import { challengeRecord } from '../../src/page/store/challenge/challengeRecords.ts';
import { scopeOf } from '../../src/page/store/homework/assignment.ts';
import { ownAssignmentLink } from '../../src/page/store/homework/ownAssignment.ts';
import { ownResult } from '../../src/page/store/homework/ownWork.ts';
import { setStudentName } from '../../src/page/store/homework/student.ts';
import { browserStorage, recallText } from '../../src/page/store/remembered.ts';
import { csvLinesOf } from '../support/classWords.ts';
import { lessonIn } from '../support/documentedChallenges.ts';
import { stubStorage } from '../support/homework.ts';
import { readKept } from './keptRuns.ts';
import { replayedTable } from '../support/replayedTable.ts';

interface KeptHomework {
  readonly link: string;
  /** The text that the student handed in. */
  readonly result: string;
  /** The student's localStorage at that moment. */
  readonly storage: Readonly<Record<string, string>>;
  /** The export of the class table that contains this result. */
  readonly csv: string;
}

const ASSIGNMENT: Assignment = {
  title: 'Week 3 第三周',
  exercises: ['stop-the-cluster', 'slots', 'one-shard-fails', 'tune-the-sentinels'],
};
/** The page lists the exercises in the order of Learn, which has changed. */
const REORDERED: Assignment = {
  ...ASSIGNMENT,
  exercises: ['tune-the-sentinels', 'slots', 'one-shard-fails', 'stop-the-cluster'],
};

/** The page did the lesson's tasks for the student, which only a result of format 2 records. */
const RELEASES = [
  { release: '962a6d75', engineVersion: 5, format: 1, lessonStatus: 'solved' },
  { release: '9998e34e', engineVersion: 6, format: 2, lessonStatus: 'viewed' },
  { release: 'effdfecd8', engineVersion: 7, format: 2, lessonStatus: 'viewed' },
  { release: '2683ac6fd', engineVersion: 8, format: 2, lessonStatus: 'viewed' },
  { release: '59d4e79bb', engineVersion: 10, format: 2, lessonStatus: 'viewed' },
  { release: 'ae07a300e', engineVersion: 11, format: 2, lessonStatus: 'viewed' },
].map((one) => ({
  ...one,
  assignment: one.engineVersion < 10 ? ASSIGNMENT : REORDERED,
  kept: JSON.parse(readKept(`${one.release}/homework.json`)) as KeptHomework,
  exerciseIds: JSON.parse(readKept(`${one.release}/exerciseIds.json`)) as Record<string, string>,
}));
const CONTENT_IDS: Record<string, string> = JSON.parse(readKept('962a6d75/contentIds.json'));
const RELEASED = await loadReleasedExercises();
const KNOWN = [...EXERCISES, ...RELEASED];

async function keptSubmission(kept: KeptHomework): Promise<Submission> {
  const [found] = findResults(kept.result);
  if (found === undefined) throw new Error('The text contains no result.');
  return { source: 'mail', label: found.label, read: await readResult(found) };
}

// The content ID covers the setup and the goals. Another ID would invalidate the students' results.
test.each(Object.entries(CONTENT_IDS))('a challenge file opens completely: %s', (name, id) => {
  const text = readKept(`962a6d75/challenges/${name}.json`);
  const { level, par, hints = [] } = JSON.parse(text).challenge;

  const lesson = lessonIn(text);

  expect(lesson).toMatchObject({ name, challenge: { level, par } });
  expect(lesson.challenge?.hints).toHaveLength(hints.length);
  expect(contentIdOf(lesson)).toBe(id);
});

test('every released exercise is current or archived, and the list of versions matches the archive', () => {
  const known = KNOWN.map((lesson) => [lesson.name, contentIdOf(lesson)].join());
  const others = JSON.parse(readKept('3fe07cd7a/exerciseIds.json'));
  const released = [...RELEASES.map((one) => one.exerciseIds), others].flatMap(Object.entries);

  expect(released.filter((one) => !known.includes(one.join()))).toEqual([]);
  expect(RELEASED_VERSIONS).toEqual(
    RELEASED.map((one) => [
      one.name,
      contentIdOf(one),
      ...(one.challenge?.par === undefined ? [] : [one.challenge.par]),
    ]),
  );
});

test.each(RELEASES)(
  '$release: an assignment link opens with its title and all its exercises',
  ({ kept, assignment }) => {
    expect(readAssignmentLink(kept.link)).toEqual({ ok: true, value: assignment });
  },
);

test.each(RELEASES)(
  "$release: a student's result gives the same verdicts, and a remark on each changed exercise",
  async ({ kept, assignment, exerciseIds, engineVersion, format }) => {
    const table = await replayedTable(kept.result, KNOWN);

    const changed = assignment.exercises.filter(
      (name) => !EXERCISES.some((one) => contentIdOf(one) === exerciseIds[name]),
    );
    const [header = '', row = ''] = kept.csv.split('\r\n');
    const lines = csvLinesOf({
      ...table,
      rows: table.rows.map((one) => ({ ...one, remarks: [] })),
    });

    expect(findResults(kept.result)).toMatchObject([{ format }]);
    // The released row has no remarks, and later releases may append columns.
    expect([lines[0]?.slice(0, header.length), lines[1]?.slice(0, row.length)]).toEqual([
      header,
      row,
    ]);
    expect(table.rows[0]?.remarks).toMatchObject([
      ...(engineVersion < ENGINE_VERSION ? [{ reason: 'olderEngine' }] : []),
      ...changed.map((exercise) => ({ reason: 'changedExercise', exercise })),
    ]);
  },
);

test.each(RELEASES)(
  '$release: stored work gives the result that the released page handed in',
  async ({ kept, assignment, engineVersion, lessonStatus }) => {
    const { read } = await keptSubmission(kept);
    stubStorage();
    onTestFinished(() => {
      setStudentName('');
      vi.unstubAllGlobals();
    });
    for (const [key, value] of Object.entries(kept.storage)) browserStorage().setItem(key, value);
    setStudentName(recallText('studentName', ''));

    const result = ownResult(scopeOf(assignment));

    expect(ownAssignmentLink()).toBe(kept.link);
    expect(scopeOf(assignment).exercises.map(({ status }) => status)).toEqual([
      'solvedWithinTarget',
      lessonStatus,
      'started',
      'solvedWithinTarget',
    ]);
    // The student took one hint in the version of that release.
    expect(
      scopeOf(assignment).exercises.map(
        ({ lesson, seed }) => challengeRecord(lesson, seed).hintsShown,
      ),
    ).toEqual([0, 0, 1, 0]);
    expect(read).toEqual({
      ok: true,
      value: { ...result, copiedAtS: expect.any(Number), engineVersion },
    });
  },
);
