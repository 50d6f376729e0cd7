/** The form in which the figure of an answer is written. */
import type { Figure } from '../../../model/formats/figures/Figure.ts';
import type { Lesson, Step } from '../../../model/formats/lessons/Lesson.ts';
import type { ShownParts } from '../../../model/formats/lessons/stepParts.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';

export interface AnswerStep extends Pick<
  Step,
  'text' | 'waits' | 'waitsS' | 'stopsAt' | 'again' | 'world'
> {
  readonly label: LocalizedText;
  /** The faults and commands that lead from the previous step to this one. */
  readonly commands?: readonly string[];
}

/** One run of a figure. The text of its last step answers the question. */
export interface AnswerScene extends Pick<Lesson, 'world' | 'script' | 'opensAtS'> {
  readonly shows: ShownParts;
  readonly steps: readonly AnswerStep[];
}

interface Control<Value> {
  readonly label: LocalizedText;
  readonly values: readonly [Value, ...Value[]];
  readonly initial: Value;
  readonly nameOf?: (value: Value) => LocalizedText;
}

export const CRASH = ['A crashes', 'A 宕机'] as const;

export function answerFigure(answer: string, scene: AnswerScene): Figure {
  const name = `answer-${answer}`;
  const labels = scene.steps.map(({ label }) => label);
  return { name, setting: null, lessons: [lessonOf(name, scene)], firstStep: 0, labels };
}

/** A figure whose control repeats the run with another value. */
export function answerFigureWith<const Value extends string | number>(
  answer: string,
  {
    label,
    values,
    initial,
    nameOf = (value) => ({ en: `${value}`, zh: `${value}` }),
  }: Control<Value>,
  sceneOf: (value: Value) => AnswerScene,
): Figure {
  const [first, ...others] = values;
  const figure = answerFigure(answer, sceneOf(first));
  return {
    ...figure,
    setting: { label, values: values.map(nameOf), initial: values.indexOf(initial) },
    lessons: [figure.lessons[0], ...others.map((value) => lessonOf(figure.name, sceneOf(value)))],
  };
}

/** A step, with its label and its sentence in English and in Chinese. */
export function step(
  [labelEn, labelZh]: readonly [string, string],
  [en, zh]: readonly [string, string],
  way: Omit<AnswerStep, 'label' | 'text'> = {},
): AnswerStep {
  return { label: { en: labelEn, zh: labelZh }, text: { en, zh }, ...way };
}

/** The page of the answer has the title. */
function lessonOf(name: string, { shows, steps, ...run }: AnswerScene): Lesson {
  const stepOf = ({ label: _label, commands: _commands, ...own }: AnswerStep, at: number): Step => {
    const next = steps[at + 1];
    const actions = next?.commands && [{ text: next.label, commands: next.commands }];
    return { ...own, ...(at === 0 && { shows }), ...(actions && { actions }) };
  };
  return { name, title: { en: name, zh: name }, ...run, steps: steps.map(stepOf) };
}
