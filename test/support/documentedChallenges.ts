import { readFileSync } from 'node:fs';
import type { Lesson } from '../../src/formats/lessons/Lesson.ts';
import { readLesson } from '../../src/formats/lessons/readLesson.ts';

const MANUAL = readFileSync(new URL('../../docs/challenges.md', import.meta.url), 'utf8');

/** The files of the manual's two examples. */
export const [FIX_TEXT = '', DESIGN_TEXT = ''] = [...MANUAL.matchAll(/```json\n(.*?)```/gs)].map(
  ([, text]) => text,
);

export function lessonIn(text: string): Lesson {
  const lesson = readLesson(text);
  if (typeof lesson === 'string') throw new Error(lesson);
  return lesson;
}
