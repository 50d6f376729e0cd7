/** The simulation loop with fixed seeds. `npm run test:full` adds fresh ones. */
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { WriteClassifier } from '../../src/simulator/engine/ledger/WriteClassifier.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import { STANDALONE_SETUP } from '../../src/model/formats/setup/sentinelSetup.ts';
import { NO_WORKLOAD, type ProcessSetup } from '../../src/model/protocol/RunSetup.ts';
import { SERVER_NAMES } from '../../src/model/protocol/servers/serverNames.ts';
import type { WriteStatus } from '../../src/model/protocol/Writes.ts';
import { WATCHED } from '../support/sentinelSetup.ts';
import { startWords } from '../../tools/screen/startWords.ts';
import { SCOPES } from '../../tools/simulation/checkers/scopes.ts';
import { checkRun, describeFailure } from '../../tools/simulation/checkRun.ts';
import { drawRun } from '../../tools/simulation/draw/drawRun.ts';
import { drawSetup } from '../../tools/simulation/draw/drawSetup.ts';
import { PLANTED, drawLoad, plantLoad } from '../../tools/simulation/draw/plantLoad.ts';
import { Recorder } from '../../tools/simulation/draw/Recorder.ts';
import { pick, randomSourceOf } from '../../tools/simulation/RandomSource.ts';
import type { PlanEntry } from '../../tools/simulation/RunPlan.ts';
import type { RunShape } from '../../tools/simulation/RunShape.ts';
import { Tally } from '../../tools/simulation/Tally.ts';
import { DEFAULT_RUN } from '../support/defaultRun.ts';

/** After a change to the generator, choose cheap seeds that together reach everything again. */
const SEEDS = [
  8, 16, 30, 72, 231, 232, 248, 265, 278, 279, 290, 295, 296, 300, 317, 336, 350, 356, 366, 409,
  418, 422, 425, 1726,
];

beforeAll(startWords);

test('no checker fails, and the runs reach every mode, server, workload, checker and main situation', () => {
  const tally = new Tally();
  for (const seed of SEEDS) {
    const plan = drawRun(seed);
    const result = checkRun(plan);
    tally.add(plan.shape, result);
    expect.soft(result.failures.map(describeFailure), `npm run sim -- --seed ${seed}`).toEqual([]);
  }

  expect(tally.listUnreached()).toEqual(['feature dozens', 'feature hundreds']);
});

test.each(PLANTED)(
  'the headline names a planted cause, and stays steady: %s @costly',
  (planted) => {
    const random = randomSourceOf({ seed: 1 }, planted);
    const mode = /Tag|Slots/.test(planted) ? 'cluster' : 'sentinel';
    const shape: RunShape = {
      mode,
      server: pick(random, SERVER_NAMES),
      workload: 'load',
      features: new Set(),
      timeoutMs: 2_000,
    };
    const load = drawLoad(random, drawSetup(random, shape), [planted]);
    const run = new Recorder(random, shape, load.setup);
    plantLoad(run, load);

    const { failures, claims } = checkRun({
      checkers: ['load'],
      setup: run.setup,
      entries: run.entries,
    });

    expect(failures.map(describeFailure)).toEqual([]);
    expect([...claims.keys()]).toEqual(
      expect.arrayContaining([`load.named.${planted}`, 'load.rates']),
    );
  },
);

test.each<[WriteStatus, WriteStatus]>([
  ['lost', 'safe'],
  ['lost', 'atRisk'],
  ['atRisk', 'safe'],
  ['atRisk', 'lost'],
  ['safe', 'atRisk'],
])('the loop notices if writes that are %s are reported as %s @costly', (actual, reported) => {
  const statusOf = Reflect.get(WriteClassifier.prototype, 'statusOf');
  const spy = vi.spyOn(WriteClassifier.prototype, 'statusOf');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: WriteClassifier, serial) {
    const status = statusOf.call(this, serial);
    return status === actual ? reported : status;
  });
  const isNoticed = (seed: number) =>
    checkRun({
      ...drawRun(seed, [SCOPES.writes, { modes: ['replication'] }]),
      checkers: ['writes'],
    }).failures.some(({ why }) => why?.includes('the stored data implies'));

  expect(Array.from({ length: 24 }, (_, seed) => seed).some(isNoticed)).toBe(true);
});

test.each([
  ['a cluster', DEFAULT_RUN],
  ['plain replication', expandSetup(STANDALONE_SETUP)],
])('no invariant takes a Sentinel beside %s for a data node', (_, base) => {
  const sentinel = { ...(WATCHED.processes.at(-1) as ProcessSetup), host: base.hosts.length };
  const setup = {
    ...base,
    hosts: [...base.hosts, { ip: '10.0.9.1' }],
    processes: [...base.processes, sentinel],
  };
  const nodes = [base.processes.length - 1, base.processes.length];
  const entries: PlanEntry[] = [
    ...nodes.map((node) => ({ atUs: 3e6, input: { type: 'node.kill', node } as const })),
    { atUs: 4e6, input: { type: 'workload.set', workload: NO_WORKLOAD } },
    ...nodes.map((node) => ({
      atUs: 8e6,
      input: { type: 'node.restart', node, files: 'kept' } as const,
    })),
    { atUs: 60e6, pause: { stage: 'converged' } },
  ];

  const { failures, claims } = checkRun({
    checkers: ['invariants', 'convergence'],
    setup,
    entries,
  });

  expect(failures).toEqual([]);
  expect(claims.get('convergence')).toBe(1);
});
