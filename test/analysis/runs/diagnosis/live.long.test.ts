/**
 * Tests the diagnosis of a live world. It runs on copies of the world's recent past, between the
 * time slices in which the world serves real clients.
 */
import { expect, test } from 'vitest';
import { LiveViewer } from '../../../../src/playback/host/live/LiveViewer.ts';
import type { Diagnosis } from '../../../../src/model/protocol/Diagnosis.ts';
import type { ToPage } from '../../../../src/model/protocol/messages.ts';
import { LiveBench } from '../../../support/liveWorld.ts';
import { helpful } from './diagnosed.ts';

function watch({ world }: LiveBench) {
  const messages: ToPage[] = [];
  const waiting: (() => void)[] = [];
  let clockMs = 0;
  const viewer = new LiveViewer(
    {
      nowMs: () => (clockMs += 0.1),
      post: (message) => void messages.push(message),
      schedule: (_delayMs, turn) => void waiting.push(turn),
      give: (input) => world.give(input),
    },
    world,
  );
  viewer.receive({ id: 1, name: 'run.diagnose', payload: null });
  return { viewer, told: messages, waiting };
}

function diagnosed(bench: LiveBench): Diagnosis {
  const before = bench.world.engine.hashWorld(bench.world.world);
  const { told, waiting } = watch(bench);
  expect(waiting).toHaveLength(1);
  while (waiting.length > 0) waiting.shift()?.();
  expect(told.at(-1)).toMatchObject({ kind: 'answer', answer: { ok: true } });
  // The what-if runs affect neither the live world nor its clients.
  expect(bench.world.engine.hashWorld(bench.world.world)).toBe(before);
  expect(bench.world.takeOutside()).toEqual([]);
  return (told.at(-2) as { readonly payload: Diagnosis }).payload;
}

const resp = (line: string): string => {
  const words = line.split(' ');
  return `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
};

const CLUSTER = { mode: 'cluster', masters: 3, replicas: 1 } as const;

test("an external client's command is identified as the cause, and its limit is lowered", () => {
  const bench = new LiveBench(CLUSTER, { hasHistory: true });
  bench.connect(1).ask(resp('CONFIG SET min-replicas-to-write 2'));
  bench.run(3_000);
  const known = diagnosed(bench);
  expect(known.symptom).toMatchObject({ kind: 'unserved', answer: 'NOREPLICAS' });
  expect(known.cause?.named).toMatchObject([
    {
      kind: 'action',
      inputs: [{ node: 1, argv: ['CONFIG', 'SET', 'min-replicas-to-write', '2'] }],
    },
  ]);
  expect(helpful(known)[0]).toEqual({ kind: 'set', name: 'min-replicas-to-write', value: '1' });
});

test('a setting is identified by changing it in the oldest checkpoint, long after the start was dropped', () => {
  const bench = new LiveBench({ ...CLUSTER, nodeTimeoutMs: 500 }, { hasHistory: true });
  bench.world.history.forgetPast(bench.world.world);
  bench.run(1_000);
  bench.give({ type: 'network.latency', latencyUs: 300_000 });
  bench.run(5_000);
  expect(diagnosed(bench).cause?.named).toMatchObject([{ kind: 'shortTimeout', valueMs: 500 }]);
});

test("external clients' keys are counted: promoting an empty replica leaves the failed master's keys at risk", () => {
  const bench = new LiveBench({ replicas: 1, config: { appendonly: 'yes' } }, { hasHistory: true });
  const program = bench.connect();
  for (const key of ['a', 'b', 'c', 'd', 'e']) program.ask(resp(`SET ${key} v`));
  bench.run(2_000);
  bench.give({ type: 'node.kill', node: 1 });
  bench.give({ type: 'node.kill', node: 0 });
  bench.give({ type: 'node.restart', node: 1, files: 'lost' });
  bench.run(3_000);
  const helping = diagnosed(bench).trials.filter(({ helps }) => helps);
  expect(helping).toMatchObject([
    { remedy: { kind: 'restart', nodes: [0] }, newlyLost: 0, atRisk: 0 },
    { remedy: { kind: 'promote', node: 1 }, newlyLost: 0, atRisk: 5 },
  ]);
});

test("a master that restarts as a replica of its replica: external clients' keys are kept @costly", () => {
  const sentinels = { count: 3, quorum: 2, downAfterMs: 2_000 };
  const bench = new LiveBench({ mode: 'sentinel', replicas: 2, sentinels }, { hasHistory: true });
  const program = bench.connect();
  for (const key of ['a', 'b', 'c', 'd', 'e']) program.ask(resp(`SET ${key} v`));
  bench.run(1_000);
  const directives = '--replicaof 127.0.0.1 7001';
  bench.give({ type: 'node.restart', node: 0, files: 'kept', directives });
  bench.run(60_000);
  expect(diagnosed(bench).trials[0]).toMatchObject({
    remedy: {
      first: { kind: 'promote', node: 1 },
      second: { line: 'SENTINEL FAILOVER mymaster' },
    },
    keepsData: true,
    lost: 0,
    atRisk: 0,
  });
});

test('the diagnosis stops when the page that requested it disconnects', () => {
  const bench = new LiveBench(CLUSTER, { hasHistory: true });
  const { viewer, told, waiting } = watch(bench);
  viewer.close();
  waiting.shift()?.();
  expect(waiting).toEqual([]);
  expect(told.at(-1)).toMatchObject({ answer: { ok: false, error: { code: 'replaced' } } });
});
