/**
 * Tests how lessons take over the page's single run, and what remains after the user leaves them.
 */
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { SECOND_US as S } from '../../../../src/model/base/timeUnits.ts';
import type { Lesson } from '../../../../src/model/formats/lessons/Lesson.ts';
import { ONE_SERVER } from '../../../../src/content/lessons/failover/oneServer.ts';
import { TAKEOVER } from '../../../../src/content/lessons/failover/takeover.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { SENTINEL_SETUP } from '../../../../src/model/formats/setup/sentinelSetup.ts';
import { giveInput, openRun } from '../../../../src/page/store/actions.ts';
import { packBranch } from '../../../../src/model/formats/lessons/recordedBranches.ts';
import { highlightsStore } from '../../../../src/page/store/lesson/highlights.ts';
import { lessonStore } from '../../../../src/page/store/lesson/lesson.ts';
import { lessonRecord } from '../../../../src/page/store/lesson/lessonRecords.ts';
import { typeAt } from '../../../../src/page/store/console/submitConsoleLine.ts';
import { noticeStore } from '../../../../src/page/store/notices.ts';
import { openLessonText } from '../../../../src/page/files/openLessonText.ts';
import { setPresenting } from '../../../../src/page/store/layout.ts';
import {
  chooseOption,
  goToStep,
  leaveLesson,
  playLesson,
  returnToLesson,
} from '../../../../src/page/store/lesson/playLesson.ts';
import { openAddress } from '../../../../src/page/store/lesson/openAddress.ts';
import { workingStore } from '../../../../src/page/store/lesson/working.ts';
import { traceStore } from '../../../../src/page/store/trace.ts';
import { stubStorage } from '../../../support/homework.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { QUICK_CLUSTER, storyOf } from '../../../support/recordedStory.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { goBack, goOn } from '../../../../src/page/store/lesson/turnStep.ts';

const A = 0;
const B = 1;
let host: QuickHost;

/** A lesson whose script restarts a master. */
const SCRIPTED: Lesson = {
  name: 'scripted',
  title: { en: 'Scripted', zh: '脚本' },
  world: {},
  opensAtS: 8,
  steps: [
    {
      text: { en: 'Kill A.', zh: '杀死 A。' },
      actions: [
        { text: { en: 'Kill A', zh: '杀死 A' }, commands: ['kill A'], script: ['15.5 restart A'] },
      ],
    },
    { waits: { event: 'node.pfail' }, text: { en: 'One suspects it.', zh: '有节点怀疑它。' } },
    { waits: { event: 'node.fail' }, text: { en: 'All know.', zh: '都知道了。' } },
    { waits: { event: 'fault.restart' }, text: { en: 'A is back.', zh: 'A 回来了。' } },
  ],
  goal: { event: 'failover.won' },
  idle: { event: 'fault.restart' },
};

beforeEach(async () => {
  host = await QuickHost.connect();
  await openRun(workspace, DEFAULT_SETUP);
});
afterEach(() => {
  leaveLesson(workspace);
  host.terminate();
  setPresenting(false);
  replaceWorkspace();
});

const nowUs = (): number => host.host.session?.run.nowUs ?? -1;
const stateOf = () => lessonStore.get(workspace).state;
const eventsOf = (node: number): readonly string[] =>
  traceStore
    .get(workspace.session)
    .list.events.filter((event) => event.node === node)
    .map(({ kind }) => kind);

/** Opens a lesson like a user who reads it before pressing anything. */
async function open(lesson: string | Lesson, at = 0): Promise<void> {
  await (typeof lesson === 'string'
    ? openAddress(workspace, { name: lesson, step: at, seed: null, language: null })
    : playLesson(workspace, lesson, at));
  await turn();
}

function turn(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}

/** Presses Next, as a presentation remote would, until the lesson reaches step `at`. */
async function pressUntil(at: number): Promise<void> {
  for (let presses = 0; presses < 1_000 && (stateOf()?.at ?? 0) < at; presses++) {
    await goOn(workspace);
    await turn();
  }
}

/** Resolves when the condition holds after a store update. */
function until(isThere: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const stops = [lessonStore.of(workspace), workspace.session.store].map((store) =>
      store.subscribe(() => {
        if (!isThere()) return;
        for (const stop of stops) stop();
        resolve();
      }),
    );
    if (isThere()) lessonStore.set(workspace, {});
  });
}

test("a lesson's scripted inputs do not apply after the user leaves it", async () => {
  await open(SCRIPTED, 1);
  expect(workspace.session.inputs.map(({ input }) => input.type)).toContain('node.restart');
  leaveLesson(workspace);
  await giveInput(workspace.session, { type: 'node.kill', node: B });
  await workspace.ask('transport.seek', { atUs: 40 * S });

  expect(eventsOf(A)).not.toContain('fault.restart');
  // The scripted input is applied neither after seeking back nor on another branch.
  await workspace.ask('transport.seek', { atUs: 9 * S });
  await workspace.ask('transport.seek', { atUs: 40 * S });
  const branches = await workspace.ask('branch.list', null);
  const planned = branches.ok ? branches.value.flatMap(({ inputs }) => inputs) : [];
  expect(planned.map(({ input }) => input.type)).not.toContain('node.restart');
});

test('opening a later step shows which step is loading', async () => {
  const opened = open('myths', 3);
  expect(lessonStore.get(workspace)).toMatchObject({
    state: null,
    isComing: true,
    coming: { lesson: { name: 'myths' }, at: 3 },
  });
  await opened;

  expect(stateOf()).toMatchObject({ lesson: { name: 'myths' }, at: 3 });
});

test('a lesson returns to its own world, whatever was opened since', async () => {
  await open('takeover');
  const { setup } = workspace.session.state;
  leaveLesson(workspace);
  await openRun(workspace, SENTINEL_SETUP);
  await open('takeover');

  expect(workspace.session.state.setup).toEqual(setup);
  expect(host.host.session?.run.setup).toEqual(setup);
});

test('another run takes the place of a lesson', async () => {
  await open('takeover', 2);
  await openRun(workspace, SENTINEL_SETUP);

  expect(stateOf()).toBeNull();
  expect(lessonStore.get(workspace).left?.state.at).toBe(2);
  // The lesson's pending requests must not affect the other run.
  await workspace.ask('transport.seek', { atUs: 5 * S });
  expect([nowUs(), workspace.session.state.setup?.scenario]).toEqual([
    5 * S,
    SENTINEL_SETUP.scenario,
  ]);
});

test('returning to a lesson restores the step with its answers and actions', async () => {
  await open('takeover');
  await chooseOption(workspace, 1);
  await goOn(workspace);
  await pressUntil(1);
  const before = stateOf();
  leaveLesson(workspace);
  await openRun(workspace, SENTINEL_SETUP);
  await returnToLesson(workspace);

  expect(stateOf()).toMatchObject({ at: 1, predictions: { 0: 1 }, facts: before?.facts });
  expect(workspace.session.state.setup?.scenario).toBe('lesson-takeover');
});

test('"what if two die?" is answered by the run alone, and the lesson waits at its step @costly', async () => {
  await open(SCRIPTED, 2);
  const shownUs = stateOf()?.facts.summary.nowUs;
  await giveInput(workspace.session, { type: 'node.kill', node: B });

  expect(lessonStore.get(workspace)).toMatchObject({ own: 'aside', state: { at: 2 } });
  await until(() => workspace.session.state.transport.nowUs > 25 * S);
  expect(eventsOf(A)).not.toContain('fault.restart');
  await goOn(workspace);
  expect(lessonStore.get(workspace)).toMatchObject({ own: null, state: { at: 2 } });
  expect(stateOf()?.facts.summary.nowUs).toBe(shownUs);
  expect(workspace.session.inputs).not.toContainEqual(
    expect.objectContaining({ input: { type: 'node.kill', node: B } }),
  );
});

test("a shortcut that performs the button's action advances the lesson", async () => {
  await open(SCRIPTED);
  await giveInput(workspace.session, { type: 'node.kill', node: A });
  await until(() => stateOf()?.phase === 'moving');

  expect(stateOf()?.actions[0]).toBe(SCRIPTED.steps[0]?.actions?.[0]);
  const { inputs = [] } = host.host.session?.run.branch ?? {};
  expect(inputs.map(({ input }) => input.type)).toEqual(['node.kill', 'node.restart']);
});

test('a show of hands lasts until the action, and can still become an answer', async () => {
  setPresenting(true);
  await open('takeover');
  await goOn(workspace);
  expect(stateOf()).toMatchObject({ at: 0, phase: 'told', predictions: { 0: -1 } });
  await chooseOption(workspace, 2);
  expect(stateOf()?.predictions).toEqual({ 0: 2 });
});

test('going back while presenting asks an answered question again', async () => {
  setPresenting(true);
  await open('takeover');
  await chooseOption(workspace, 2);
  await goBack(workspace);
  expect([stateOf()?.lesson, stateOf()?.at, stateOf()?.predictions]).toEqual([TAKEOVER, 0, {}]);

  await chooseOption(workspace, 1);
  await goOn(workspace);
  expect(stateOf()?.at).toBe(1);
  await goBack(workspace);
  expect([stateOf()?.at, stateOf()?.predictions]).toEqual([0, {}]);
});

test('a step with only a question starts a show of hands before anything happens', async () => {
  const [{ text } = { text: { en: '', zh: '' } }, ...steps] = SCRIPTED.steps;
  const prediction = {
    question: text,
    options: [{ text, isTrue: { event: 'node.pfail' } as const }],
  };
  const lesson = { ...SCRIPTED, script: ['8.5 kill A'], steps: [{ text, prediction }, ...steps] };
  setPresenting(true);
  await open(lesson);
  await goOn(workspace);
  expect(stateOf()).toMatchObject({ at: 0, phase: 'told', predictions: { 0: -1 } });
  await goOn(workspace);
  expect(stateOf()).toMatchObject({ at: 1, phase: 'told' });
});

test.each(['transport.glide', 'run.ahead', 'run.again', 'transport.seek'])(
  'a lesson goes on after %s was refused @costly',
  async (name) => {
    await open('takeover', 1);
    host.refused.add(name);
    await goToStep(workspace, 1);
    await goOn(workspace);
    host.refused.delete(name);
    await pressUntil(3);

    expect(stateOf()?.at).toBe(3);
  },
);

test('a lesson goes on after a request that could not even be sent', async () => {
  await open('takeover', 1);
  const send = host.postMessage.bind(host);
  host.postMessage = () => {
    throw new Error('the port is closing');
  };
  await goOn(workspace);
  host.postMessage = send;
  await pressUntil(3);

  expect(stateOf()?.at).toBe(3);
});

test("a user's lesson is rejected for a setting that Redis does not know", async () => {
  const config = { 'cluster-node-timeuot': '2000' };
  const lesson = { ...TAKEOVER, world: { config } };
  expect(await openLessonText(workspace, JSON.stringify(lesson))).toBe(false);
  expect(noticeStore.getState().latest?.params['why']).toBe(
    'world: cluster-node-timeuot: there is no such directive, did you mean cluster-node-timeout?',
  );
  expect(await openLessonText(workspace, JSON.stringify(TAKEOVER))).toBe(true);
  expect(lessonStore.get(workspace).isUserSupplied).toBe(true);
});

test('a lesson reports while it is busy with a request, and accepts no other', async () => {
  const isWorking = (): boolean => workingStore.get(workspace).isWorking;
  await playLesson(workspace, SCRIPTED);
  await expect.poll(isWorking).toBe(false);

  const done = goOn(workspace);
  expect(isWorking()).toBe(true);
  await done;
  expect(isWorking()).toBe(false);
});

test('a typed task is recorded only when a command has completed it', async () => {
  stubStorage();
  onTestFinished(() => void vi.unstubAllGlobals());
  const recordedAfter = async (line: string) => {
    await typeAt(workspace.session, A, line);
    await vi.waitFor(() => expect(workingStore.get(workspace).isWorking).toBe(false), 30_000);
    return lessonRecord({ lesson: ONE_SERVER, seed: 42 }).choices;
  };
  await playLesson(workspace, ONE_SERVER);
  await vi.waitFor(() => expect(workingStore.get(workspace).isWorking).toBe(false));

  expect(await recordedAfter('GET name')).toEqual({});
  expect(await recordedAfter('SET name Ada')).toEqual({ 0: 0 });
});

test('a recorded lesson highlights its step, survives an experiment, and records a solution', async () => {
  stubStorage();
  const text = { en: 'Look.', zh: '请看。' };
  const lesson: Lesson = {
    name: 'recorded',
    title: text,
    world: {},
    opensAtS: 0,
    branches: [packBranch(storyOf(QUICK_CLUSTER, ['5 kill B'], 12))],
    steps: [
      { text, moment: { kind: 'start', subject: '', nth: 1, offsetUs: 4 * S }, highlights: ['B'] },
      { text, moment: { kind: 'promotion', subject: 'B', nth: 1 } },
    ],
  };
  await open(lesson);
  expect(highlightsStore.get(workspace).list).toEqual(['B']);

  await giveInput(workspace.session, { type: 'node.kill', node: A });
  expect(highlightsStore.get(workspace).list).toEqual([]);
  await pressUntil(1);

  expect(workspace.session.inputs.map(({ input }) => input)).toEqual([
    { type: 'node.kill', node: B },
  ]);
  expect(nowUs()).toBe(stateOf()?.moment?.atUs);
  expect(lessonRecord({ lesson, seed: 42 })).toMatchObject({ solution: {}, effort: 'own' });
});
