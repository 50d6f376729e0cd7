import type { Figure } from '../../model/formats/figures/Figure.ts';
import type { Lesson, LessonAction } from '../../model/formats/lessons/Lesson.ts';
import { offersChoice } from '../lessons/LessonState.ts';
import { exampleAction } from '../lessons/moves.ts';

/**
 * Makes a figure of a built-in lesson. If the first step offers several actions, they become the values of
 * the figure's setting. A step is labelled with the action that leads to it.
 */
export function figureOf(lesson: Lesson): Figure {
  const { name, steps } = lesson;
  const [first, ...others] = steps;
  const labelsFrom = (at: number): Figure['labels'] => [
    null,
    ...steps.slice(at, -1).map((step) => exampleAction(step)?.text ?? null),
  ];
  const [head, ...tail] = first?.actions ?? [];
  if (first === undefined || head === undefined || !offersChoice(first))
    return { name, setting: null, lessons: [lesson], firstStep: 0, labels: labelsFrom(0) };
  const actions = [head, ...tail];
  const lessonWith = (action: LessonAction): Lesson => ({
    ...lesson,
    steps: [{ ...first, actions: [action] }, ...others],
  });
  return {
    name,
    setting: {
      label: first.text,
      values: actions.map(({ text }) => text),
      initial: actions.indexOf(exampleAction(first) ?? head),
    },
    lessons: [lessonWith(head), ...tail.map(lessonWith)],
    firstStep: 1,
    labels: labelsFrom(1),
  };
}
