import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Step } from '../../../../src/model/formats/lessons/Lesson.ts';
import { LATE, UNSURE } from '../../../../src/model/formats/lessons/Moves.ts';
import { exampleOf, type LessonState } from '../../../../src/content/lessons/LessonState.ts';
import { giveInput } from '../../../../src/page/store/actions.ts';
import { workOn } from '../../../../src/page/store/homework/ownWork.ts';
import { lessonStore } from '../../../../src/page/store/lesson/lesson.ts';
import { bestMark, lessonProgress } from '../../../../src/page/store/lesson/lessonsDone.ts';
import {
  chooseOption,
  goToStep,
  leaveLesson,
  performLessonAction,
  playLesson,
} from '../../../../src/page/store/lesson/playLesson.ts';
import { openAddress } from '../../../../src/page/store/lesson/openAddress.ts';
import { whenIdle, workingStore } from '../../../../src/page/store/lesson/working.ts';
import { remember } from '../../../../src/page/store/remembered.ts';
import { RETURNER } from '../../../../src/content/lessons/replication/returner.ts';
import { numberOfStep } from '../../../../src/content/lessons/stepNumbers.ts';
import { ping, QUIZ, stubStorage } from '../../../support/homework.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';
import { goOn } from '../../../../src/page/store/lesson/turnStep.ts';

let host: QuickHost;
beforeEach(async () => {
  stubStorage();
  host = await QuickHost.connect();
});
afterEach(() => {
  leaveLesson(workspace);
  host.terminate();
  vi.unstubAllGlobals();
});

const stateNow = (): LessonState => lessonStore.get(workspace).state as LessonState;
const work = () => workOn({ lesson: QUIZ, seed: 42 });
const asked = () => stateNow().facts.replies.map(({ node }) => node);

/** Opens a step in a new session, as a reload does, and waits until the lesson accepts input. */
async function open(at: number, seed = 42): Promise<void> {
  await playLesson(workspace, QUIZ, at, seed);
  await vi.waitUntil(() => !workingStore.get(workspace).isWorking, {
    interval: 1,
    timeout: 20_000,
  });
}

async function continueTo(at: number): Promise<void> {
  for (let presses = 0; presses < 10 && stateNow().at < at; presses++) await goOn(workspace);
  expect(stateNow().at).toBe(at);
}

async function ask(node: 'A' | 'B'): Promise<void> {
  const action = QUIZ.steps[1]?.actions?.[node === 'A' ? 1 : 0];
  if (action !== undefined) await performLessonAction(workspace, action);
}

test('a reload restores the answer and the chosen action, but only with the same seed', async () => {
  await open(0);
  await chooseOption(workspace, 2);
  await open(stateNow().at);
  expect(stateNow()).toMatchObject({ at: 1, predictions: { 0: 2 } });

  await ask('B');
  await open(2);
  expect(stateNow()).toMatchObject({ predictions: { 0: 2 }, missed: [0] });
  expect([asked(), exampleOf(stateNow())]).toEqual([[1], undefined]);

  await open(2, 7);
  expect([asked(), stateNow().predictions]).toEqual([[0], {}]);
});

test('a reload restores an action that the step did not offer', async () => {
  await open(1);
  await giveInput(workspace.session, ping(2));
  await continueTo(2);
  await open(2);

  expect(asked()).toEqual([2]);
});

test('a second pass asks again, and changes the solution but not the first answer', async () => {
  await open(0);
  await continueTo(1);
  await ask('B');
  await continueTo(3);
  expect(work()).toMatchObject({ claimsSolved: false, choices: { 1: 0 } });

  await open(0);
  expect(stateNow().predictions).toEqual({});
  await chooseOption(workspace, 0);
  await continueTo(1);
  await ask('A');
  await continueTo(3);
  expect(work()).toMatchObject({
    claimsSolved: true,
    answers: { 0: { option: UNSURE, choices: { 1: 0 } } },
    choices: { 1: 1 },
  });
});

test('a skipped question keeps the lesson unfinished, and a later answer is not a first answer', async () => {
  await open(1);
  await continueTo(3);
  expect(lessonProgress().done).toEqual([]);

  await goToStep(workspace, 0);
  await chooseOption(workspace, 0);
  await continueTo(1);
  await ask('A');
  await continueTo(3);
  expect(lessonProgress().done).toEqual(['quiz']);
  expect(work()).toMatchObject({ claimsSolved: true, answers: { 0: { option: LATE } } });
});

test('a lesson that was begun in an earlier release can be finished', async () => {
  remember('lessonsAttempted', ['quiz']);
  await open(2);
  await continueTo(3);

  expect(lessonProgress().done).toEqual(['quiz']);
});

test('a lesson is only viewed until the learner does the task that the page has shown', async () => {
  await open(0);
  await chooseOption(workspace, 0);
  await continueTo(3);
  expect([bestMark('quiz'), work()]).toMatchObject([
    'viewed',
    { claimsSolved: false, effort: 'viewed' },
  ]);

  await goToStep(workspace, 1);
  await ask('A');
  await continueTo(3);
  expect([bestMark('quiz'), work()]).toMatchObject([
    'solvedWithHints',
    { claimsSolved: true, effort: 'helped' },
  ]);
});

test('a learner who has done the task keeps the mark when paging through the lesson again', async () => {
  await open(0);
  await continueTo(1);
  await ask('A');
  await goToStep(workspace, 1);
  await continueTo(3);
  expect([bestMark('quiz'), work()?.effort]).toEqual(['solved', 'own']);
});

test('"Show me" after a wrong choice does not solve the task', async () => {
  await open(0);
  await continueTo(1);
  await ask('B');
  await goToStep(workspace, 1);
  await continueTo(3);
  expect(bestMark('quiz')).toBe('viewed');
});

const [PREDICT, CHOOSE, ...REST] = QUIZ.steps as [Step, Step, ...Step[]];
const BUTTON = { ...CHOOSE, actions: CHOOSE.actions?.slice(1) ?? [] };

test.each([
  ['a typed task', 'viewed', null, [PREDICT, { ...BUTTON, task: QUIZ.title }]],
  ['a question and a button', 'viewed', null, [PREDICT, BUTTON]],
  ['an answered question and a button', 'solved', 1, [PREDICT, BUTTON]],
  ['only a button', 'solved', null, [{ text: QUIZ.title }, BUTTON]],
])('PgDn in a lesson with %s gives the mark %s', async (_, mark, option, steps) => {
  await playLesson(workspace, { ...QUIZ, steps: [...steps, ...REST] });
  await vi.waitUntil(() => !workingStore.get(workspace).isWorking, {
    interval: 1,
    timeout: 20_000,
  });
  if (option !== null) await chooseOption(workspace, option);
  await continueTo(3);

  expect(bestMark('quiz')).toBe(mark);
});

async function typeAtA(...argv: string[]): Promise<void> {
  await giveInput(workspace.session, {
    type: 'console.command',
    console: 0,
    node: 0,
    argv,
    follow: false,
  });
  await whenIdle(workspace);
}

const typedCommands = () =>
  workspace.session.inputs.flatMap(({ input }) =>
    input.type === 'console.command' ? input.argv.join(' ') : [],
  );

test('a reload keeps the commands of a typed task, before and after it is done', async () => {
  const reload = async (): Promise<void> => {
    const step = numberOfStep(RETURNER, stateNow().at);
    await playLesson(workspace, QUIZ);
    await openAddress(workspace, { name: RETURNER.name, step, seed: null, language: null }, true);
    await whenIdle(workspace);
  };
  await playLesson(workspace, RETURNER, 1);
  await whenIdle(workspace);
  await typeAtA('GET', 'name');
  await reload();
  expect([stateNow().at, typedCommands().slice(1)]).toEqual([1, ['GET name']]);

  await typeAtA('SET', 'name', 'Bob');
  await reload();
  expect(stateNow().at).toBe(2);
  await continueTo(3);
  await reload();

  expect([stateNow().at, typedCommands().slice(1)]).toEqual([3, ['GET name', 'SET name Bob']]);
  expect(workOn({ lesson: RETURNER, seed: 42 })).toMatchObject({ choices: { 1: 0 } });
});
