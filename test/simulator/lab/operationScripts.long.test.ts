import { describe, expect, test } from 'vitest';
import { finish } from '../../../src/analysis/runs/Sandbox.ts';
import { nodeStatuses, type World } from '../../../src/simulator/engine/index.ts';
import type { Operation } from '../../../src/model/protocol/Operation.ts';
import type { WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import { runLine } from '../../support/terminal/runLine.ts';
import { ScriptedRun, settledState } from '../../support/terminal/ScriptedRun.ts';

type Case = readonly [settings: string, actions: readonly (string | WorldInput)[]];

const CLUSTER = 'mode cluster';
const PLAIN = 'mode replication; replicas 2';
const SENTINEL = 'mode sentinel; replicas 2';
const PASSWORD = 'requirepass se$ret; masterauth se$ret';
const LAB = `o='--requirepass se$ret --masterauth se$ret --repl-diskless-sync-delay 0 --daemonize yes'
redis-server --port 7000 $o; redis-server --port 7001 --replicaof 127.0.0.1 7000 $o`;

const CASES: Readonly<Record<Operation['kind'], readonly Case[]>> = {
  join: [
    [CLUSTER, ['add server D', { type: 'operation.start', operation: { kind: 'join', node: 6 } }]],
  ],
  addShard: [[CLUSTER, ['add shard']]],
  addReplica: [
    [`${CLUSTER}; ${PASSWORD}`, ['add replica of A']],
    [SENTINEL, ['add replica of A']],
  ],
  addSentinel: [
    [`${PLAIN}; ${PASSWORD}`, ['add sentinel']],
    [SENTINEL, ['add sentinel']],
  ],
  promote: [
    [CLUSTER, ['promote A/1']],
    [CLUSTER, ['kill A,B', 'promote A/1 takeover', 'restart A', 'promote A force']],
    [PLAIN, ['promote A/2']],
    [PLAIN, ['kill A', 'promote A/1 takeover']],
    [SENTINEL, ['promote A/2']],
    [
      'lab',
      [
        { type: 'terminal.type', terminal: 1, text: LAB },
        { type: 'operation.start', operation: { kind: 'promote', node: 1 } },
      ],
    ],
  ],
  replicate: [
    [CLUSTER, ['make A/1 a replica of B']],
    [PLAIN, ['make A/2 a replica of A/1']],
  ],
  moveSlots: [
    [CLUSTER, ['give slots 0-99 to B']],
    [`${CLUSTER}; ${PASSWORD}`, ['A> SET b 1', 'give slots 3295-3304 to C']],
    ['server redis-8.8', ['give slots 2000-2999 to C atomically']],
    ['server valkey-9.1', ['give slots 2000-2999 to C atomically']],
  ],
  rebalance: [[CLUSTER, ['give slots 0-299 to B', 'rebalance slots']]],
  remove: [
    [CLUSTER, ['remove C,C/1']],
    [SENTINEL, ['remove A/2,S3']],
    // The second operation waits for the first.
    [SENTINEL, ['remove A/2', 'remove S3']],
  ],
};

test.each(Object.values(CASES).flat())(
  'with "%s", the script of %j reaches the same state as the operation @costly',
  (settings, actions) => {
    const run = new ScriptedRun(settings, actions).finishScript();

    expect(run.output).toMatch(/The script has finished\.\n$/);
    expect(run.output).not.toMatch(/Slotscope|line \d+:|se\$ret/);
    expect(run.scripted.refusals()).toEqual([]);
    expect(settledState(run.scripted)).toEqual(settledState(run.operated));
  },
);

describe('a script that has paused the writes', () => {
  test.each([
    ['Ctrl-C', { type: 'terminal.key', terminal: 1, key: 'interrupt' }],
    ['a crash of the replica', { type: 'node.kill', node: 2 }],
  ] as const)('undoes its changes after %s', (_, input) => {
    const run = new ScriptedRun(SENTINEL, ['promote A/2']);
    finish(run.scripted.runUntil(() => run.output.includes('slave_repl_offset'), 2_000, 60e6));

    run.scripted.apply(input);

    expect(run.finishScript().output).toMatch(
      /Cleaning up: .* CLIENT UNPAUSE[^]*The script failed/,
    );
    const cli = 'redis-cli -h 10.0.0.1 -p 7000 --raw';
    expect(
      runLine(run.scripted, `${cli} SET a 1; ${cli} CONFIG GET repl-ping-replica-period`),
    ).toBe('OK\nrepl-ping-replica-period\n10\n');
  });
});

test('a loop over slots stays within the limits of the shell, even for all 16,384', () => {
  const { scripted } = new ScriptedRun(CLUSTER, ['give slots 1000-1099 to C']);
  const measureAt = (atUs: number): readonly [cost: number, slots: number] => {
    finish(scripted.runTo(atUs));
    const world = scripted.world as World;
    const costs = [...(world.terminals?.system.processes.values() ?? [])].map(({ cost }) => cost);
    return [Math.max(...costs), nodeStatuses(world)[2]?.slots ?? 0];
  };

  const [firstCost, firstSlots] = measureAt(12.5e6);
  const [cost, slots] = measureAt(13.5e6);

  expect(slots).toBeGreaterThan(firstSlots);
  expect(((cost - firstCost) / (slots - firstSlots)) * 16_384).toBeLessThan(4_000_000);
});

test('the Chinese script runs too', () => {
  const run = new ScriptedRun(PLAIN, ['promote A/2'], 'zh-CN').finishScript();

  expect(run.output).toContain('手动');
  expect(settledState(run.scripted)).toEqual(settledState(run.operated));
});
