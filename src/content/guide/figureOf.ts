import type { Figure } from '../../model/formats/figures/Figure.ts';
import type { Lesson } from '../../model/formats/lessons/Lesson.ts';
import { controlOfStep } from '../lessons/figures/controlOfStep.ts';
import { offersChoice } from '../lessons/LessonState.ts';
import { exampleAction } from '../lessons/moves.ts';

/**
 * Makes a figure of a built-in lesson. If the first step offers several actions, they become the values of
 * the figure's setting. A step is labelled with the action that leads to it.
 */
export function figureOf(lesson: Lesson): Figure {
  const { name, title, steps } = lesson;
  const hasChoice = offersChoice(steps[0]);
  const firstStep = hasChoice ? 1 : 0;
  const actions = steps.slice(firstStep, -1).map((step) => exampleAction(step)?.text ?? null);
  const control = controlOfStep(lesson, hasChoice ? 0 : null, steps[0]?.text ?? title);
  return { name, firstStep, labels: [null, ...actions], ...control };
}
