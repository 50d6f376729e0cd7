import { expect, test } from 'vitest';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { analyzeSingleFailures } from '../../../../src/analysis/runs/resilience/singleFailures.ts';
import { finish } from '../../../../src/analysis/runs/Sandbox.ts';
import type { RunSetup } from '../../../../src/model/protocol/RunSetup.ts';
import { overSites } from '../../../../src/model/formats/setup/sites.ts';
import type { ResilienceReport } from '../../../../src/model/protocol/ResilienceReport.ts';
import type { TimedInput } from '../../../../src/model/protocol/WorldInput.ts';
import { FakeLargeCluster } from '../../../support/FakeLargeCluster.ts';
import { at, cluster, plain, watched } from '../diagnosis/incidents.ts';

function surveyed(
  setup: RunSetup,
  second = 0,
  inputs: readonly TimedInput[] = [],
): ResilienceReport {
  const reports: ResilienceReport[] = [];
  finish(
    analyzeSingleFailures(engineApi, { setup, inputs }, second * 1_000_000, (known) =>
      reports.push(known),
    ),
  );
  for (const { isComplete, risks, toTry } of reports)
    expect(isComplete).toBe(risks.length === toTry);
  return reports.at(-1) as ResilienceReport;
}

/** @param hosts the machine of each process */
function placed(setup: RunSetup, hosts: readonly number[]): RunSetup {
  return {
    ...setup,
    processes: setup.processes.map((one, node) => ({ ...one, host: hosts[node] ?? 0 })),
  };
}

test('a master is a single point of failure even if the workload only reads', () => {
  const setup = plain(1);
  const workload = { ...setup.workload, ratePerSecond: 10, readPercent: 100 };

  const [worst] = surveyed({ ...setup, workload }, 3).risks;

  expect(worst).toMatchObject({ place: { nodes: [0] }, unserved: 16_384 });
});

test('a new cluster first gets time to sync its replicas, and then survives every single failure', () => {
  const { risks, atUs, watchedUs, untried } = surveyed(cluster());
  expect(atUs).toBeGreaterThan(0);
  expect([watchedUs, untried]).toEqual([30_000_000, 0]);
  expect(risks.map(({ unserved }) => unserved)).toEqual([0, 0, 0, 0, 0, 0]);
  const felt = risks.filter(({ servedAfterUs }) => servedAfterUs > 0);
  expect(felt.flatMap(({ place }) => place.nodes).toSorted((a, b) => a - b)).toEqual([0, 1, 2]);
  expect(felt[0]?.events?.some(({ kind }) => kind === 'failover.won')).toBe(true);
});

test('losing a machine with two of three masters stops all writes @costly', () => {
  const [worst, second] = surveyed(placed(cluster(), [0, 0, 2, 3, 4, 5])).risks;
  expect(worst).toMatchObject({
    place: { kind: 'machine', name: '10.0.0.1', nodes: [0, 1], masters: [0, 1] },
    unserved: 16_384,
    servedAfterUs: -1,
    inputs: [{ type: 'host.powerCut', node: 0 }],
  });
  expect(second?.unserved).toBe(0);
});

test('losing a master with its only replica affects only its slots when full coverage is not required @costly', () => {
  const setup = cluster({ 'cluster-require-full-coverage': 'no' });
  const [worst] = surveyed(placed(setup, [0, 1, 2, 0, 4, 5])).risks;
  expect(worst).toMatchObject({ place: { nodes: [0, 3], masters: [0] }, unserved: 5_461 });
});

test('long timeouts are waited out, so a slow failover is not reported as no failover', () => {
  const { risks, watchedUs } = surveyed(watched(1, { downAfterMs: 40_000 }));
  expect(watchedUs).toBe(80_000_000);
  expect(risks[0]).toMatchObject({ place: { nodes: [0] }, unserved: 0 });
  expect(risks[0]?.servedAfterUs).toBeGreaterThan(40_000_000);
});

test('no failure is tested when writes already fail', () => {
  const gone = at(10, { type: 'node.kill', node: 0 }, { type: 'node.kill', node: 3 });
  expect(surveyed(cluster(), 15, gone)).toMatchObject({ isServed: false, risks: [] });
});

test('with two sites, the one with most masters is a single point of failure', () => {
  const { risks } = surveyed(overSites(cluster(), 2, 5_000));
  expect(risks.filter(({ place }) => place.kind === 'site')).toMatchObject([
    { place: { name: '1', masters: [0, 2] }, unserved: 16_384, inputs: { length: 3 } },
    { place: { name: '2', masters: [1] }, unserved: 0 },
  ]);
});

test('a large cluster is observed until replicas that split the vote have retried', () => {
  const made = new FakeLargeCluster({ masters: 31 }, 3).setup;
  const config = { ...made.config, 'cluster-node-timeout': '15000' };
  const run = { setup: { ...made, config, settled: true } as const, inputs: [] };
  const reports: ResilienceReport[] = [];

  const steps = analyzeSingleFailures(engineApi, run, 0, (known) => reports.push(known));
  while (reports.length === 0) steps.next();

  expect(reports[0]?.watchedUs).toBe(105_000_000);
});

test('a failure is not blamed for the writes that an ongoing split brain puts at risk @costly', () => {
  const cut = {
    type: 'link.cut',
    from: [0, 3],
    to: [1, 2, 4, 5],
    ways: 'both',
    clients: false,
  } as const;
  const setup = watched(2);
  const workload = { ...setup.workload, library: 'ioredis' } as const;

  const { risks } = surveyed({ ...setup, workload }, 20, at(10, cut));
  const ofLastSentinel = risks.find(({ place }) => place.nodes.join(',') === '5');

  expect(ofLastSentinel?.atRisk).toBeGreaterThan(1_000);
  expect(ofLastSentinel).toMatchObject({ newlyLost: 0, newlyAtRisk: 0 });
});
