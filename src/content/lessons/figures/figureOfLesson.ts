/** Makes a figure of some steps of a lesson. The steps keep their author's captions. */
import {
  FIGURE_VALUES_MAX,
  type FigureChart,
  type SharedFigure,
} from '../../../model/formats/figures/SharedFigure.ts';
import type { Lesson, LessonAction, Step } from '../../../model/formats/lessons/Lesson.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { WHOLE_PICTURE } from '../editing/Outline.ts';
import { offersChoice } from '../LessonState.ts';
import { exampleAction } from '../moves.ts';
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
  const common = { name: 'shared', chart, firstStep: first, labels };
  const asking = steps[choice ?? -1];
  const [head, ...tail] = asking?.actions ?? [];
  if (asking === undefined || head === undefined)
    return { ...common, setting: null, lessons: [lesson] };
  const actions = [head, ...tail];
  // A figure takes the action that solves its step. The others stay, because a later step may name
  // a node that they add.
  const lessonWith = (action: LessonAction): Lesson => {
    const marked = actions.map(({ solves: _solves, ...one }, at): LessonAction =>
      actions[at] === action ? { ...one, solves: true } : one,
    );
    return {
      ...lesson,
      steps: steps.map((step) => (step === asking ? { ...step, actions: marked } : step)),
    };
  };
  const initial = actions.indexOf(exampleAction(asking) ?? head);
  return {
    ...common,
    setting: { label: CHOICE_LABEL, values: actions.map(({ text }) => text), initial },
    lessons: [lessonWith(head), ...tail.map(lessonWith)],
  };
}
