/**
 * Tests the twenty extra runs with other seeds that a lesson shows as dots, for one step and for
 * each position of its slider.
 */
import { expect, test } from 'vitest';
import { TAKEOVER } from '../../../src/content/lessons/failover/takeover.ts';
import type { LessonHost } from '../../../src/content/lessons/LessonHost.ts';
import type { SuspendedLesson } from '../../../src/content/lessons/LessonRun.ts';
import { playOtherSeeds, type OtherRun } from '../../../src/content/lessons/otherSeeds.ts';
import { spreadIn } from '../../../src/content/lessons/formatStep.ts';
import { ManyRuns } from '../../../src/analysis/runs/experiments/ManyRuns.ts';
import {
  costsOf,
  timeoutQuestion,
} from '../../../src/analysis/runs/experiments/timeoutQuestion.ts';
import { LessonBench } from '../../support/LessonBench.ts';
import { HERE, DEFAULT_CLUSTER, valueOf } from '../../support/manyRuns.ts';

const ELECTED = 5;
const CLOSED = { code: 'stopped', text: '' };

test('clicking a dot opens exactly that run, and a closed host produces no more dots @costly', async () => {
  const { player } = new LessonBench();
  await player.open(TAKEOVER, ELECTED, 42);
  const runs: OtherRun[] = [];
  const hosts = [new LessonBench(), new LessonBench()].map(
    ({ bench }): LessonHost['ask'] =>
      async (name, payload) =>
        runs.length < 4 ? bench.ask(name, payload) : { ok: false, error: CLOSED },
  );
  const way = { state: player.state, places: player.places } as SuspendedLesson;

  expect(await playOtherSeeds(way, hosts, (run) => runs.push(run))).toBe(CLOSED);
  expect(runs.map(({ seed }) => seed).toSorted((a, b) => a - b)).toEqual([43, 44, 45, 46]);
  await player.repeat(45);
  expect(runs.find(({ seed }) => seed === 45)?.facts?.summary).toEqual(player.state?.facts.summary);

  const all = runs.flatMap(({ facts }) => facts ?? []);
  expect(spreadIn('{votes} agreed', all, String)?.metric).toBe('elapsedS');
  expect(spreadIn('{votes} agreed within {vote}', all, String)?.metric).toBe('electionTimeS');
  expect(spreadIn('{reply}', all, String)).toBeNull();
});

test('a short wait ends an outage sooner, and replaces a master that only froze', async () => {
  const costsAt = async (timeoutMs: number) => {
    const many = valueOf(
      ManyRuns.of({ ...timeoutQuestion(DEFAULT_CLUSTER, [timeoutMs]), seeds: 3 }),
    );
    await many.play(HERE, () => {});
    return costsOf(many);
  };
  const [short, long] = [await costsAt(100), await costsAt(2_000)];

  expect(short.outage.most).toBeLessThan(long.outage.least);
  expect([short.replaced.some, long.replaced.some]).toEqual([3, 0]);
});
