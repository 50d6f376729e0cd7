import { expect, test } from 'vitest';
import {
  createTraceSink,
  createWorld,
  giveInput,
  runEvents,
  type World,
} from '../../../../src/simulator/engine/index.ts';
import { countWrites } from '../../../../src/simulator/engine/ledger/countWrites.ts';
import { DEFAULT_DEPLOYMENTS } from '../../../../src/model/formats/settings/defaultDeployments.ts';
import { readSettings } from '../../../../src/model/formats/settings/readSettings.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import type { Mode } from '../../../../src/model/protocol/deployment.ts';
import { OperatedRun } from '../../../support/OperatedRun.ts';
import { drawFaultedCluster } from '../../../support/randomRuns.ts';

/** The counts are cached for each log, so a copy of the log is counted from its first entry. */
function countAfresh(world: World) {
  return countWrites({ ...world, ledger: { ...world.ledger, log: world.ledger.log.copy() } });
}

test('incremental counts equal a count of the whole log, during random faults @costly', () => {
  const seen = { atRisk: 0, lost: 0 };
  for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
    const { setup, inputs } = drawFaultedCluster(seed);
    const world = createWorld(setup, createTraceSink(false));
    for (const { atUs, input } of inputs) {
      while (world.nowUs < atUs) {
        runEvents(world, Math.min(atUs, world.nowUs + 270_000), Infinity);
        const { chunks, total } = countWrites(world);
        expect(chunks).toEqual(countAfresh(world).chunks);
        seen.atRisk += total.atRisk;
        seen.lost += total.lost;
      }
      giveInput(world, input);
    }
  }
  expect(seen.atRisk).toBeGreaterThan(0);
  expect(seen.lost).toBeGreaterThan(0);
});

test.each(['redis-7.0', 'valkey-9.1'] as const)(
  'incremental counts equal a count of the whole log, while %s migrates slots',
  (server) => {
    const run = new OperatedRun({ server, workload: { ratePerSecond: 1_000 } });
    const compareFor = (steps: number, stepMs: number): void => {
      for (let step = 0; step < steps; step++)
        expect(countWrites(run.wait(stepMs).world).chunks).toEqual(countAfresh(run.world).chunks);
    };
    run
      .type(0, 'MSET {b}1 x {b}2 x')
      .start(`move slots 0-299 to B${server === 'redis-7.0' ? '' : ' atomically'}`);
    compareFor(100, 13);
    expect(run.world.ledger.log.lastMove).toBeGreaterThan(0);

    // Slot 3300 has the keys with the tag {b}, which C takes over without migrating them.
    const target = run.summary.nodes[2]?.id;
    run.type(2, `CLUSTER SETSLOT 3300 NODE ${target}`).type(2, 'CLUSTER BUMPEPOCH');
    compareFor(40, 50);
    run.kill(1);
    compareFor(20, 300);
    expect(countWrites(run.world).total.lost).toBeGreaterThan(0);
  },
);

/** Cuts the power of each machine in turn, and calls `look` five times a simulated second. */
function cutPowerInTurn(mode: Mode, settings: string, look: (world: World) => void): void {
  const base = expandSetup(DEFAULT_DEPLOYMENTS[mode]);
  const { setup } = readSettings(base, 'rate 400; reads 0', settings);
  const world = createWorld(setup, createTraceSink(false));
  runEvents(world, 8_000_000, Infinity);
  for (const node of [0, 1, 2])
    for (const type of ['host.powerCut', 'host.powerOn'] as const) {
      giveInput(world, { type, node });
      for (let step = 0; step < 40; step++) {
        runEvents(world, world.nowUs + 200_000, Infinity);
        look(world);
      }
    }
}

test.each([
  ['cluster', 'replicas 0; save 5 1'],
  ['cluster', 'replicas 1'],
  ['sentinel', 'replicas 2'],
] as const)('incremental counts are exact during power cuts: %s, %s @costly', (mode, settings) => {
  cutPowerInTurn(mode, settings, (world) =>
    expect(countWrites(world).chunks).toEqual(countAfresh(world).chunks),
  );
});

test('a failover does not count old writes again if they stay safe', () => {
  const seen = new Set<unknown>();

  cutPowerInTurn('cluster', 'replicas 1', (world) => seen.add(countWrites(world).chunks[0]));

  expect(seen.size).toBe(1);
});
