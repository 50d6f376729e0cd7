/** The analyses of a deployment that was built and configured during its run. */
import { expect, test } from 'vitest';
import { differencesOf } from '../../../src/analysis/runs/compare/differences.ts';
import { suggestedSettings } from '../../../src/analysis/runs/compare/suggestedSettings.ts';
import { withSettings } from '../../../src/analysis/runs/compare/withSettings.ts';
import { sceneOf } from '../../../src/analysis/runs/diagnosis/DiagnosisScene.ts';
import { defaultCase } from '../../../src/analysis/runs/experiments/defaultCases.ts';
import { analyzeSingleFailures } from '../../../src/analysis/runs/resilience/singleFailures.ts';
import { finish } from '../../../src/analysis/runs/Sandbox.ts';
import { playRun } from '../../../src/analysis/runs/WhatIfRun.ts';
import {
  pairOldAndNewSettings,
  withSettingsInSetup,
} from '../../../src/analysis/runs/withSettingsInSetup.ts';
import { must } from '../../../src/model/base/assert.ts';
import { engineApi } from '../../../src/simulator/engine/engineApi.ts';
import { builtSetup } from '../../../src/simulator/engine/index.ts';
import { modeOf } from '../../../src/model/formats/settings/withTopology.ts';
import {
  addReplicaInputs,
  addSentinelInputs,
  startInput,
} from '../../../src/model/formats/setup/operationInputs.ts';
import {
  ONE_SERVER_SETUP,
  SENTINEL_SETUP,
} from '../../../src/model/formats/setup/sentinelSetup.ts';
import { checkSetup } from '../../../src/model/formats/validation/checkSetup.ts';
import type { ResilienceReport } from '../../../src/model/protocol/ResilienceReport.ts';
import type { TimedInput, WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import { ObservedRun } from '../../support/observedRun.ts';
import { helpful, last } from './diagnosis/diagnosed.ts';
import { incident } from './diagnosis/incidents.ts';
import { newServer } from '../../../src/model/formats/setup/newProcess.ts';
import { withFaults, withoutFaults } from '../../../src/analysis/runs/compare/pairFaults.ts';
import { detectionMsOf } from '../../../src/analysis/runs/experiments/planRuns.ts';
import { readPairLink, writePairLink } from '../../../src/model/formats/runs/pairLink.ts';
import { unwrapOrThrow } from '../../../src/model/formats/InputError.ts';
import { failoversOf } from '../../../src/model/protocol/failover/episodeSources.ts';

const workload = { ratePerSecond: 20 };
const set = (name: string, value: string) => ({ type: 'setting.set', name, value }) as const;
const kill = (node: number) => ({ type: 'node.kill', node }) as const;

class BuiltRun extends ObservedRun {
  readonly inputs: TimedInput[] = [];
  readonly setup = this.world.shared.setup;

  /** Gives the inputs together, and runs for a second or until their operation ends. */
  act(...inputs: readonly WorldInput[]): this {
    for (const input of inputs) this.give(input).inputs.push({ atUs: this.world.nowUs, input });
    do this.to(this.world.nowUs / 1_000 + 1_000);
    while (this.summary.operations?.some(({ endedAtUs }) => endedAtUs < 0));
    return this;
  }

  get built() {
    const setup = must(builtSetup(this.world), 'the deployment has a master');
    return unwrapOrThrow(checkSetup(setup, () => null));
  }

  diagnose() {
    return last(incident(this.setup, this.world.nowUs / 1e6 + 8, this.inputs));
  }
}

function grownToSentinel(): BuiltRun {
  const run = new BuiltRun({ base: ONE_SERVER_SETUP, workload }).to(1_000);
  run.act(...addReplicaInputs(run.summary.nodes, 0, false));
  for (let count = 0; count < 3; count++) run.act(...addSentinelInputs(run.summary.nodes));
  return run;
}

test('the setup of a server that gained Sentinels has their settings and the present master', () => {
  const run = grownToSentinel().act(set('down-after-milliseconds', '1500')).act(kill(0));
  const { built } = run.to(run.world.nowUs / 1_000 + 8_000);

  expect(built.processes.map(({ name }) => name)).toEqual(['A/1', 'A', 'S1', 'S2', 'S3']);
  const { sentinelFailover } = new ObservedRun({ setup: built }).to(6_000).kill(0).to(14_000);
  expect(sentinelFailover).toMatchObject({ winner: 1, quorum: 2, downAfterMs: 1_500 });
});

test('the setup of a cluster has an added shard, and lacks a removed one @costly', () => {
  const run = new BuiltRun({ workload, server: 'valkey-9.1' }).to(3_000);
  run
    .act(newServer(run.summary.nodes, null), startInput({ kind: 'join', node: 6 }))
    .act(...addReplicaInputs(run.summary.nodes, 6, true))
    .act(startInput({ kind: 'moveSlots', master: 6, ranges: [[5_461, 10_922]], isAtomic: true }))
    .act(startInput({ kind: 'remove', nodes: [1, 4] }));
  const { built } = run;

  expect(built.processes.map(({ name }) => name)).toEqual(['A', 'C', 'D', 'A/1', 'C/1', 'D/1']);
  expect(new ObservedRun({ setup: built }).to(4_000).kill(2).to(10_000).failover.winner).toBe(5);
  expect(defaultCase('grow', built).faults[0]).toBe('0 add master E');
});

test('removed Sentinels are neither in the setup nor offered for a restart', () => {
  const run = new BuiltRun({ base: SENTINEL_SETUP, workload }).to(5_000);
  run.act(startInput({ kind: 'remove', nodes: [3, 4, 5] }));

  expect(modeOf(run.built)).toBe('replication');
  expect(sceneOf(run.world, run.setup, engineApi.observers).dead).toEqual([]);
});

test('Compare varies the timeout of Sentinels that are added during the run', () => {
  const run = grownToSentinel().act().act(kill(0));
  const baseline = withSettingsInSetup(run);
  const variant = withSettings(baseline, 'down-after-milliseconds 5000');
  const { end } = finish(playRun(engineApi, variant, run.world.nowUs + 10_000_000));

  expect(suggestedSettings(baseline)).toHaveProperty('down-after-milliseconds');
  expect(suggestedSettings(baseline)).not.toHaveProperty('replicas');
  expect(differencesOf([baseline.setup, variant.setup])).toEqual([
    { name: 'down-after-milliseconds', values: ['2000', '5000'] },
  ]);
  expect(failoversOf(end.summarize())).toMatchObject([{ downAfterMs: 5_000, outcome: 'won' }]);
});

test('the old settings are those at the last fault, or else the initial ones', () => {
  const run = new BuiltRun({ workload }).act(set('appendonly', 'yes')).act(kill(0));
  const differences = () => {
    const [old, latest] = pairOldAndNewSettings(run);
    expect(latest.inputs.map(({ input }) => input)).toEqual([kill(0)]);
    return differencesOf([old.setup, latest.setup]);
  };
  expect(differences()).toEqual([{ name: 'appendonly', values: ['no', 'yes'] }]);

  run.act(set('appendfsync', 'always'));
  expect(differences()).toEqual([{ name: 'appendfsync', values: ['everysec', 'always'] }]);
});

test('the resilience check finds that added Sentinels replace the master @costly', () => {
  const { setup, inputs, world } = grownToSentinel();
  const reports: ResilienceReport[] = [];
  finish(
    analyzeSingleFailures(engineApi, { setup, inputs }, world.nowUs, (one) => reports.push(one)),
  );

  expect(reports.at(-1)?.risks.map(({ unserved }) => unserved)).toEqual([0, 0, 0, 0, 0]);
});

test('the diagnosis names a harmful setting, and restores it on all nodes', () => {
  const harmful = set('min-replicas-to-write', '1');
  const run = new BuiltRun({ base: ONE_SERVER_SETUP, workload }).to(3_000);
  const diagnosis = run.act(set('hz', '20')).act(harmful).diagnose();

  expect(diagnosis.cause?.named).toMatchObject([{ inputs: [harmful] }]);
  expect(helpful(diagnosis)).toContainEqual({ kind: 'set', name: harmful.name, value: '0' });
});

test('the diagnosis lists an operation as one action, and does not blame it for a later failure @costly', () => {
  const run = new BuiltRun({ base: ONE_SERVER_SETUP, workload }).to(1_000);
  run.act(...addReplicaInputs(run.summary.nodes, 0, false));
  const { cause } = run
    .act(startInput({ kind: 'promote', node: 1 }))
    .act(kill(1))
    .diagnose();

  expect(JSON.stringify(cause?.chain)).toContain('addReplica');
  expect(JSON.stringify(cause?.chain)).not.toContain('process.add');
  expect(cause?.named).toMatchObject([{ inputs: [kill(1)] }]);
});

test('replacing the faults of a comparison keeps its operations, also in its link', () => {
  const run = withSettingsInSetup(grownToSentinel().act(kill(0)));
  const { pair, offsetUs } = withoutFaults([run, run]);

  expect(withFaults(pair, ['0 kill A'], offsetUs)).toEqual([run, run]);
  expect(detectionMsOf(run.setup)).toBe(2_000);
  expect(readPairLink(writePairLink({ pair, offsetUs: 0 }) ?? '')).toMatchObject({
    value: { pair },
  });
});
