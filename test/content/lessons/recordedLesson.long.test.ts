import { beforeAll, expect, test } from 'vitest';
import { replay } from '../../../src/content/lessons/homework/replay.ts';
import { canRepeat, isAtEnd, type LessonState } from '../../../src/content/lessons/LessonState.ts';
import { findOutcomeUs } from '../../../src/content/lessons/proposal/findOutcomeUs.ts';
import { proposeLesson } from '../../../src/content/lessons/proposal/proposeLesson.ts';
import { reviewPredictions } from '../../../src/content/lessons/secondRound.ts';
import type { Lesson, Step } from '../../../src/model/formats/lessons/Lesson.ts';
import { SUGGESTED_TEXT } from '../../../src/model/formats/lessons/placeholders.ts';
import { packBranch } from '../../../src/model/formats/lessons/recordedBranches.ts';
import type { MomentKind } from '../../../src/model/protocol/moments/Moment.ts';
import type { RunPosition } from '../../../src/model/protocol/RunPosition.ts';
import { describeStep } from '../../../src/page/views/learn/lesson/describeStep.ts';
import { translatorFor } from '../../../src/text/i18n/translate.ts';
import { startWords } from '../../../tools/screen/startWords.ts';
import { LessonBench } from '../../support/LessonBench.ts';
import { perform, QUICK_CLUSTER, storyOf, TWO_SITES } from '../../support/recordedStory.ts';

beforeAll(startWords);

const TEXT = { en: 'The author’s text.', zh: '作者的文字。' };
const KILL = storyOf(QUICK_CLUSTER, ['5 kill B'], 12);

function at(kind: MomentKind, subject: string, more: Partial<Step> = {}, offsetUs = 0): Step {
  return { text: SUGGESTED_TEXT, moment: { kind, subject, nth: 1, offsetUs }, ...more };
}

function lessonOf(stories: readonly RunPosition[], steps: readonly Step[]): Lesson {
  const branches = stories.map(packBranch);
  return { name: 'mine', title: TEXT, world: {}, branches, opensAtS: 0, steps };
}

function textOf(state: LessonState | null, language: 'en' | 'zh' = 'en'): string {
  const t = translatorFor(language === 'en' ? 'en' : 'zh-CN');
  return describeStep(state as LessonState, language, t).replaceAll(/[\u2066-\u2069]/g, '');
}

function hashAt(story: RunPosition, atUs: number): string {
  return perform({ ...story, atUs }).bench.get('run.hash', null);
}

async function captionsOf(lesson: Lesson): Promise<readonly string[]> {
  const { states } = await played(lesson);
  return states.map((state) => textOf(state));
}

async function played(lesson: Lesson): Promise<LessonBench> {
  const bench = new LessonBench();
  await bench.solve(lesson);
  return bench;
}

test('the proposal tells a partition from the calm state to the lost write @costly', async () => {
  const lesson = await proposeLesson(perform(storyOf(TWO_SITES.world, TWO_SITES.script, 20)).ask);

  expect(await captionsOf(lesson)).toMatchInlineSnapshot(`
    [
      "This cluster has 10 nodes. Its hash slots are divided among 5 masters.",
      "“SET name Ada” is sent to A. The reply is OK.",
      "A network partition separates B, D, A/1, C/1, E/1 from A, C, E, B/1, D/1.",
      "“SET name Grace” is sent to B. The reply is OK.",
      "E marks B as FAIL, because a majority of the masters cannot reach it.",
      "B/1 is promoted to master in place of B.",
      "A network fault heals.",
      "60 acknowledged writes are lost for the keys that B served. The write “SET name Grace” has not survived.",
    ]
  `);
  expect(lesson.steps.every(({ shows }) => shows?.includes('console'))).toBe(true);
});

test.each([
  ['B', 'name'],
  ['D', 'key:6'],
])(
  'of two failovers, the proposal follows %s, to which the author wrote @costly',
  async (node, key) => {
    const script = ['10 isolate site 2', `10.1 ${node}> SET ${key} Grace`, '16 heal'];
    const { steps } = await proposeLesson(perform(storyOf(TWO_SITES.world, script, 20)).ask);

    expect(steps.find(({ moment }) => moment?.kind === 'promotion')?.moment?.subject).toBe(node);
  },
);

test('the outcome of a run is its loss, or a quiet time after a partition without a failover @costly', async () => {
  const outcomeOf = async (timeout: string) => {
    const world = { ...TWO_SITES.world, config: { 'cluster-node-timeout': timeout } };
    const story = storyOf(world, TWO_SITES.script, 16);
    const { ask } = perform(story);
    const atUs = (await findOutcomeUs(ask, story)) ?? 0;
    const { lost, atRisk } = perform(story).bench.get('run.facts', { ...story, atUs, sinceUs: 0 })
      .summary.ledger;
    return { hasLoss: lost > 0, atRisk };
  };

  expect(await outcomeOf('2000')).toEqual({ hasLoss: true, atRisk: 0 });
  expect(await outcomeOf('15000')).toEqual({ hasLoss: false, atRisk: 0 });
});

test('the proposal looks ahead to the end of a Sentinel failover @costly', async () => {
  const lesson = await proposeLesson(perform(storyOf({ kind: 'watched' }, ['5 kill A'], 5.5)).ask);

  expect(await captionsOf(lesson)).toMatchInlineSnapshot(`
    [
      "This deployment has 3 servers. It also has 3 Sentinels.",
      "A is killed. A killed process ends at once, and its connections close.",
      "S3 marks A as SDOWN (subjectively down). SDOWN is one Sentinel’s own opinion.",
      "S2 marks A as ODOWN (objectively down), because a quorum of Sentinels reports it as down.",
      "S2 is elected as the Sentinel that leads the failover of A.",
      "A/1 is promoted to master in place of A.",
      "A/2 gets a partial resync from A/1. It receives only the writes that it missed.",
      "The clients’ commands succeed again for the keys that A served. The outage lasted 4.30 s.",
    ]
  `);
});

test('a run without inputs gives one step', async () => {
  const lesson = await proposeLesson(perform(storyOf({ kind: 'plain' }, [], 30)).ask);

  expect(await captionsOf(lesson)).toMatchInlineSnapshot(`
    [
      "This deployment has 3 servers. A is the master.",
    ]
  `);
});

test('the proposal repeats the story on a branch that has an action of its own @costly', async () => {
  const { bench, ask } = perform(storyOf(QUICK_CLUSTER, ['5 pause C'], 12));
  bench.get('run.again', { atUs: 4e6, inputs: KILL.inputs });
  bench.get('transport.seek', { atUs: 12e6 });

  const { steps } = await proposeLesson(ask);

  const repeated = steps.filter(({ branch }) => branch === 1).map(({ moment }) => moment?.subject);
  expect(repeated).toEqual(['C', 'C']);
  expect(steps).toHaveLength(8);
});

test('a caption hides a password, in the command that sets it and in a later reply', async () => {
  const script = [
    '3 A> CONFIG SET masterauth tangerine42',
    '4 A> SET note tangerine42',
    '4.5 A> GET note',
  ];
  const lesson = await proposeLesson(perform(storyOf({ kind: 'plain' }, script, 5)).ask);

  const captions = (await captionsOf(lesson)).join();

  expect(captions).toContain('GET note');
  expect(captions).not.toContain('tangerine');
});

test('a step stops at its moment plus its offset, also from an address and after an experiment @costly', async () => {
  const lesson = lessonOf(
    [KILL],
    [at('start', '', {}, 4e6), at('fail', 'B', {}, 1_234), at('promotion', 'B')],
  );
  const { bench, player } = new LessonBench();

  await player.open(lesson, 1, 42);
  const atUs = (player.state?.moment?.atUs ?? 0) + 1_234;
  expect(bench.get('run.hash', null)).toBe(hashAt(KILL, atUs));

  await player.goTo(0);
  bench.get('input.give', { type: 'node.kill', node: 0 });
  bench.get('run.free', null);
  bench.get('transport.seek', { atUs: 9e6 });
  await player.goTo(0);
  await player.next();
  expect(bench.get('run.hash', null)).toBe(hashAt(KILL, atUs));
  expect(bench.get('run.moments', null).at(-1)?.kind).toBe('fail');
});

test('an idle period takes a second of playback, and shifts no input @costly', async () => {
  const story = storyOf({ kind: 'plain', workload: { clients: 0 } }, ['600 kill A'], 601);

  const { bench, played: ways } = await played(
    lessonOf([story], [at('start', ''), at('fault', 'A')]),
  );

  expect(ways.flat().reduce((sum, { seconds }) => sum + seconds, 0)).toBeLessThan(5);
  expect(bench.get('run.hash', null)).toBe(hashAt(story, 600e6));
});

test.each([
  ['the same setup', storyOf(QUICK_CLUSTER, ['3 kill A/1', '5 kill C'], 12), 2.5e6],
  ['another setup', storyOf({ ...QUICK_CLUSTER, replicas: 2 }, ['5 kill C'], 12), 4.5e6],
])(
  'a step on a branch with %s repeats the story from where it differs @costly',
  async (_, other, fromUs) => {
    const lesson = lessonOf(
      [KILL, other],
      [at('promotion', 'B'), at('promotion', 'C', { branch: 1 })],
    );
    const { bench, player } = await played(lesson);

    expect(bench.get('run.hash', null)).toBe(hashAt(other, player.state?.moment?.atUs ?? 0));
    expect(bench.events('transport.state').map(({ nowUs }) => nowUs)).toContain(fromUs);
    await player.goTo(0);
    expect(bench.get('run.hash', null)).toBe(hashAt(KILL, player.state?.moment?.atUs ?? 0));
  },
);

test('a moment that now happens after the end of the recording is still found @costly', async () => {
  const { player } = await played(
    lessonOf([{ ...KILL, atUs: 5e6, setup: { ...KILL.setup, seed: 7 } }], [at('promotion', 'B')]),
  );

  expect(textOf(player.state)).toBe('B/1 is promoted to master in place of B.');
});

test('a step says that its moment no longer happens, judges no answer, and the lesson goes on @costly', async () => {
  const options = [true, false].map((isTrue) => ({ text: TEXT, isTrue }));
  const lesson = lessonOf(
    [KILL],
    [
      at('fault', 'B', { prediction: { question: TEXT, options: options.toReversed() } }),
      at('promotion', 'C', { text: TEXT, reveals: true }),
      at('promotion', 'B'),
    ],
  );

  const { states, player } = await played(lesson);

  expect(textOf(states[1] ?? null)).toContain('no longer happens');
  expect(textOf(states[1] ?? null, 'zh')).toContain('不再发生');
  expect(player.state).toMatchObject({ missed: [], correctOptions: {} });
  expect(isAtEnd(player.state as LessonState)).toBe(true);
});

test('homework on a recorded lesson is judged, and another seed is not offered @costly', async () => {
  const options = [false, true].map((isTrue) => ({ text: TEXT, isTrue }));
  const asking = at('fault', 'B', { prediction: { question: TEXT, options } });
  const lesson = lessonOf([KILL], [asking, at('promotion', 'B', { reveals: true })]);

  const result = await replay({ lesson, seed: 42, choices: {} }, perform(KILL).ask);

  expect(result).toMatchObject({ value: { isSolved: true, correct: { 0: 1 } } });
  expect(canRepeat((await played(lesson)).player.state as LessonState)).toBe(false);
});

test('a scripted lesson can stop at a moment @costly', async () => {
  const steps = [{ text: TEXT }, at('fail', 'B')];
  const lesson = {
    name: 'mine',
    title: TEXT,
    world: QUICK_CLUSTER,
    script: ['5 kill B'],
    opensAtS: 4,
    steps,
  };

  const { player } = await played(lesson);

  expect(textOf(player.state)).toMatch(/marks B as FAIL/);
  expect(player.state?.facts.summary.nowUs).toBe(player.state?.moment?.atUs);
});

test('no caption names the successor or shows a placeholder while a question is asked twice @costly', async () => {
  const options = [true, false].map((isTrue) => ({ text: TEXT, isTrue }));
  const prediction = { question: TEXT, options };
  const lesson = lessonOf(
    [KILL],
    [
      at('election', 'B', { prediction }),
      at('promotion', 'B', {}, -100),
      at('promotion', 'B', { reveals: true }),
      at('promotion', 'B', { prediction }),
      at('recovery', 'B', { reveals: true }),
    ],
  );

  const { states, player } = await played(lesson);

  const namesSuccessor = states.slice(0, 3).map((state) => textOf(state).includes('B/1'));
  expect(namesSuccessor).toEqual([false, false, true]);
  const recap = reviewPredictions(player.state as LessonState);
  expect(recap.map(({ about }) => about)).toEqual([TEXT, TEXT]);
});
