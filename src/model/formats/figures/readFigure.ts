/** Validates the data of a figure's link. */
import type { Lesson } from '../lessons/Lesson.ts';
import { LessonError, list, oneOf, record } from '../lessons/lessonFields.ts';
import { readLocalizedText } from '../lessons/lessonValues.ts';
import { readLesson } from '../lessons/readLesson.ts';
import type { Figure, FigureSetting } from './Figure.ts';
import { FIGURE_CHARTS, FIGURE_VALUES_MAX, type SharedFigure } from './SharedFigure.ts';

interface LabelledLesson {
  readonly lesson: Lesson;
  readonly labels: Figure['labels'];
}

/** @returns the figure, or a message for the first error */
export function readFigure(data: unknown): SharedFigure | string {
  try {
    return readWhole(data);
  } catch (thrown) {
    if (thrown instanceof LessonError) return thrown.message;
    throw thrown;
  }
}

function readWhole(data: unknown): SharedFigure {
  const given = record(data, 'the figure');
  oneOf(given['chart'] ?? undefined, 'chart', 'chart', FIGURE_CHARTS);
  const runs = list(given['runs'], 'runs');
  const firstStep = readIndex(given['firstStep'], 'firstStep', Infinity);
  const [first, ...others] = runs
    .slice(0, FIGURE_VALUES_MAX)
    .map((run, at) => readRun(run, `run ${at + 1}`, firstStep));
  if (first === undefined || runs.length > FIGURE_VALUES_MAX)
    throw new LessonError(`runs must have 1 to ${FIGURE_VALUES_MAX} entries`);
  const setting = given['setting'] === null ? null : readSetting(given['setting']);
  if (runs.length !== (setting?.values.length ?? 1))
    throw new LessonError('there must be one run for each value of the setting');
  return {
    name: 'shared',
    chart: FIGURE_CHARTS.find((one) => one === given['chart']) ?? null,
    setting,
    firstStep,
    lessons: [first.lesson, ...others.map(({ lesson }) => lesson)],
    labels: first.labels,
    labelsByValue: [first, ...others].map(({ labels }) => labels),
  };
}

function readRun(data: unknown, place: string, firstStep: number): LabelledLesson {
  const given = record(data, place);
  const lesson = readLesson(JSON.stringify(record(given['lesson'], `${place}, lesson`)));
  if (typeof lesson === 'string') throw new LessonError(`${place}: ${lesson}`);
  if (lesson.challenge !== undefined) throw new LessonError(`${place} must not be a challenge`);
  const labels = list(given['labels'], `${place}, labels`).map((label) =>
    label === null ? null : readLocalizedText(label, `${place}, labels`),
  );
  if (labels.length === 0 || labels.length !== lesson.steps.length - firstStep)
    throw new LessonError(`${place} must have one label for each step from firstStep on`);
  return { lesson, labels };
}

function readSetting(data: unknown): FigureSetting {
  const given = record(data, 'setting');
  const values = list(given['values'], 'setting, values');
  return {
    label: readLocalizedText(given['label'], 'setting, label'),
    values: values.map((value) => readLocalizedText(value, 'setting, values')),
    initial: readIndex(given['initial'], 'setting, initial', values.length),
  };
}

function readIndex(value: unknown, place: string, length: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < length)
    return value;
  throw new LessonError(`${place} is not a valid index`);
}
