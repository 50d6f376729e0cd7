import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EXERCISES } from '../../../../src/content/lessons/courses.ts';
import type { LessonState } from '../../../../src/content/lessons/LessonState.ts';
import { lessonOfRange } from '../../../../src/content/lessons/rendering/lessonOfRange.ts';
import { playThrough } from '../../../../src/content/lessons/rendering/playThrough.ts';
import { isQuestionOpen } from '../../../../src/content/lessons/withheld.ts';
import type { Lesson } from '../../../../src/model/formats/lessons/Lesson.ts';
import { packBranch } from '../../../../src/model/formats/lessons/recordedBranches.ts';
import { LessonBench } from '../../../support/LessonBench.ts';
import { recordedLesson, RUN, text } from '../../../support/recordedLesson.ts';

async function play(lesson: Lesson) {
  const states: LessonState[] = [];
  const { host } = new LessonBench().player;
  const missed = await playThrough(host, lesson, 42, async (state) => void states.push(state));
  return { states, missed };
}

test('a scripted lesson shows every step once, with its question still open', async () => {
  const lesson = EXERCISES.find(({ name }) => name === 'takeover') as Lesson;
  const { states, missed } = await play(lesson);
  expect(missed).toBeNull();
  expect(states.map(({ at }) => at)).toEqual([...lesson.steps.keys()]);
  expect(states.map(isQuestionOpen)).toEqual(lesson.steps.map((step) => 'prediction' in step));
});

test('a scripted run is searched once for the moments of all its steps', async () => {
  const { branches: _, ...recorded } = recordedLesson();
  const { host } = new LessonBench().player;
  const asked: string[] = [];
  const ask: typeof host.ask = (name, payload) => {
    asked.push(name);
    return host.ask(name, payload);
  };
  const kinds: unknown[] = [];
  const lesson = { ...recorded, script: ['4.25 kill A'] };
  await playThrough(
    { ...host, ask },
    lesson,
    42,
    async ({ moment }) => void kinds.push(moment?.kind),
  );
  expect(kinds).toEqual(['fault', 'promotion']);
  expect(asked.filter((name) => name === 'run.moments')).toHaveLength(1);
});

test('a lesson that opens at a fault after an idle period reaches the fault before it searches', async () => {
  const inputs = RUN.inputs.map(({ input }) => ({ atUs: 36_000_000, input }));
  const branches = [packBranch({ ...RUN, inputs, atUs: 37_000_000 })];
  const { host } = new LessonBench().player;
  const asked: string[] = [];
  const ask: typeof host.ask = (name, payload) => {
    asked.push(name);
    return host.ask(name, payload);
  };
  const lesson = recordedLesson();
  const times: number[] = [];
  await playThrough(
    { ...host, ask },
    { ...lesson, branches, steps: lesson.steps.slice(0, 1) },
    42,
    async ({ facts }) => void times.push(facts.summary.nowUs),
  );
  expect(times).toEqual([36_000_000]);
  expect(asked.filter((name) => /^run\.(?:open|moments)$/.test(name))).toEqual([
    'run.open',
    'run.moments',
  ]);
});

test('a step that the run never reaches is reported', async () => {
  const waits = { event: 'failover.won' } as const;
  const steps = [{ text: text('Calm') }, { text: text('Never'), waits }];
  const { branches: _, ...scripted } = recordedLesson();
  const { states, missed } = await play({ ...scripted, steps });
  expect([states.length, missed]).toEqual([1, 1]);
});

test('the lesson of a range begins and ends with the range, and stops at its promotion @costly', async () => {
  const moments = new LessonBench().bench.get('run.moments', RUN);
  const promotionUs = moments.find(({ kind }) => kind === 'promotion')?.atUs ?? NaN;
  const timeUs = fc.integer({ min: 0, max: RUN.atUs });
  const drawn = await fc.sample(fc.tuple(timeUs, timeUs), { seed: 1, numRuns: 4 });
  for (const [a, b] of [[0, RUN.atUs], [4_000_000, promotionUs], ...drawn] as const) {
    const range = { fromUs: Math.min(a, b), toUs: Math.max(a, b) };
    const { states, missed } = await play(lessonOfRange(RUN, moments, range, 'overview').lesson);
    const times = states.map(({ facts }) => facts.summary.nowUs);
    expect(missed).toBeNull();
    expect(times).toEqual(times.toSorted((x, y) => x - y));
    expect(times[0]).toBe(range.fromUs);
    expect(range.toUs - (times.at(-1) ?? NaN)).toSatisfy((us) => us >= 0 && us <= 100_000);
    expect(times.includes(promotionUs)).toBe(
      range.fromUs < promotionUs && promotionUs <= range.toUs,
    );
  }
});
