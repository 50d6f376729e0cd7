/**
 * Numbers of steps in addresses, from 0. They stay as they are when a lesson gets another step, so that a link to a step
 * goes on leading to it.
 */
import type { Lesson } from '../formats/lessons/Lesson.ts';

export function numberOfStep({ steps }: Lesson, at: number): number {
  return steps.slice(1, at + 1).filter(({ joins }) => joins !== true).length;
}

/** Place of the step with a number; beyond the last one it is the last. */
export function placeOfStep(lesson: Lesson, number: number): number {
  const at = lesson.steps.findIndex((_, place) => numberOfStep(lesson, place) >= number);
  return at < 0 ? lesson.steps.length - 1 : at;
}
