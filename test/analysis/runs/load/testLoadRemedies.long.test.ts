import { expect, test } from 'vitest';
import { consoleCommand } from '../../../../src/analysis/runs/diagnosis/consoleCommands.ts';
import { judgeLoadTrial } from '../../../../src/analysis/runs/load/judgeLoadTrial.ts';
import { testLoadRemedies } from '../../../../src/analysis/runs/load/testLoadRemedies.ts';
import { finish, Sandbox } from '../../../../src/analysis/runs/Sandbox.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import type { LoadRemedy } from '../../../../src/model/protocol/LoadRemedy.ts';
import type { WorldInput } from '../../../../src/model/protocol/WorldInput.ts';
import { describeLoadEffect } from '../../../../src/text/sentences/loadRemedies/describeLoadEffect.ts';
import { nodeEnglish } from '../../../../src/text/sentences/nodeEnglish.ts';
import { NO_WORKLOAD, type RunSetup } from '../../../../src/model/protocol/RunSetup.ts';
import { drawLoad } from '../../../../tools/simulation/draw/plantLoad.ts';
import { randomSourceOf } from '../../../../tools/simulation/RandomSource.ts';
import { trafficSetup, type WantedTraffic } from '../../../support/engine/trafficRun.ts';
import { DEFAULT_RUN } from '../../../support/defaultRun.ts';
import { planLoadTests } from '../../../../src/analysis/runs/load/planLoadTests.ts';

const t = nodeEnglish();

function play(run: Sandbox, inputs: readonly WorldInput[] = []): Sandbox {
  for (const input of inputs) run.apply(input);
  finish(run.runTo(run.nowUs + 3_500_000));
  return run;
}

const start = (wanted: WantedTraffic): Sandbox =>
  play(Sandbox.ofSetup(engineApi, trafficSetup(wanted)));
function remediesFor(run: Sandbox): readonly LoadRemedy[] {
  const plan = structuredClone(planLoadTests(run));
  return plan ? finish(testLoadRemedies(run.engine, plan, plan.needsOpenRun ? run : null)) : [];
}
const buttonsOf = (remedies: readonly LoadRemedy[]): readonly string[] =>
  remedies.map((one) => `${t(`loadRemedies.${one.kind}`)} / ${describeLoadEffect(one, t)}`);

test('a shard does not help with a hot key, and reading from replicas does what its button says @costly', () => {
  const run = start({ rate: 6_000, traffic: { keys: 'hot', hotPercent: 95 } });
  const remedies = remediesFor(run);

  expect(buttonsOf(remedies)).toEqual([
    'Read from replicas too / Serves 99–100 %; reads can be stale',
    'Add a shard / Does not help (on the resulting topology)',
  ]);
  const { clients, load } = play(run, remedies[0]?.inputs).summarize();
  expect(clients.traffic).toMatchObject({ timedOut: 0, rejected: 0, failed: 0 });
  expect(load.nodes.some(({ isOverloaded }) => isOverloaded)).toBe(false);
});

test.each([
  [7_000, /^Add a shard \/ Serves 99–100 % /],
  [14_000, /^Add a shard \/ Serves 7\d % of requests /],
])('a second shard is tested at %i requests a second', (rate, button) => {
  const run = start({ rate, topology: { masters: 1, replicasPerMaster: 0 } });

  expect(buttonsOf(remediesFor(run)).join()).toMatch(button);
});

test('a rebalance is the first remedy for uneven slots @costly', () => {
  const even: RunSetup = { ...DEFAULT_RUN, serverSize: 'small', workload: NO_WORKLOAD };
  const { setup, inputs } = drawLoad(randomSourceOf({ seed: 4 }, 'load'), even, ['unevenSlots']);
  const run = play(play(Sandbox.ofSetup(engineApi, setup)), inputs);

  expect(buttonsOf(remediesFor(run))[0]).toBe(
    'Rebalance the slots / Serves 99–100 % (on the resulting topology)',
  );
});

const EVICT = 'Evict keys (allkeys-lru) / Accepts writes, but deletes other keys';

test.each([
  [2_200, ['Add a shard / All keys fit (on the resulting topology)', EVICT]],
  [4_000, [EVICT, 'Add a shard / The keys still do not fit (on the resulting topology)']],
])('a shard for full memory is tested with all %i keys @costly', (keySpace, buttons) => {
  const workload = { keySpace, valueBytes: 5_000, readPercent: 0 };
  const run = start({ rate: 3_000, workload, config: { maxmemory: '6mb' } });

  expect(buttonsOf(remediesFor(run))).toEqual(buttons);
});

test('nothing is promised if data that the workload did not write fills the memory', () => {
  const config = { maxmemory: '4mb' };
  const run = start({ rate: 10, config, workload: { keySpace: 10, valueBytes: 5_000 } });
  play(run, [consoleCommand(0, 'SETRANGE b 5000000 x')]);

  expect(remediesFor(run).map(({ effect }) => effect)).toEqual([null, null]);
});

test('reading from masters ends stale reads, and more connections end the wait for one', () => {
  const stale = start({ rate: 500, workload: { readFromReplicas: true, keySpace: 100 } });
  play(stale, [{ type: 'replication.delay', delayUs: 500_000 }]);
  const waiting = start({ rate: 2_500, topology: { masters: 1 }, workload: { clients: 1 } });

  expect([stale, waiting].flatMap((run) => buttonsOf(remediesFor(run)))).toEqual([
    'Read from masters only / Ends the stale reads',
    'Use four times as many connections / Serves 99–100 %',
  ]);
});

test('a trial without traffic is not a recovery', () => {
  const idle = {
    servedPerSecond: 0,
    servedShare: 0,
    cpuShareMax: 0,
    isFull: false,
    hasEvicted: false,
    staleReads: 0,
  };

  expect(judgeLoadTrial({ kind: 'staleReads', nodes: [3] }, idle, idle)).toBeNull();
});

test('eviction is no remedy if the replication backlog alone would fill the memory @costly', () => {
  const setup = {
    ...trafficSetup({ rate: 3_000, workload: { readPercent: 0 } }),
    serverSize: 'full',
  } as const;
  const run = play(Sandbox.ofSetup(engineApi, setup), [
    consoleCommand(0, 'CONFIG SET maxmemory 1900kb'),
  ]);

  expect(buttonsOf(remediesFor(run))).toEqual([
    'Double maxmemory / All keys fit',
    'Add a shard / The keys still do not fit (on the resulting topology)',
    'Evict keys (allkeys-lru) / The keys still do not fit',
  ]);
});
