import type { Figure } from '../../../model/formats/figures/Figure.ts';
import type { Lesson, LessonAction } from '../../../model/formats/lessons/Lesson.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { exampleAction } from '../moves.ts';

/**
 * Makes a figure's control of the actions of one step, with a lesson for each action.
 *
 * @param at the index of that step, or null for a figure without a control
 */
export function controlOfStep(
  lesson: Lesson,
  at: number | null,
  label: LocalizedText,
): Pick<Figure, 'setting' | 'lessons'> {
  const asking = lesson.steps[at ?? -1];
  const [head, ...tail] = asking?.actions ?? [];
  if (asking === undefined || head === undefined) return { setting: null, lessons: [lesson] };
  const actions = [head, ...tail];
  // A figure takes the action that solves its step. The others stay, because a later step may name
  // a node that they add.
  const lessonWith = (action: LessonAction): Lesson => {
    const marked = actions.map(({ solves: _solves, ...one }, place): LessonAction =>
      actions[place] === action ? { ...one, solves: true } : one,
    );
    const steps = lesson.steps.map((step) =>
      step === asking ? { ...step, actions: marked } : step,
    );
    return { ...lesson, steps };
  };
  const initial = actions.indexOf(exampleAction(asking) ?? head);
  return {
    setting: { label, values: actions.map(({ text }) => text), initial },
    lessons: [lessonWith(head), ...tail.map(lessonWith)],
  };
}
