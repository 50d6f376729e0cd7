/** Makes a figure of some steps of a lesson. The steps keep their author's captions. */
import {
  FIGURE_VALUES_MAX,
  type FigureChart,
  type SharedFigure,
} from '../../../model/formats/figures/SharedFigure.ts';
import type { Lesson, Step } from '../../../model/formats/lessons/Lesson.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { WHOLE_PICTURE } from '../editing/Outline.ts';
import { offersChoice } from '../LessonState.ts';
import { controlOfStep } from './controlOfStep.ts';
import { withPartChanges, type PartChanges } from './figureParts.ts';

export interface LessonFigureChoices {
  readonly title: LocalizedText;
  /** The indices of the first and the last step. */
  readonly first: number;
  readonly last: number;
  readonly parts: PartChanges;
  readonly chart: FigureChart | null;
  /** The index of the step whose actions are the values of the control. */
  readonly choice: number | null;
}

const CHOICE_LABEL: LocalizedText = { en: 'Action', zh: '操作' };

/**
 * Lists the steps before `last` that offer several actions. Only these can be a lesson's control,
 * because its author has written the later captions for each action, but not for other settings.
 */
export function listChoiceSteps({ steps }: Lesson, last: number): readonly number[] {
  const canBeControl = (step: Step): boolean =>
    offersChoice(step) && (step.actions?.length ?? 0) <= FIGURE_VALUES_MAX;
  return steps.slice(0, last).flatMap((step, at) => (canBeControl(step) ? at : []));
}

export function figureOfLesson(whole: Lesson, choices: LessonFigureChoices): SharedFigure {
  const { title, first, last, parts, chart, choice } = choices;
  const steps = whole.steps.slice(0, last + 1).map((step, at) => {
    const shows = withPartChanges(shownAt(whole, at) ?? WHOLE_PICTURE, parts);
    return { ...step, shows };
  });
  const lesson = { ...whole, title, steps };
  const labels = steps.slice(first).map(() => null);
  return {
    name: 'shared',
    chart,
    firstStep: first,
    labels,
    ...controlOfStep(lesson, choice, CHOICE_LABEL),
  };
}
