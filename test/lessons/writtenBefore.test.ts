/** Lessons that somebody may have written for the version before: they open. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Lesson } from '../../src/formats/lessons/Lesson.ts';
import { readLesson } from '../../src/formats/lessons/readLesson.ts';
import { setupsOf } from '../../src/formats/lessons/setupOf.ts';

const FILE = join(import.meta.dirname, 'lessons52e80f5d.json');
const LESSONS = JSON.parse(readFileSync(FILE, 'utf8')) as readonly Lesson[];

test.each(LESSONS.map((lesson) => [lesson.name, lesson] as const))('%s', (_, lesson) => {
  expect(readLesson(JSON.stringify(lesson))).toEqual({ script: [], ...lesson });
  for (const [, setup] of setupsOf(lesson)) expect(setup).not.toHaveProperty('settled');
});
