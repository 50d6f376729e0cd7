import { expect, test } from 'vitest';
import { planExperiment } from '../../../../src/analysis/runs/experiments/Experiment.ts';
import { measureRuns } from '../../../../src/analysis/runs/experiments/measureRuns.ts';
import { planRuns } from '../../../../src/analysis/runs/experiments/planRuns.ts';
import { timelineOfRun } from '../../../../src/analysis/runs/experiments/runTimeline.ts';
import { finish, Sandbox } from '../../../../src/analysis/runs/Sandbox.ts';
import { longestOutage } from '../../../../src/model/protocol/failover/outages.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { answered, caseOf, questionOf, valueOf } from '../../../support/manyRuns.ts';

const LIGHT = 'clients 1; rate 2; reads 0';
const RANDOM = {
  settings: `${LIGHT}; replicas 0; duration 20 min`,
  cases: [caseOf('fail machines every 5 min for 30 s')],
};

const missing = (): never => expect.unreachable();

async function runOf(settings: string, ...faults: string[]) {
  const { many } = await answered({ settings, cases: [caseOf(...faults)] });
  expect(many.omissions[0]?.[0]?.list()).toEqual([]);
  return many.played(0, 0)[0]?.metrics ?? missing();
}

test('a run without a fault is measured for its duration', async () => {
  const run = await runOf('duration 30 s; traffic even; clients 4; rate 200');
  const [fromUs = 0, toUs = 0] = run.window?.period ?? [];

  expect(toUs - fromUs).toBe(30e6);
  expect(run.traffic?.servedPerSecond).toBeCloseTo(200, -1.3);
  expect(run).toMatchObject({
    isStable: true,
    probed: { availabilityPercent: 100 },
    window: { outages: [], repairs: [], longestOutageAtUs: null },
  });
});

test.each([
  ['kill A', 'node.restart'],
  ['pause A', 'node.resume'],
  ['power off A', 'host.powerOn'],
  ['cut A from all', 'link.heal'],
])('"%s" is repaired after the duration, before recovery is judged', async (fault, repair) => {
  const run = await runOf(`${LIGHT}; replicas 0; duration 60 s`, `30 ${fault}`);

  expect(run.window?.repairs.map(({ input }) => input.type)).toEqual([repair]);
  expect(run.isFailing).toBe(false);
  // A partitioned master serves its clients until the node timeout of 2 s has passed.
  expect(run.probed?.['availabilityPercent']).toBeGreaterThanOrEqual(50);
  expect(run.probed?.['availabilityPercent']).toBeLessThan(57);
});

test('writes that the repair discards count as lost', async () => {
  const run = await runOf('clients 8; rate 100; reads 0; duration 20 s', '0 cut A from all');

  expect(run.lost).toBeGreaterThan(0);
  expect(run.atRisk).toBe(0);
});

test('a dot opens the same run at its longest outage, and its timeline has its failures @costly', async () => {
  const { many } = await answered(RANDOM);
  const { metrics } = many.played(0, 0)[0] ?? missing();
  const { setup, inputs, faultUs } = many.runOf(0, 0, 1) ?? missing();
  const replay = Sandbox.ofSetup(engineApi, setup);
  replay.schedule(inputs);
  finish(replay.runTo(metrics.endUs));
  const { availability, ledger } = replay.summarize();
  const { faults, outages } = timelineOfRun(many, { choice: 0, inCase: 0, seed: 1 }) ?? missing();

  expect(replay.refusals()).toEqual([]);
  expect(longestOutage(availability.outages)?.fromUs).toBe(faultUs);
  expect(ledger.lost).toBe(metrics.lost);
  expect(faults.length).toBeGreaterThan(3);
  // Without replicas, an outage covers every failure.
  for (const [fromUs, toUs] of faults)
    expect(outages.some((outage) => outage[0] <= fromUs && outage[1] >= toUs)).toBe(true);
});

test('a long plan reports its progress through all its runs @costly', () => {
  const question = questionOf({
    settings: 'duration 1 min; rate 1000',
    cases: [caseOf(), caseOf()],
  });
  const [choice = expect.unreachable()] = valueOf(planExperiment(question)).many.choices;
  const shares: number[] = [];

  valueOf(measureRuns(engineApi, planRuns(choice, choice.cases, 1), (share) => shares.push(share)));

  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect(shares[0]).toBeLessThan(0.5);
  expect(shares.at(-1)).toBeGreaterThan(0.5);
  expect(shares.at(-1)).toBeLessThanOrEqual(1);
});
