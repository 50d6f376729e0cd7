import { expect, test } from 'vitest';
import { lastWrites } from '../../../src/engine/index.ts';
import type { RunSummary } from '../../../src/protocol/Summary.ts';
import { formatShortTime } from '../../../src/views/overview/lagWords.ts';
import { cellAfterKey, gridOf } from '../../../src/views/overview/writes/cellCursor.ts';
import { newlyTroubled } from '../../../src/views/overview/writes/followShard.ts';
import { holdCells, type HeldCells } from '../../../src/views/overview/writes/holdCells.ts';
import { ObservedRun } from '../../support/observedRun.ts';

const PLAYING = { isPlaying: true, isPointedAt: false };

function summaryOf(run: ObservedRun, node = 0): RunSummary {
  return { ...run.summary, lastWrites: lastWrites(run.world, node) };
}

/** Plays for two seconds at ten updates a second. */
function play(run: ObservedRun, viewing = PLAYING): readonly HeldCells[] {
  const fromMs = run.world.nowUs / 1_000;
  let held: HeldCells | null = null;
  return Array.from({ length: 21 }, (_, at) => {
    const next = lastWrites(run.to(fromMs + at * 100).world, 0);
    return (held = holdCells(held, next, { ...viewing, nowMs: at * 100 }));
  });
}

function picturesIn(all: readonly HeldCells[]): number {
  return new Set(all.map(({ writes }) => writes.rows[0]?.cells.at(-1)?.serial)).size;
}

test('fast writes are sampled twice a second, and slow writes are shown one by one', () => {
  const fast = play(new ObservedRun({ workload: { ratePerSecond: 3_000 } }).to(5_000));
  expect(fast.at(-1)?.isSampled).toBe(true);
  expect(picturesIn(fast.slice(1))).toBe(4);

  const run = new ObservedRun({ workload: { ratePerSecond: 20 } }).to(5_000);
  const slow = play(run);
  expect(slow.some(({ isSampled }) => isSampled)).toBe(false);
  expect(slow.at(-1)?.writes).toEqual(lastWrites(run.world, 0));
});

test('cells stand still under the pointer, but never hide a loss or a pause', () => {
  const run = new ObservedRun().to(5_000).give({ type: 'replication.delay', delayUs: 500_000 });
  const pointed = { ...PLAYING, isPointedAt: true, nowMs: 2_100 };
  const all = play(run, pointed);
  const held = all.at(-1) ?? null;
  const now = lastWrites(run.world, 0);
  expect(picturesIn(all)).toBe(1);
  expect(held?.writes.rows[1]?.missing).toBe(now.rows[1]?.missing);
  expect(holdCells(held, now, { ...pointed, isPlaying: false }).writes).toEqual(now);

  const after = lastWrites(run.kill(0).to(7_100).world, 0);

  expect(after.rows[0]?.lost).toBeGreaterThan(0);
  expect(holdCells(held, after, pointed).writes).toEqual(after);
});

test('the chart turns to a shard that fails, but not in the middle of another failover', () => {
  const run = new ObservedRun({ topology: { masters: 5 } }).to(5_000);
  const [b = 0, c = 0] = [1, 2].map((shard) => run.summary.shards[shard]?.nodes[0]);
  const healthy = summaryOf(run);
  const bDown = summaryOf(run.kill(b).to(5_100), b);
  const bothDown = summaryOf(run.kill(c).to(5_200), b);

  expect(newlyTroubled(null, healthy)).toBeUndefined();
  expect(newlyTroubled(healthy, bDown)).toBe(b);
  expect(newlyTroubled(bDown, bothDown)).toBeUndefined();
});

test('the chart turns to the shard of a typed write', () => {
  const run = new ObservedRun().to(5_000);
  const before = summaryOf(run);
  const argv = ['SET', 'user:1', 'x'];
  run.give({ type: 'console.command', console: 0, node: 0, argv, follow: true }).to(5_100);

  expect(run.summary.nodes[newlyTroubled(before, summaryOf(run)) ?? -1]?.name).toBe('B');
});

test('the arrow keys move between cells and stop at the edges', () => {
  const grid = gridOf(lastWrites(new ObservedRun().to(5_000).world, 0).rows);
  const after = (...keys: string[]) =>
    keys.reduce<string | undefined>((id, key) => cellAfterKey(grid, id, key)?.id, undefined);

  expect(after('ArrowLeft')).toBe(grid[0]?.at(-1)?.id);
  expect(after('End', 'ArrowLeft', 'ArrowDown', 'ArrowDown')).toBe(grid[1]?.at(-2)?.id);
  expect(after('End', 'Home', 'ArrowLeft')).toBe(grid[0]?.[0]?.id);
  expect(after('End', 'k')).toBeUndefined();
});

test.each([
  [0, '0 ms'],
  [300, '< 1 ms'],
  [2_000, '2 ms'],
  [200_000, '200 ms'],
  [2_500_000, '2.5 s'],
  [5_210_000, '5.21 s'],
  [10_000_000, '10 s'],
  [100_000_000, '1 min 40 s'],
])('a lag of %i µs reads %s', (us, text) => {
  expect(formatShortTime(us)).toBe(text);
});
