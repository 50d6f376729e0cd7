/** Each step that teaches a message stops at a moment at which the mesh draws that message. */
import { beforeAll, describe, expect, test } from 'vitest';
import { LESSONS } from '../../../src/content/lessons/courses.ts';
import { isAsked, isAtEnd, needsPrediction } from '../../../src/content/lessons/LessonState.ts';
import { exampleAction } from '../../../src/content/lessons/moves.ts';
import { contentIdOf } from '../../../src/model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../src/model/formats/lessons/readLesson.ts';
import { hasPart, shownAt } from '../../../src/model/formats/lessons/stepParts.ts';
import { labelOf } from '../../../src/page/views/picture/mesh/describeNews.ts';
import { queryAround } from '../../../src/page/views/picture/cards/messages/MessageFeed.ts';
import { showMessages } from '../../../src/page/views/picture/mesh/showMessages.ts';
import { translatorFor } from '../../../src/text/i18n/translate.ts';
import { startWords } from '../../../tools/screen/startWords.ts';
import { LessonBench } from '../../support/LessonBench.ts';

beforeAll(startWords);

/** For each lesson, words of a step's text and the messages that the mesh must draw there. */
const TAUGHT: Readonly<Record<string, readonly (readonly [words: string, ...drawn: string[]])[]>> =
  {
    strangers: [
      ['MEETs travels to A', 'E>A MEET'],
      ['This is gossip', 'A>B named D, C', 'A>C named E, B'],
    ],
    takeover: [
      ['its heartbeat reports', 'B>C A is PFAIL'],
      ['broadcasts FAIL', 'C>B A is FAIL', 'C>A/1 A is FAIL', 'C>B/1 A is FAIL', 'C>C/1 A is FAIL'],
      ['ask the masters for votes', 'A/1>B vote for me?', 'A/1>C vote for me?'],
      ['A/1 is elected', 'B>A/1 voted A/1', 'C>A/1 voted A/1'],
    ],
    delay: [
      ['FAIL message is on its way', 'B>A/1 A is FAIL', 'B>A/2 A is FAIL'],
      ['one replica ask first', 'A/2>B vote for me?', 'A/2>C vote for me?'],
    ],
    'split-vote': [
      ['B votes for the first', 'B>A/2 voted A/2', 'A/2>C vote request'],
      ['reaches C first', 'A/1>C vote for me?', 'B>A/2 voted A/2'],
      ['Each replica got one vote', 'B>A/2 voted A/2', 'C>A/1 voted A/1'],
      ['asks again', 'A/1>B vote for me?', 'A/1>C vote for me?'],
    ],
    witness: [
      ['asks the other Sentinels', 'S1>S2 master down?', 'S1>S3 master down?'],
      ['vote for a leader', 'S1>S3 voted S3', 'S2>S3 voted S3'],
    ],
    grow: [
      ['hello messages', 'S2>A/1 hello', 'A/1>S1 named S2'],
      ['which is the quorum', 'S2>S1 A/1 is down'],
    ],
  };

const lessonNamed = (name: string): Lesson => LESSONS.find((one) => one.name === name) as Lesson;
const shownUs = ({ bench }: LessonBench): number => bench.get('run.attach', null).nowUs;

function drawnIn(played: LessonBench): readonly string[] {
  const nodes = played.player.state?.facts.summary.nodes ?? [];
  const nameOf = (node: number): string => nodes[node]?.name ?? '';
  const moment = { nowUs: shownUs(played), speed: 0 };
  const query = queryAround({ ...moment, routineOf: [...nodes.keys()] });
  const { messages = [] } = played.bench.get('messages.capture', query) ?? {};
  const still = { ...moment, pausedNodes: [], hasStreaks: false, selectedId: null };
  return showMessages(messages, still).map(
    ({ message }) =>
      `${nameOf(message.from)}>${nameOf(message.to)} ${labelOf(message, nameOf, translatorFor('en'))}`,
  );
}

/** Plays a lesson as a clicker does, and returns the time and the messages at which each step first rests. */
async function clickThrough(lesson: Lesson) {
  const played = new LessonBench();
  const { player } = played;
  const rests = new Map<number, { atUs: number; drawn: readonly string[] }>();
  await player.open(lesson, 0, 42);
  for (let { state, step } = player; state && step; { state, step } = player) {
    if (!rests.has(state.at))
      rests.set(state.at, { atUs: shownUs(played), drawn: drawnIn(played) });
    if (isAtEnd(state) || state.phase === 'missed') break;
    const action = exampleAction(step);
    if (needsPrediction(state)) await player.predict(0);
    else await (isAsked(state) && action ? player.act(action) : player.next());
  }
  return rests;
}

describe.each(Object.entries(TAUGHT))('the lesson %s', (name, steps) => {
  const lesson = lessonNamed(name);
  const placeOf = (words: string): number =>
    lesson.steps.findIndex(({ text }) => text.en.includes(words));
  let rests: Awaited<ReturnType<typeof clickThrough>>;
  beforeAll(async () => {
    rests = await clickThrough(lesson);
  });

  test.each(steps)('rests at the messages of “%s”', (words, ...drawn) => {
    const at = placeOf(words);

    expect(hasPart(shownAt(lesson, at), 'mesh')).toBe(true);
    expect(rests.get(at)?.drawn).toEqual(expect.arrayContaining(drawn));
  });

  test('shows the same moment after a link to a step, and after going back to it', async () => {
    const at = placeOf(steps[0]?.[0] ?? '');
    const played = new LessonBench();

    await played.player.open(lesson, at, 42);
    const linkedUs = shownUs(played);
    await played.player.next();
    await played.player.goTo(at);

    expect([linkedUs, shownUs(played)]).toEqual([rests.get(at)?.atUs, rests.get(at)?.atUs]);
  });
});

test('`stopsAt` changes neither the ID of a lesson nor the facts of its steps @costly', async () => {
  const lesson = lessonNamed('takeover');
  const plain = { ...lesson, steps: lesson.steps.map(({ stopsAt: _stop, ...step }) => step) };
  const factsOf = async (one: Lesson) => {
    const played = new LessonBench();
    await played.solve(one);
    return played.states.map(({ facts }) => [facts.summary.nowUs, facts.events]);
  };

  expect(contentIdOf(plain)).toBe(contentIdOf(lesson));
  expect(await factsOf(plain)).toEqual(await factsOf(lesson));
});

const fileWith = (step: object): string =>
  JSON.stringify({
    version: 2,
    name: 'own',
    title: 'Own',
    world: {},
    opensAtS: 8,
    steps: [
      { text: 'One.', ...step },
      { text: 'Two.', waitsS: 1 },
    ],
    goal: { metric: 'lostWrites', atMost: 0 },
  });

test('a step whose message is never sent pauses at its own event', async () => {
  const played = new LessonBench();

  await played.player.open(readLesson(fileWith({ stopsAt: 'fail' })) as Lesson, 0, 42);

  expect([played.player.state?.phase, shownUs(played)]).toEqual(['told', 8_000_000]);
});

test.each([
  [{ stopsAt: 'votes' }, /step 1, stopsAt.*vote/],
  [{ stopsAt: 'vote', actions: [{ text: 'Kill A', commands: ['kill A'] }] }, /cannot be used/],
])('a lesson file with %j is rejected', (step, error) => {
  expect(readLesson(fileWith(step))).toMatch(error);
});
