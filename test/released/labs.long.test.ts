/** Results of the labs keep their marks, whatever changes in the shell. `recordLabs.ts` recorded them. */
import { expect, onTestFinished, test, vi } from 'vitest';
import '../../src/simulator/lab/register.ts';
import { contentIdOf } from '../../src/model/formats/lessons/contentIdOf.ts';
import { EXERCISES } from '../../src/content/lessons/courses.ts';
import { loadReleasedExercises } from '../../src/content/lessons/released/releasedExercises.ts';
import { challengeRecord } from '../../src/page/store/challenge/challengeRecords.ts';
import { lessonIn } from '../support/documentedChallenges.ts';
import { stubStorage } from '../support/homework.ts';
import { replayedTable } from '../support/replayedTable.ts';
import { labNamed, LabStudent } from '../support/terminal/LabStudent.ts';
import { readKept } from './keptRuns.ts';
import { browserStorage } from '../../src/page/store/remembered.ts';

const KNOWN = [...EXERCISES, ...(await loadReleasedExercises())];

test.each([
  { release: '2683ac6fd', student: 'own', mark: 'solved', steps: [6, 6, 6, 4] },
  { release: '2683ac6fd', student: 'helped', mark: 'solvedWithHints', steps: [6, 6, 6, 4] },
  { release: '2683ac6fd', student: 'mistaken', mark: null, steps: [5, 4, 4, 2] },
  { release: '3fe07cd7a', student: 'own', mark: 'solved', steps: [6, 6, 5, 6, 4] },
  { release: '3fe07cd7a', student: 'helped', mark: 'solvedWithHints', steps: [6, 6, 5, 6, 4] },
  { release: '3fe07cd7a', student: 'mistaken', mark: null, steps: [5, 4, 1, 4, 2] },
  { release: '59d4e79bb', student: 'own', mark: 'solved', steps: [6, 6, 5, 6, 4] },
  { release: '59d4e79bb', student: 'helped', mark: 'solvedWithHints', steps: [6, 6, 5, 6, 4] },
  { release: '59d4e79bb', student: 'mistaken', mark: null, steps: [5, 4, 1, 4, 2] },
  { release: 'ae07a300e', student: 'own', mark: 'solved', steps: [6, 6, 5, 6, 4] },
  { release: 'ae07a300e', student: 'helped', mark: 'solvedWithHints', steps: [6, 6, 5, 6, 4] },
  { release: 'ae07a300e', student: 'mistaken', mark: null, steps: [5, 4, 1, 4, 2] },
])('$release: the result $student keeps its marks and its ticked steps', async (kept) => {
  const results = JSON.parse(readKept(`${kept.release}/labResults.json`));

  const { rows } = await replayedTable(results[kept.student], KNOWN);

  const cells = [...(rows[0]?.cells.values() ?? [])];
  expect(cells.map((cell) => [cell.mark, cell.replay?.actions])).toEqual(
    kept.steps.map((count) => [kept.mark, count]),
  );
});

test("a lab's file keeps its ID, and its steps can be completed", () => {
  const { contentId, file } = JSON.parse(readKept('2683ac6fd/labFile.json'));

  const lesson = lessonIn(JSON.stringify(file));

  expect(contentIdOf(lesson)).toBe(contentId);
  expect(new LabStudent(lesson).followHints().progress.reached).toBe(file.challenge.goals.length);
});

test.each(['2683ac6fd', '59d4e79bb'])('%s: an unfinished lab keeps its typed line', (release) => {
  const storage: Record<string, string> = JSON.parse(readKept(`${release}/labProgress.json`));
  stubStorage();
  onTestFinished(() => void vi.unstubAllGlobals());
  for (const [key, value] of Object.entries(storage)) browserStorage().setItem(key, value);

  const { solution } = challengeRecord(labNamed('replication-lab'), 42);

  expect(solution).toMatchObject({
    inputs: [{ input: { text: expect.stringMatching(/^for p in 6379 6380/) } }],
  });
});
