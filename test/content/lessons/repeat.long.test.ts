/** Tests replaying a lesson with another seed or at real speed. */
import { expect, test } from 'vitest';
import { SECOND_US as S } from '../../../src/model/base/timeUnits.ts';
import { HOW_MANY } from '../../../src/content/lessons/failover/howMany.ts';
import { NODE_TIMEOUT } from '../../../src/content/lessons/failover/nodeTimeout.ts';
import { TAKEOVER } from '../../../src/content/lessons/failover/takeover.ts';
import {
  canRepeat,
  failedOverSince,
  correctOptionOf,
} from '../../../src/content/lessons/LessonState.ts';
import { CLAIM_METRICS } from '../../../src/analysis/runs/claims/claimMetrics.ts';
import { LessonBench } from '../../support/LessonBench.ts';
import { failoversOf } from '../../../src/model/protocol/failover/episodeSources.ts';

const ELECTED = 5;
const WRITTEN = 6;

async function openAt(at: number): Promise<LessonBench> {
  const bench = new LessonBench();
  await bench.player.open(TAKEOVER, at, 42);
  return bench;
}

function stateOf({ player }: LessonBench) {
  if (player.state === null) throw new Error('no lesson is open');
  return player.state;
}

test('a prediction can be rerun with another seed, and the user can return to the first run @costly', async () => {
  const bench = await openAt(ELECTED);
  const own = stateOf(bench);
  const ownUs = own.facts.summary.nowUs;
  await bench.player.repeat();
  const other = stateOf(bench);

  expect(other).toMatchObject({ at: ELECTED, phase: 'told', first: own.facts });
  expect(other.facts.setup).toEqual({ ...own.facts.setup, seed: 43 });
  expect(correctOptionOf(other, other.facts)).toBe(correctOptionOf(own, own.facts));
  expect(CLAIM_METRICS.electionTimeS.read(other.facts)).not.toBe(
    CLAIM_METRICS.electionTimeS.read(own.facts),
  );
  expect(bench.bench.host.session?.run.nowUs).toBe(other.facts.summary.nowUs);
  // The replay runs from the prediction to its outcome, faster than the first time.
  const shown = bench.played.at(-1) ?? [];
  expect(shown.reduce((sum, { seconds }) => sum + seconds, 0)).toBeCloseTo(8);

  await bench.player.next();
  const back = stateOf(bench);
  expect(back).toMatchObject({ at: ELECTED, first: null, others: [other.facts] });
  expect(back.facts.summary).toEqual(own.facts.summary);
  await bench.player.goTo(ELECTED);
  expect(bench.bench.host.session?.run.nowUs).toBeGreaterThanOrEqual(ownUs);
  while (stateOf(bench).at === ELECTED) await bench.player.next();
  expect(stateOf(bench)).toMatchObject({ at: WRITTEN, others: [] });
});

test('a rerun gets the chosen actions and differs each time', async () => {
  const { player } = new LessonBench();
  await player.open(NODE_TIMEOUT, 0, 42);
  await player.predict(0);
  await player.act(NODE_TIMEOUT.steps[0]?.actions?.[0] as never);
  for (const seed of [43, 44]) {
    await player.repeat();
    expect(player.state?.facts.setup).toMatchObject({
      seed,
      config: { 'cluster-node-timeout': '500' },
    });
  }
});

test('no rerun is reported after the user deviated from the script', async () => {
  const bench = new LessonBench();
  const { player } = bench;
  await player.open(TAKEOVER, 0, 42);
  await player.predict(0);
  bench.bench.get('input.give', { type: 'node.pause', node: 0 });
  await player.goOn();
  while (stateOf(bench).at < ELECTED) await player.next();
  expect(canRepeat(stateOf(bench))).toBe(false);
  const { facts } = stateOf(bench);
  await player.repeat();
  expect(stateOf(bench).facts).toBe(facts);
});

test('a failover that is over is shown again second by second', async () => {
  const bench = await openAt(WRITTEN);
  const { facts } = stateOf(bench);
  const [failover] = failoversOf(facts.summary);
  expect(failedOverSince(stateOf(bench))).toBe(8 * S);
  await bench.player.replay();

  expect(bench.played.at(-1)).toEqual([
    { name: 'real', untilUs: facts.summary.nowUs, seconds: facts.summary.nowUs / S - 8 },
  ]);
  expect(failover?.writeOkAtUs).toBeLessThanOrEqual(facts.summary.nowUs);
  expect(stateOf(bench)).toMatchObject({ at: WRITTEN, phase: 'told' });
});

test('before and long after a failover there is none to see again', async () => {
  expect(failedOverSince(stateOf(await openAt(1)))).toBeNull();
  const written = stateOf(await openAt(WRITTEN));
  const { facts } = written;
  const summary = { ...facts.summary, nowUs: facts.summary.nowUs + S };
  expect(failedOverSince({ ...written, facts: { ...facts, summary } })).toBeNull();
});

test('changes in one lesson do not affect the next', async () => {
  const { player } = new LessonBench();
  await player.open(NODE_TIMEOUT, 0, 42);
  await player.predict(0);
  await player.act(NODE_TIMEOUT.steps[0]?.actions?.[0] as never);
  await player.open(HOW_MANY, 0, 42);

  expect(player.state?.facts.setup.config['cluster-node-timeout']).toBe('2000');
});
