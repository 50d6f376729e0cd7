import { expect, test } from 'vitest';
import { COURSES } from '../../../../src/content/lessons/courses.ts';
import {
  figureOfLesson,
  listChoiceSteps,
  type LessonFigureChoices,
} from '../../../../src/content/lessons/figures/figureOfLesson.ts';
import type { Lesson } from '../../../../src/model/formats/lessons/Lesson.ts';
import { recordedLesson, text } from '../../../support/recordedLesson.ts';
import { captionsOf, playShared, throughLink } from './playShared.ts';

function whole({ title, steps }: Lesson): LessonFigureChoices {
  return { title, first: 0, last: steps.length - 1, parts: {}, chart: null, choice: null };
}

const CHOICE: Lesson = {
  name: 'choice',
  title: text('A choice'),
  world: { kind: 'plain', masters: 1, replicas: 0, workload: { clients: 0 } },
  opensAtS: 1,
  steps: [
    {
      shows: ['console', 'keys', 'memory'],
      text: text('Choose a word.'),
      actions: [
        { text: text('One'), commands: ['A> ECHO one'] },
        { text: text('Two'), commands: ['A> ECHO two'], solves: true },
      ],
    },
    { waits: { reply: 'A', like: 'o' }, text: text('The reply is {reply}.') },
    { text: text('The end.') },
  ],
  goal: { reply: 'A', like: 'two' },
};

test('the actions of a step become the control, and the figure has only the chosen steps and parts', async () => {
  const parts = { keys: false, clients: true };
  const figure = figureOfLesson(CHOICE, { ...whole(CHOICE), first: 1, last: 1, parts, choice: 0 });

  expect([listChoiceSteps(CHOICE, 0), listChoiceSteps(CHOICE, 1)]).toEqual([[], [0]]);
  expect(figure.setting).toMatchObject({ values: [text('One'), text('Two')], initial: 1 });
  expect(figure.lessons[0].steps[1]?.shows).toEqual(['memory', 'clients']);
  expect((await playShared(figure)).map(captionsOf)).toEqual([
    ['The reply is one.'],
    ['The reply is two.'],
  ]);
});

test('a figure passes a lesson’s question without asking it', async () => {
  const lesson = recordedLesson();
  const [steps] = await playShared(figureOfLesson(lesson, whole(lesson)));

  expect(captionsOf(steps)).toEqual(['A is killed.', 'A/1 has won.']);
});

test('the figure of every built-in lesson has a valid link, with each of its controls', async () => {
  const lessons = COURSES.flatMap((course) => course.lessons).filter((one) => !one.challenge);

  for (const lesson of lessons)
    for (const choice of [null, ...listChoiceSteps(lesson, lesson.steps.length - 1)]) {
      const figure = await throughLink(figureOfLesson(lesson, { ...whole(lesson), choice }));
      expect(figure.lessons[0].steps).toHaveLength(lesson.steps.length);
    }
});
