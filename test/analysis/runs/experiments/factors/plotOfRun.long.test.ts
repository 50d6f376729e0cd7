import { expect, test } from 'vitest';
import { planExperiment } from '../../../../../src/analysis/runs/experiments/Experiment.ts';
import { choosePlot } from '../../../../../src/analysis/runs/experiments/factors/choosePlot.ts';
import { withFittingWorkload } from '../../../../../src/analysis/runs/experiments/factors/fitWorkload.ts';
import {
  listOfferedFactors,
  withChoicesAsFactor,
  withFirstCase,
  withOfferedFactor,
} from '../../../../../src/analysis/runs/experiments/factors/offeredFactors.ts';
import { plotOfRun } from '../../../../../src/analysis/runs/experiments/factors/plotOfRun.ts';
import { reuseRuns } from '../../../../../src/analysis/runs/experiments/factors/reuseRuns.ts';
import { readChoices } from '../../../../../src/analysis/runs/experiments/planRuns.ts';
import { factorsOf, withFactors } from '../../../../../src/model/formats/questions/factors.ts';
import type { Question } from '../../../../../src/model/formats/questions/Question.ts';
import { engineApi } from '../../../../../src/simulator/engine/engineApi.ts';
import { HostBench } from '../../../../support/hostBench.ts';
import { answered, caseOf, questionOf, valueOf } from '../../../../support/manyRuns.ts';
import { runOf } from '../../../../support/pairs/pairBench.ts';

const LIGHT = 'clients 1; rate 2; reads 0';
const TIMEOUT = 'cluster-node-timeout';

test.each([
  ['', [], null],
  ['', ['6 A/1> CLUSTER FAILOVER'], null],
  ['', ['6 kill B'], ['longestOutageS', TIMEOUT]],
  ['mode sentinel', ['12 kill A'], ['longestOutageS', 'down-after-milliseconds']],
  ['reads 100', ['6 pause A'], ['longestOutageS', TIMEOUT]],
  ['reads 100', ['6 pause A', '12 resume A'], ['unnecessaryFailovers', TIMEOUT]],
  [
    '',
    ['6 delay replication by 500 ms', '8 kill A', '14 restart A'],
    ['lostWrites', 'replication-delay'],
  ],
  ['', ['6 cut A from all', '14 heal'], ['lostWrites', TIMEOUT]],
  ['mode replication', ['8 restart A'], ['lostWrites', 'appendonly']],
])('with "%s", the faults %j suggest %j', (settings, faults, expected) => {
  const run = runOf(faults, `rate 40; ${settings}`);
  const bench = new HostBench(engineApi);
  bench.get('run.open', { ...run, atUs: 25_000_000 });
  bench.wait(1_000);

  const summary = bench.events('summary').at(-1);
  const plot = summary && choosePlot(summary, run.inputs);

  expect(plot && [plot.metric, plot.setting]).toEqual(expected);
  expect(plot ? factorsOf(plotOfRun(run, plot))[0]?.setting : undefined).toBe(expected?.[1]);
});

test('a run’s sliders become settings, so that they cannot override a factor @costly', async () => {
  const run = runOf([
    '3 A> -c SET user:1 x',
    `4 set ${TIMEOUT} 3000 on all nodes`,
    '5 delay replication by 200 ms',
    '60 kill B',
    '70 delay replication by 0 ms',
  ]);

  const question = plotOfRun(run, { metric: 'lostWrites', setting: 'replication-delay' });

  expect(question.cases).toEqual([{ name: '', faults: ['0 kill B'], metrics: ['lostWrites'] }]);
  expect(question.settings).toBe('replication-delay 200');
  expect(question.setup.config[TIMEOUT]).toBe('3000');
  expect(factorsOf(question)[0]?.values).toEqual(['0', '100', '200', '500', '1000']);
  const { many } = await answered({ ...question, seeds: 1 });
  const lostWith = (choice: number): number => many.values(choice, 0, 'lostWrites')[0] ?? NaN;
  expect(lostWith(4)).toBeGreaterThan(lostWith(0) + 10);
});

test.each([
  '',
  'mode sentinel; appendonly yes',
  'mode replication; WAIT 1 200',
  'sites 2; traffic hot; supervisor kubernetes; library ioredis',
  'mode sentinel; application sale-decr',
])('every offered factor makes a valid question, with "%s"', (settings) => {
  const question = plotOfRun(runOf(['6 pause A', '9 resume A'], settings));
  for (const factor of listOfferedFactors(question)) {
    const read = readChoices(withFittingWorkload(withOfferedFactor(question, 1, factor.setting)));
    expect.soft(read.ok || `${factor.setting}: ${read.error.text}`).toBe(true);
  }
});

test('a value with which the faults cannot happen is not offered', () => {
  const question = withOfferedFactor(plotOfRun(runOf(['6 kill E'], 'masters 5')), 0, 'masters');
  expect(factorsOf(question)[0]?.values).toEqual(['5', '12']);
});

test('faults without a repair replace the factor fault-length', () => {
  const paused = plotOfRun(runOf(['6 pause A', '9 resume A']));
  const edited = withFirstCase(withOfferedFactor(paused, 0, 'fault-length'), caseOf('0 kill A'));
  expect(factorsOf(edited).map(({ setting }) => setting)).toEqual([TIMEOUT]);
});

test('other faults keep the measure', () => {
  const question = { ...plotOfRun(runOf([])), cases: [caseOf('0 kill A')] };
  const restart = { ...caseOf('0 restart A'), metrics: ['lostWrites' as const] };

  expect(withFirstCase(question, restart).cases).toEqual([caseOf('0 restart A')]);
});

test('the workload is light only for outages and failovers, and only if no factor changes it', () => {
  const light = plotOfRun(runOf([]));
  const settingsWith = (change: Partial<Question>): string =>
    withFittingWorkload({ ...light, ...change }).settings;
  const cases = [{ ...caseOf('0 kill A'), metrics: ['lostWrites' as const] }];

  expect(light.settings).toBe(LIGHT);
  expect(settingsWith({ settings: `sites 2; ${LIGHT}; hz 5`, cases })).toBe('sites 2; hz 5');
  expect(settingsWith(withOfferedFactor(light, 1, 'masters'))).toBe(LIGHT);
  expect(settingsWith(withOfferedFactor(light, 1, 'rate'))).toBe('');
  expect(settingsWith({ worst: 1 })).toBe('');
  expect(settingsWith({ settings: 'rate 60' })).toBe('rate 60');
  const requirement = { metric: 'lostWrites', atMost: 0, percent: 100, case: null } as const;
  expect(settingsWith({ requirements: [requirement] })).toBe('');
});

test.each([
  [['replicas 1', 'replicas 2'], [{ setting: 'replicas', values: ['1', '2'] }]],
  [['', 'replicas 2'], []],
  [['replicas 1', 'masters 4'], []],
  [['S3 in site 1', 'S3 in site 2'], []],
])('the choices %j become the factors %j', (choices, factors) => {
  const question = withChoicesAsFactor(questionOf({ choices }));
  expect([question.choices, factorsOf(question)]).toEqual([choices, factors]);
});

test('an edited question reuses only the runs that it would repeat', async () => {
  const withValues = (...values: string[]): Question =>
    withFactors(questionOf({ settings: LIGHT, seeds: 2 }), [{ setting: TIMEOUT, values }]);
  const previous = (await answered(withValues('1000', '2000'))).many;
  const reused = (question: Question) => {
    const { many } = valueOf(planExperiment(question));
    reuseRuns(previous, many);
    return many;
  };
  const edited = { ...withValues('2000', '3000'), firstSeed: 2 };

  expect(reused(edited).batches()).toEqual((await answered(edited)).many.batches().slice(0, 1));
  expect(reused({ ...edited, cases: [caseOf('0 kill B')] }).done).toBe(0);
  expect(reused({ ...edited, settings: 'rate 50' }).done).toBe(0);
});
