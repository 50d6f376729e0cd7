import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lesson } from '../../../../src/model/formats/lessons/Lesson.ts';
import {
  exampleOf,
  isAtEnd,
  type LessonState,
} from '../../../../src/content/lessons/LessonState.ts';
import { lessonStore } from '../../../../src/page/store/lesson/lesson.ts';
import { lessonProgress } from '../../../../src/page/store/lesson/lessonsDone.ts';
import { leaveLesson, playLesson } from '../../../../src/page/store/lesson/playLesson.ts';
import { stubStorage } from '../../../support/homework.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';
import { goBack, goOn } from '../../../../src/page/store/lesson/turnStep.ts';

const text = (en: string) => ({ en, zh: en });
const KILL = { text: text('Kill A'), commands: ['kill A'], solves: true } as const;
const LESSON: Lesson = {
  name: 'choice',
  title: text('Choice'),
  world: {},
  opensAtS: 1,
  steps: [
    { text: text('Choose.'), actions: [{ text: text('Kill B'), commands: ['kill B'] }, KILL] },
    { text: text('A node is down.') },
    { text: text('The end.') },
  ],
  goal: { metric: 'lostWrites', atMost: 1_000 },
  idle: { metric: 'lostWrites', atMost: 0 },
};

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

async function continueToEnd(): Promise<void> {
  await vi.waitFor(
    async () => {
      if (!isAtEnd(stateNow())) await goOn(workspace);
      expect(isAtEnd(stateNow())).toBe(true);
    },
    { interval: 1, timeout: 20_000 },
  );
}

test.each([1, 98])('a lesson that is opened after its choice is not done: step %i', async (at) => {
  await playLesson(workspace, LESSON, at);
  await continueToEnd();

  expect(stateNow().tries).toEqual([]);
  expect(exampleOf(stateNow())).toBe(KILL);
  expect(lessonProgress().done).toEqual([]);
});

test('a lesson is done when the learner has acted and continued to its end', async () => {
  await playLesson(workspace, LESSON);
  await continueToEnd();

  expect(stateNow().tries).toEqual([{ text: KILL.text, isSolved: true }]);
  expect(lessonProgress().done).toEqual(['choice']);
});

test('an action on an earlier visit counts, but the address of the last step does not', async () => {
  await playLesson(workspace, LESSON);
  await vi.waitFor(async () => {
    if (stateNow().at === 0) await goOn(workspace);
    expect(stateNow().at).toBe(1);
  });

  await playLesson(workspace, LESSON, 98);
  expect(lessonProgress().done).toEqual([]);
  await playLesson(workspace, LESSON, 1);
  await continueToEnd();
  expect(lessonProgress().done).toEqual(['choice']);
});

test('a learner who opens a later step can go back and do the lesson', async () => {
  await playLesson(workspace, LESSON, 1);
  await goBack(workspace);
  expect(stateNow().at).toBe(0);

  await continueToEnd();
  expect(lessonProgress().done).toEqual(['choice']);
});
