import { expect, test } from 'vitest';
import type { Engine } from '../../src/engine/Engine.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import { asTraffic } from '../../src/formats/setup/trafficWorkload.ts';
import { DEFAULT_RUN } from '../support/defaultRun.ts';
import { HostBench } from '../support/hostBench.ts';

const SUMMARY_COST_MS = 90;

test('expensive summaries of a run with traffic leave most of the time to the simulation', () => {
  const summarize: Engine['observers']['summarize'] = (...given) => {
    bench.nowMs += SUMMARY_COST_MS;
    return engineApi.observers.summarize(...given);
  };
  const bench = new HostBench({ ...engineApi, observers: { ...engineApi.observers, summarize } });
  const setup = { ...DEFAULT_RUN, workload: asTraffic(DEFAULT_RUN.workload) };
  bench.get('run.open', { setup, inputs: [], atUs: 5_000_000 });
  bench.get('transport.play', null);

  bench.wait(5_000);

  expect(bench.events('summary').length).toBeGreaterThan(4);
  expect(bench.events('summary').length * SUMMARY_COST_MS).toBeLessThan(5_000 / 4);
});
