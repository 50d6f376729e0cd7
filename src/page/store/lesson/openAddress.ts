/** Opens a lesson from its address, or from an entry of the browser's history. */
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { EXERCISES } from '../../../content/lessons/courses.ts';
import { indexOfStep, numberOfStep } from '../../../content/lessons/stepNumbers.ts';
import { randomSeed } from '../actions.ts';
import { enterAgain } from './enteredInputs.ts';
import { LESSON_SEED, lessonStore } from './lesson.ts';
import type { LessonAddress } from './lessonAddress.ts';
import { lessonRecord } from './lessonRecords.ts';
import { playLesson, returnToLesson } from './playLesson.ts';
import type { Workspace } from '../session/session.ts';

export function hasLesson(name: string): boolean {
  return EXERCISES.some((one) => one.name === name);
}

/**
 * @param isReturn whether the learner has been at this address, as after a reload
 * @returns whether the lesson is now shown: it exists, and nothing else was opened in the meantime
 */
export async function openAddress(
  workspace: Workspace,
  { name, step, seed }: LessonAddress,
  isReturn = false,
): Promise<boolean> {
  const lesson = EXERCISES.find((one) => one.name === name);
  if (lesson === undefined) return false;
  const { left } = lessonStore.get(workspace);
  const isLeft =
    left?.state.lesson === lesson && numberOfStep(left.state.lesson, left.state.at) === step;
  if (isLeft && seed !== 'each' && left.state.seed === (seed ?? LESSON_SEED))
    return returnToLesson(workspace);
  const chosen = seed === 'each' ? randomSeed() : (seed ?? LESSON_SEED);
  return isReturn
    ? returnToStep(workspace, lesson, step, chosen)
    : playLesson(workspace, lesson, indexOfStep(lesson, step), chosen);
}

/** Opens a lesson at the step of an address, and restores what the learner had entered there. */
export async function returnToStep(
  workspace: Workspace,
  lesson: Lesson,
  step: number,
  seed = LESSON_SEED,
): Promise<boolean> {
  const record = lessonRecord({ lesson, seed });
  // Joined steps share an address, so the record tells which of them was shown.
  const at = numberOfStep(lesson, record.at) === step ? record.at : indexOfStep(lesson, step);
  const isShown = await playLesson(workspace, lesson, at, seed);
  if (isShown && record.at === at) await enterAgain(workspace, record.entered);
  return isShown;
}
