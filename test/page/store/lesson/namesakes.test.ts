import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { builtInOf, workNameOf } from '../../../../src/content/lessons/builtInOf.ts';
import { EXERCISES, lessonAfter } from '../../../../src/content/lessons/courses.ts';
import { contentIdOf } from '../../../../src/model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../../src/model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../../src/model/formats/lessons/readLesson.ts';
import { writeLesson } from '../../../../src/model/formats/lessons/writeLesson.ts';
import {
  challengeRecord,
  recordCheck,
  recordHints,
} from '../../../../src/page/store/challenge/challengeRecords.ts';
import { bestMark } from '../../../../src/page/store/lesson/lessonsDone.ts';
import { stubStorage } from '../../../support/homework.ts';
import { text } from '../../../support/recordedLesson.ts';

// Without a storage, the marks would stay in memory and reach the next test file.
beforeEach(stubStorage);
afterEach(() => void vi.unstubAllGlobals());

const BUILT_IN = EXERCISES.find(({ name }) => name === 'stop-the-cluster')!;

test('an unchanged copy of a built-in exercise shares its work', () => {
  for (const lesson of EXERCISES) {
    const copy = readLesson(writeLesson(lesson)) as Lesson;
    expect(builtInOf(copy)).toBe(lesson);
    expect(workNameOf(copy, contentIdOf(copy))).toBe(lesson.name);
  }
});

test('a lesson with the name and the rules of a built-in one changes neither its hints nor its mark', () => {
  const namesake = { ...BUILT_IN, title: text('Another text') };
  expect(contentIdOf(namesake)).toBe(contentIdOf(BUILT_IN));

  recordHints(namesake, 42, 2);
  recordCheck(namesake, 42, { inputs: [], checkedAtUs: 9e6 }, 2);

  expect(challengeRecord(namesake, 42)).toMatchObject({ hintsShown: 2, checks: 1 });
  expect(challengeRecord(BUILT_IN, 42)).toMatchObject({ hintsShown: 0, checks: 0, mark: null });
  expect(bestMark(BUILT_IN.name)).toBeNull();
  expect(lessonAfter(namesake)).toBeNull();
});

test('a file with a built-in name and other rules keeps the key under which its work was stored', () => {
  const changed = { ...BUILT_IN, opensAtS: 9 };
  expect(workNameOf(changed, contentIdOf(changed))).toBe(BUILT_IN.name);
});
