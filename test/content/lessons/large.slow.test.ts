/** Plays each lesson with hundreds of nodes once, and checks its sentences against the run. */
import { expect, test } from 'vitest';
import { NodeFields } from '../../../src/page/charts/large/NodeFields.ts';
import { GOSSIP } from '../../../src/content/lessons/large/gossip.ts';
import { RACK } from '../../../src/content/lessons/large/rack.ts';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import { formatStep } from '../../../src/content/lessons/formatStep.ts';
import { CLAIM_METRICS } from '../../../src/analysis/runs/claims/claimMetrics.ts';
import type { Claim } from '../../../src/model/protocol/claims/Claim.ts';
import { isTrue } from '../../../src/analysis/runs/claims/evaluateClaim.ts';
import type { RunFacts } from '../../../src/model/protocol/claims/RunFacts.ts';
import { NodeField } from '../../../src/model/protocol/Frame.ts';
import { claimsOf, contradictions } from '../../support/lessonWalk/contradictions.ts';
import { LessonBench } from '../../support/LessonBench.ts';
import { walkOn, walkOtherChoices } from '../../support/lessonWalk/walkLesson.ts';
import type { ClaimMetricName } from '../../../src/model/protocol/claims/metricNames.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 400_000;

/** Plays the lesson with the checks that apply to every lesson. Steps count from 1. */
async function play(lesson: Lesson) {
  const bench = new LessonBench({ simulatesOnce: true });
  await bench.player.open(lesson, 0, 42);
  expect(isTrue(lesson.idle!, bench.factsAfterIdling())).toBe(true);
  const stops = [...(await walkOn(bench, 0)), ...(await walkOtherChoices(bench, lesson))];
  const stopAt = (step: number) => stops.find(({ place }) => place === `${lesson.name}/${step}`);
  const factsAt = (step: number) => stopAt(step)?.facts as RunFacts;

  expect(new Set(stops.map(({ place }) => place)).size).toBe(lesson.steps.length);
  expect(isTrue(lesson.goal!, factsAt(lesson.steps.length))).toBe(true);
  expect(stops.flatMap(contradictions)).toEqual([]);
  for (const stop of stops) {
    expect(claimsOf(stop, 'zh')).toEqual(claimsOf(stop, 'en'));
    expect(formatStep(stop.sentence, 'en', stop.facts, String)).not.toMatch(/–|NaN/);
  }
  return {
    factsAt,
    /**
     * The number of running nodes that consider the cluster down. The masters among them are drawn
     * pale.
     */
    refusingAt: (step: number): number => {
      const nodes = new NodeFields(stopAt(step)?.wall.frame.nodes ?? new Float64Array(), Infinity);
      return nodes.all.filter((node) => nodes.isUp(node) && !nodes.read(node, NodeField.clusterOk))
        .length;
    },
    figure: (name: ClaimMetricName, step: number): number =>
      CLAIM_METRICS[name].read(factsAt(step)) ?? NaN,
    correctOptions: (asked: number, reveal: number) =>
      lesson.steps[asked - 1]?.prediction?.options
        .filter((one) => isTrue(one.isTrue as Claim, factsAt(reveal)))
        .map(({ text }) => text.en),
  };
}

test(
  'a third of the timeout multiplies the heartbeats, and FAIL reaches all nodes at once',
  { timeout: TIMEOUT_MS },
  async () => {
    const { figure, correctOptions, refusingAt } = await play(GOSSIP);

    expect(correctOptions(1, 2)).toEqual(['over four times']);
    expect(figure('heartbeatsPerSecond', 2) / figure('heartbeatsPerSecond', 1)).toBeGreaterThan(4);
    // A heartbeat has a header of 2256 bytes and 100 gossip entries of 104 bytes each.
    expect(figure('heartbeatBytes', 1)).toBe(2_256 + 100 * 104);
    expect(figure('heartbeatBytesPerNodePerSecond', 1)).toBeCloseTo(
      (figure('heartbeatsPerSecond', 1) * 12_656) / 1_000,
      -1,
    );
    expect(figure('failureReportsNeeded', 7)).toBe(251);
    expect(correctOptions(5, 8)).toEqual(['within 0.1 s']);
    expect([refusingAt(8), refusingAt(10)]).toEqual([999, 0]);
  },
);

test(
  'some of forty elections collide, and all clients wait for their retry',
  { timeout: TIMEOUT_MS },
  async () => {
    const { factsAt, figure, correctOptions, refusingAt } = await play(RACK);
    const asked = factsAt(4).events.filter(({ kind }) => kind === 'failover.started');

    expect(asked).toHaveLength(40);
    expect((asked.at(-1)?.atUs ?? NaN) - (asked[10]?.atUs ?? NaN)).toBeLessThan(2_500_000);
    expect(new Set(asked.map(({ facts }) => facts['epoch'])).size).toBeLessThan(40);
    expect(figure('pendingFailovers', 4)).toBeGreaterThan(0);
    expect(figure('pendingFailovers', 4) + figure('completedFailovers', 4)).toBe(40);
    expect(figure('commandsPerSecond', 5)).toBe(0);
    expect(correctOptions(1, 7)).toEqual(['in over a minute']);
    expect([refusingAt(5), refusingAt(7)]).toEqual([160, 0]);
  },
);
