import { expect, test } from 'vitest';
import { INPUT_BYTES_MAX } from '../../../../src/playback/host/live/LiveHistory.ts';
import { liveEngineApi } from '../../../../src/playback/host/live/liveEngineApi.ts';
import { Run } from '../../../../src/playback/host/Run.ts';
import { seekTo } from '../../../../src/playback/host/seekJob.ts';
import { LiveBench } from '../../../support/liveWorld.ts';

function liveCluster(): LiveBench {
  return new LiveBench({ mode: 'cluster', masters: 3 }, { hasHistory: true });
}

/** A run positioned within this world's history window. */
function past({ world }: LiveBench): Run {
  const snapshot = world.history.snapshot(world.world);
  return new Run(liveEngineApi, world.setup, [], snapshot);
}

function keep({ world }: LiveBench): void {
  world.history.keep(world.world, () => world.nowUs / 1_000);
}

test('client and user inputs are replayed exactly from any checkpoint', () => {
  const bench = liveCluster();
  const { world } = bench;
  const hashes: [number, string][] = [];
  const programs = [0, 1, 2].map((node) => bench.connect(node));
  for (let second = 0; second < 6; second++) {
    for (const [at, program] of programs.entries())
      program.send(`SET key:${second}:${at} ${'x'.repeat(second * 100)}\r\n*1\r\n$4\r\nPI`);
    if (second === 2) bench.give({ type: 'node.kill', node: 0 });
    if (second === 4) bench.give({ type: 'node.restart', node: 0, files: 'kept' });
    bench.run(500);
    for (const program of programs) program.send('NG\r\n');
    bench.run(500);
    hashes.push([world.nowUs, liveEngineApi.hashWorld(world.world)]);
    keep(bench);
    // The state at a given time includes the inputs applied at that time, so the next inputs must
    // come later.
    bench.run(1);
  }
  const run = past(bench);
  for (const [atUs, hash] of hashes.toReversed()) {
    const job = seekTo(run, atUs);
    while (!job.work());

    expect([run.nowUs, run.hash()]).toEqual([atUs, hash]);
  }
});

test('looking back changes nothing', () => {
  const [watched, alone] = [liveCluster(), liveCluster()];
  for (const bench of [watched, alone]) bench.run(1_000);
  keep(watched);
  const job = seekTo(past(watched), watched.world.nowUs - 500_000);
  while (!job.work());
  for (const bench of [watched, alone]) bench.run(1_000);

  expect(liveEngineApi.hashWorld(watched.world.world)).toBe(
    liveEngineApi.hashWorld(alone.world.world),
  );
});

test('a long or busy run keeps a bounded window', () => {
  const bench = new LiveBench({}, { hasHistory: true });
  const program = bench.connect();
  const start = bench.world.nowUs;
  const line = `SET a ${'x'.repeat(60_000)}\r\n`;
  for (let i = 0; i < 1_800; i++) {
    program.send(line);
    bench.run(2);
    keep(bench);
  }
  const { history } = bench.world;
  const window = history.snapshot(bench.world.world).branch;
  const bytes = window.inputs.reduce(
    (sum, { input }) => sum + (input.type === 'outside.data' ? input.bytes.length : 0),
    0,
  );

  expect(bytes).toBeLessThan(INPUT_BYTES_MAX * 1.5);
  expect(history.firstUs).toBeGreaterThan(start);

  bench.run(11 * 60_000);
  keep(bench);
  bench.run(11 * 60_000);
  keep(bench);
  expect(history.snapshot(bench.world.world).branch.inputs).toHaveLength(0);
});

test('a new page receives the latest user inputs and their replies', () => {
  const bench = new LiveBench({}, { hasHistory: true });
  const ping = { type: 'console.command', console: 0, node: 0, follow: false } as const;
  for (let at = 0; at < 600; at++) {
    bench.give({ ...ping, argv: ['ECHO', String(at)] });
    bench.run(1);
  }
  bench.run(10);
  const { acts, replies } = bench.world.history;

  expect(acts).toHaveLength(500);
  expect(acts.at(-1)?.input).toMatchObject({ argv: ['ECHO', '599'] });
  expect(replies).toHaveLength(200);
  expect(replies.at(-1)).toMatchObject({ reply: { text: '"599"' } });
});
