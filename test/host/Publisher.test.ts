import { expect, test } from 'vitest';
import { engineApi } from '../../src/engine/engineApi.ts';
import { largeSetup } from '../../tools/benchmarks/largeHostBenchmark.ts';
import { withCards } from '../../src/store/link/withCards.ts';
import { DEFAULT_RUN } from '../support/defaultRun.ts';
import { HostBench } from '../support/hostBench.ts';

test("a job's output within one time slice is sent in one piece, separately from other consoles", () => {
  const bench = new HostBench(engineApi);
  bench.get('run.open', { setup: DEFAULT_RUN, inputs: [], atUs: 5_000_000 });
  const argv = 'redis-cli --cluster check 10.0.0.1:7000'.split(' ');
  for (const console of [0, 1])
    bench.get('input.give', { type: 'console.command', console, node: 0, argv, follow: false });
  bench.get('transport.seek', { atUs: 8_000_000 });
  bench.wait(1_000);
  const replies = bench.events('console.reply');

  for (const console of [0, 1]) {
    const printed = replies.filter((reply) => reply.console === console);
    expect(printed.map(({ text }) => text).join('')).toMatch(/\[OK\] All 16384 slots covered\.\n$/);
    expect(printed.at(-1)?.kind).toBe('ended');
  }
  const isSplit = replies.some((reply, at) => {
    const next = replies[at + 1];
    return reply.kind === 'output' && next?.kind === 'output' && next.console === reply.console;
  });
  expect(isSplit).toBe(false);
});

test('a large run sends node summaries only when they change, and the page still has complete summaries', () => {
  const bench = new HostBench(engineApi);
  bench.get('run.open', { setup: largeSetup(31), inputs: [], atUs: 0 });
  bench.get('transport.play', null);
  bench.wait(1_000);
  bench.get('input.give', { type: 'node.kill', node: 0 });
  bench.get('input.give', { type: 'node.restart', node: 0, files: 'lost' });
  bench.wait(1_000);
  bench.get('transport.pause', null);
  bench.wait(1_000);
  const summaries = bench.events('summary');

  expect(summaries.length).toBeGreaterThan(6);
  expect(summaries.filter(({ nodes }) => nodes.length > 0).length).toBeLessThan(4);
  expect(summaries.map(withCards).at(-1)).toEqual(bench.host.session?.publisher.summarize());
});

test('each summary directly follows a frame', () => {
  const bench = new HostBench(engineApi);
  bench.get('run.open', { setup: DEFAULT_RUN, inputs: [], atUs: 0 });
  bench.get('transport.play', null);
  bench.wait(1_000);
  const followsFrame = bench.messages.flatMap((message, at) => {
    if (message.kind !== 'event' || message.name !== 'summary') return [];
    const before = bench.messages[at - 1];
    return before?.kind === 'event' && before.name === 'frame';
  });

  expect(followsFrame.length).toBeGreaterThanOrEqual(9);
  expect(followsFrame).not.toContain(false);
});

test('summaries go on while the page returns no frames, as in a hidden tab', () => {
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  bench.get('run.open', { setup: DEFAULT_RUN, inputs: [], atUs: 0 });
  bench.get('transport.play', null);
  bench.wait(2_000);

  expect(bench.events('summary').at(-1)?.nowUs).toBeGreaterThan(1_800_000);
});

test('the page never sees a live input that is later than its clock', () => {
  const bench = new HostBench(engineApi);
  bench.get('run.open', { setup: DEFAULT_RUN, inputs: [], atUs: 0 });
  bench.get('transport.play', null);
  bench.wait(1_000);
  for (const node of [0, 1, 2, 3, 4, 5]) {
    bench.wait(37);
    bench.get('input.give', { type: 'node.kill', node });
    bench.wait(20);
    const input = bench.events('branches').at(-1)?.[0]?.inputs[node];

    expect(input?.atUs).toBeLessThanOrEqual(bench.events('transport.state').at(-1)?.nowUs ?? -1);
  }
});
