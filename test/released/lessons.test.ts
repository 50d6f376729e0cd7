/** Lesson files and lesson addresses of release 52e80f5d still open. */
import { expect, test } from 'vitest';
import { LESSONS } from '../../src/lessons/courses.ts';
import type { Lesson } from '../../src/formats/lessons/Lesson.ts';
import { readLesson } from '../../src/formats/lessons/readLesson.ts';
import { setupsOf } from '../../src/formats/lessons/setupOf.ts';
import { numberOfStep, placeOfStep } from '../../src/lessons/stepNumbers.ts';
import { readLessonAddress, type LessonAddress } from '../../src/store/lesson/lessonAddress.ts';
import { readKept } from './keptRuns.ts';

const FILES = JSON.parse(readKept('52e80f5d/lessons.json')) as readonly Lesson[];
/** The first and last step of every lesson, and addresses with options, as that release read them. */
const ADDRESSES = JSON.parse(readKept('52e80f5d/lessonAddresses.json')) as readonly {
  readonly address: string;
  readonly read: LessonAddress;
}[];

test.each(FILES)('a lesson file opens whole: $name', (lesson) => {
  expect(readLesson(JSON.stringify(lesson))).toEqual({ script: [], ...lesson });
  for (const [, setup] of setupsOf(lesson)) expect(setup).not.toHaveProperty('settled');
});

test.each(ADDRESSES)('a lesson address leads to its step: $address', ({ address, read }) => {
  const lesson = LESSONS.find(({ name }) => name === read.name);

  expect(readLessonAddress(address)).toEqual(read);
  expect(lesson && numberOfStep(lesson, placeOfStep(lesson, read.step))).toBe(read.step);
});
