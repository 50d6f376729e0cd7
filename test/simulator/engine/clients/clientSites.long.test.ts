import { describe, expect, test } from 'vitest';
import { Sandbox } from '../../../../src/analysis/runs/Sandbox.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { runLine } from '../../../support/terminal/runLine.ts';
import { measureHarm } from '../../../../src/analysis/runs/trial/measureHarm.ts';
import { cutFromInstance } from '../../../../src/model/protocol/network/Reachability.ts';
import { hostOfInstance } from '../../../../src/simulator/engine/clients/instances.ts';
import {
  copyWorld,
  createTraceSink,
  giveInput,
  hashWorld,
  runEvents,
} from '../../../../src/simulator/engine/index.ts';
import { addedLatencyUs, lossPermille } from '../../../../src/simulator/engine/network/faults.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';
import type { ObservedRun } from '../../../support/observedRun.ts';
import '../../../support/withQuickJs.ts';

/** Site 1 has A and C/1, site 2 has B and A/1, and site 3 has C and B/1. */
const PLACED = 'sites 3; client-sites 1 2 3; rate 90';

function ratesOf({ summary }: ObservedRun): readonly number[] | undefined {
  return summary.clients.instances?.map(({ okPerSecond }) => Math.round(okPerSecond / 30) * 30);
}

/** For each instance and then for redis-cli, the names of the nodes that it cannot reach. */
function cutsOf({ summary: { reachability, clients, nodes } }: ObservedRun): readonly string[] {
  const cuts = (clients.sites ?? [0]).map((_, at) => cutFromInstance(reachability, at));
  return [...cuts, reachability.cutFromClients].map((cut) =>
    cut.map((node) => nodes[node]?.name).join(' '),
  );
}

function measureToA({ world }: ObservedRun, measure: typeof addedLatencyUs): readonly number[] {
  const hosts = [...[0, 1, 2].map((at) => hostOfInstance(world, at)), world.net.clientHost];
  return hosts.map((host) => measure(world.net, host, world.processes[0]?.host ?? -1));
}

function pingReplyOf(run: ObservedRun, node: number): string | undefined {
  const count = run.sink.replies.length;
  run.type(node, 'PING').to(run.world.nowUs / 1_000 + 50);
  return run.sink.replies[count]?.reply.text;
}

describe('link faults', () => {
  test('[NT27] an instance has the latency, the slow links and the packet loss of its site', () => {
    const faults = ['1 slow site 1 to site 2 by 20 ms', '1 lose 5 % from site 1 to site 3'];
    const run = scriptedRun(PLACED, faults, 1);

    expect(run.summary.clients.sites).toEqual([1, 2, 3]);
    expect(measureToA(run, addedLatencyUs)).toEqual([0, 25_000, 5_000, 0]);
    expect(measureToA(run, lossPermille)).toEqual([0, 0, 50, 0]);
  });

  test('without the setting, the clients are in no site', () => {
    const run = scriptedRun('sites 3; instances 3', ['1 isolate site 1'], 1);

    expect(run.summary.clients.sites).toBeUndefined();
    expect(measureToA(run, addedLatencyUs)).toEqual([0, 0, 0, 0]);
    expect(cutsOf(run)).toEqual(['', '']);
  });

  test.each([
    ['isolate site 1', ['B C A/1 B/1', 'A C/1', 'A C/1', '']],
    ['cut site 1 from site 2', ['B A/1', 'A C/1', '', '']],
    ['isolate A', ['', 'A', 'A', '']],
    ['cut site 1 from all but not from clients', ['', '', '', '']],
    ['cut site 1 from all and clients', ['A C/1', 'A C/1', 'A C/1', 'A C/1']],
    ['cut site 1 from site 2 and client 1', ['A C/1', '', '', '']],
  ])('[NT27] after "%s", the instances and redis-cli are cut off from %j', (fault, cuts) => {
    const run = scriptedRun(PLACED, [`1 ${fault}`], 1);

    expect(cutsOf(run)).toEqual(cuts);
    expect(pingReplyOf(run, 0)).toBe(cuts.at(-1) === '' ? 'PONG' : undefined);
  });

  test('an instance that is added to an isolated site is isolated with it', () => {
    const faults = ['1 isolate site 1', '2 set instances 3 on the clients'];
    const before = scriptedRun('sites 3; client-sites 1 2', faults.slice(0, 1), 1);
    const after = scriptedRun('sites 3; client-sites 1 2', faults, 2);

    expect(before.summary.faults).toMatchObject([{ fromInstances: [0], toInstances: [1] }]);
    expect(after.summary.clients.sites).toEqual([1, 2, 1]);
    expect(cutsOf(after)).toEqual(['B C A/1 B/1', 'A C/1', 'B C A/1 B/1', '']);
  });
});

describe.each(['mode cluster', 'mode sentinel', 'mode replication; traffic even'])(
  'a power cut with "%s"',
  (mode) => {
    test('[NT28] stops the instance of that site until a machine has power again', () => {
      const run = scriptedRun(`${mode}; ${PLACED}`, ['4 lose site 2'], 14);
      expect(ratesOf(run)).toEqual([30, 0, 30]);
      expect(run.summary.clients.instances?.[1]).toMatchObject({
        pausedSinceUs: null,
        poweredOffSinceUs: 4_000_000,
      });
      expect(run.summary.availability.outages.filter(({ isOver }) => !isOver)).toEqual([]);
      expect(giveInput(run.world, { type: 'client.resume', instance: 1 }).ok).toBe(false);

      const node = run.summary.nodes.findIndex(({ name }) => name === 'A/1');
      run.give({ type: 'host.powerOn', node }).to(20_000);
      expect(ratesOf(run)).toEqual([30, 30, 30]);
    });
  },
);

test('an instance keeps running while its site has a machine with power, and forgets its map with the last', () => {
  const run = scriptedRun(PLACED, ['3 power off C/1'], 5);
  expect(ratesOf(run)).toEqual([30, 30, 30]);

  run.give({ type: 'host.powerCut', node: 0 });
  expect(run.summary.clients.maps?.map(({ length }) => length)).toEqual([0, 3, 3]);
});

test('redis-cli survives the loss of the first instance’s site', () => {
  const run = scriptedRun(PLACED, ['3 lose site 1'], 12);
  expect(pingReplyOf(run, 1)).toBe('PONG');
});

test('redis-cli --cluster reaches the nodes from which the first instance is cut off', () => {
  const run = scriptedRun(PLACED, ['3 isolate site 1'], 3);
  run.type(1, 'redis-cli --cluster call 10.0.0.2:7001 PING').to(4_000);
  expect(run.sink.replies.map(({ reply }) => reply.text).join()).toMatch(/:7001: PONG/);
});

test('a terminal survives the loss of the first instance’s site', () => {
  const sandbox = Sandbox.ofWorld(engineApi, scriptedRun(PLACED, ['3 lose site 1'], 4).world);
  expect(runLine(sandbox, 'redis-cli -h 10.0.0.2 -p 7001 PING')).toBe('PONG\n');
});

test('the loss of a site that has only a replica and clients causes no outage, but its clients’ writes are missing', () => {
  const run = scriptedRun(`mode replication; ${PLACED}`, [], 4);
  const first = run.summary;
  run.give({ type: 'host.powerCut', node: 1 }).to(14_000);
  run.give({ type: 'host.powerOn', node: 1 }).to(16_000);

  const harm = measureHarm({ first, last: run.summary, workload: run.world.shared.setup.workload });
  const { ratePerSecond, readPercent } = run.world.shared.setup.workload;
  const due = (10 * ratePerSecond * (1 - readPercent / 100)) / 3;

  expect(harm).toMatchObject({ outageUs: 0, isFailing: false, lost: 0 });
  expect(harm.failedOrBlocked / due).toBeCloseTo(1, 0);
});

test('an application’s instance crashes with its site, and restarts with it', () => {
  const run = scriptedRun(`application limiter-multi; ${PLACED}`, ['5 lose site 3'], 15);
  const [, , before] = run.summary.application?.instances ?? [];
  expect(run.to(18_000).summary.application?.instances[2]).toMatchObject({
    isDown: true,
    succeeded: before?.succeeded,
  });

  run.give({ type: 'host.powerOn', node: 2 }).to(30_000);
  expect(run.summary.application?.instances[2]?.succeeded).toBeGreaterThan(
    before?.succeeded ?? NaN,
  );
});

test('a copy that is made while an instance has no power continues like the original', () => {
  const { world } = scriptedRun(PLACED, ['3 lose site 1'], 4);
  const copy = copyWorld(world, createTraceSink());
  for (const one of [world, copy]) {
    giveInput(one, { type: 'host.powerOn', node: 0 });
    runEvents(one, 8_000_000, Infinity);
  }
  expect(hashWorld(copy)).toEqual(hashWorld(world));
});
