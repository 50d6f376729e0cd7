/** Checks the claims of the lessons that compare servers, beyond the conditions in their steps. */
import { expect, test, vi } from 'vitest';
import { CLAIM_METRICS } from '../../../src/analysis/runs/claims/claimMetrics.ts';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import type { RunFacts } from '../../../src/model/protocol/claims/RunFacts.ts';
import { ATOMIC_MIGRATION } from '../../../src/content/lessons/servers/atomicMigration.ts';
import { SAME_FAILURE } from '../../../src/content/lessons/servers/sameFailure.ts';
import { LessonBench } from '../../support/LessonBench.ts';

vi.setConfig({ testTimeout: 120_000 });

/** Solves a lesson. `at` returns the facts of a 1-based step, and `later` looks 15 s past the end. */
async function solved(lesson: Lesson) {
  const played = new LessonBench();
  await played.solve(lesson);
  return {
    at: (step: number) => played.states[step - 1]?.facts as RunFacts,
    later: played.bench.get('run.ahead', { waits: [], withinUs: 15_000_000 }),
  };
}

const kindsIn = ({ events }: Pick<RunFacts, 'events'>) => events.map(({ kind }) => kind);

test('Valkey elects sooner than Redis, and keeps the data of a master that returns empty @costly', async () => {
  const { at, later } = await solved(SAME_FAILURE);
  const {
    lastFailoverOutageS: outage,
    electionDelayS: delay,
    detectionTimeS: silence,
    nodeTimeoutS: timeout,
  } = CLAIM_METRICS;
  const [redis, valkey] = [at(2), at(4)];

  expect([2, 4, 6, 8].map((step) => at(step).setup.server)).toEqual([
    'redis-8.8',
    'valkey-9.1',
    'redis-8.8',
    'valkey-9.1',
  ]);
  for (const facts of [redis, valkey])
    expect(silence.read(facts)).toBeGreaterThanOrEqual(timeout.read(facts) as number);
  expect(delay.read(redis)).toBeGreaterThanOrEqual(0.5);
  expect(delay.read(valkey)).toBe(0);
  expect(outage.read(valkey)).toBeLessThan(outage.read(redis) as number);
  expect(kindsIn(at(6))).not.toContain('failover.started');
  expect(kindsIn(at(8))).toContain('node.fail');
  expect(outage.read(at(8))).toBeLessThan(timeout.read(at(8)) as number);
  expect(later.summary.ledger).toMatchObject({ lost: 0, atRisk: 0 });
});

test('a crash leaves a slot open in a classic migration, but not in an atomic one', async () => {
  const { at, later } = await solved(ATOMIC_MIGRATION);
  const slotsOfD = ({ summary }: Pick<RunFacts, 'summary'>) =>
    summary.slots?.ranges.filter(({ owner }) => summary.nodes[owner]?.name === 'D');

  expect(at(3).summary.openSlots).toHaveLength(1);
  expect([5, 6, 7].map((step) => slotsOfD(at(step)))).toEqual([[], [], []]);
  expect([5, 6, 7].flatMap((step) => at(step).summary.openSlots)).toEqual([]);
  expect(kindsIn(at(7))).toContain('failover.won');
  expect(slotsOfD(later)).toMatchObject([{ first: 5_461, last: 6_826 }]);
  expect(later.summary.clients.ask).toBe(0);
});
