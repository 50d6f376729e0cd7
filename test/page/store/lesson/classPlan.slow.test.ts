/** Holds the 45-minute class of docs/teaching.md, and each topic's demo, with only the two keys of a clicker. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ROOT } from '../../../../bin/run.mjs';
import { CLASS_PLANS } from '../../../../src/content/lessons/classPlans.ts';
import { TOPICS } from '../../../../src/content/lessons/topics.ts';
import { layoutStore, openDialog, setPresenting } from '../../../../src/page/store/layout.ts';
import { openLearn } from '../../../../src/page/store/learn.ts';
import { lessonStore } from '../../../../src/page/store/lesson/lesson.ts';
import { leaveLesson } from '../../../../src/page/store/lesson/playLesson.ts';
import { workingStore } from '../../../../src/page/store/lesson/working.ts';
import { listenForClicker as listenInChallenge } from '../../../../src/page/views/learn/challenge/listenForClicker.ts';
import { listenForClicker as listenInLesson } from '../../../../src/page/views/learn/lesson/listenForClicker.ts';
import { presentSequence } from '../../../../src/page/views/learn/topics/openExercise.ts';
import { stubStorage } from '../../../support/homework.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';

const TEACHING = readFileSync(join(ROOT, 'docs/teaching.md'), 'utf8');
const PRESSES_MAX = 200;
let host: QuickHost;

/** The names of the exercises in the tables of class plans. */
function plannedIn(text: string): readonly string[] {
  return [...text.matchAll(/^\| \d+-\d+ \|.*?`#([\w-]+)`/gm)].map(([, name = '']) => name);
}

beforeEach(async () => {
  stubStorage();
  host = await QuickHost.connect();
  vi.stubGlobal('document', { getElementById: () => null });
});
afterEach(() => {
  leaveLesson(workspace);
  openDialog(null);
  setPresenting(false);
  host.terminate();
  vi.unstubAllGlobals();
});

const stateOf = () => lessonStore.get(workspace).state;

/** Sends a key to the listener of the open exercise, and waits until the page has handled it. */
async function press(key: 'PageDown' | 'PageUp'): Promise<void> {
  const keyboard = new EventTarget();
  vi.stubGlobal('Element', Date);
  vi.stubGlobal('addEventListener', keyboard.addEventListener.bind(keyboard));
  (stateOf()?.lesson.challenge
    ? () => listenInChallenge(workspace)
    : () => listenInLesson(workspace))();
  keyboard.dispatchEvent(Object.assign(new Event('keydown'), { key }));
  await settle();
}

async function settle(): Promise<void> {
  do await new Promise(setImmediate);
  while (workingStore.get(workspace).isWorking || lessonStore.get(workspace).isComing);
}

/** @returns the exercises that were shown on the way */
async function pressUntil(
  key: 'PageDown' | 'PageUp',
  name: string | undefined,
): Promise<readonly unknown[]> {
  const shown = new Set([stateOf()?.lesson.name]);
  for (let presses = 0; presses < PRESSES_MAX && !shown.has(name); presses++) {
    await press(key);
    shown.add(stateOf()?.lesson.name);
  }
  return [...shown];
}

test('PageDown leads through the 45-minute class, and PageUp leads back', async () => {
  const planned = CLASS_PLANS.failover;
  await presentSequence(workspace, planned);
  await settle();
  await press('PageUp');
  expect(stateOf()).toMatchObject({ lesson: { name: 'one-server' }, at: 0 });

  expect(await pressUntil('PageDown', 'stop-the-cluster')).toEqual(planned);
  expect(await pressUntil('PageUp', 'how-many')).toEqual(planned.slice(-3).toReversed());
  expect(stateOf()?.at).toBe((stateOf()?.lesson.steps.length ?? 0) - 1);

  await press('PageDown');
  expect(stateOf()).toMatchObject({ lesson: { name: 'cut-off' }, at: 0 });
  setPresenting(false);
  await press('PageUp');
  expect(stateOf()?.lesson.name).toBe('cut-off');
});

test('the class plans are those of the manual', () => {
  expect([...CLASS_PLANS.guarantees, ...CLASS_PLANS.labs]).toEqual(plannedIn(TEACHING));
});

test.each(TOPICS)('PageDown leads through the demo of $name, and then to Learn', async (topic) => {
  const names = topic.demo.map(({ name }) => name);
  openLearn(topic.name);
  await presentSequence(workspace, names);
  await settle();
  expect(layoutStore.getState()).toMatchObject({ dialog: null, isPresenting: true });

  expect(await pressUntil('PageDown', undefined)).toEqual([...names, undefined]);
  expect(layoutStore.getState()).toMatchObject({
    dialogLink: `learn/${topic.name}`,
    isPresenting: false,
  });
});
