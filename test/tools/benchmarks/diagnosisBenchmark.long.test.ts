import { expect, test } from 'vitest';
import { measureLostShard } from '../../../tools/benchmarks/diagnosisBenchmark.ts';

test('the time to the cause and the time to the last remedy are measured separately', () => {
  let ms = 0;
  const figures = measureLostShard(3, () => (ms += 100));
  expect(figures).toEqual({
    runs: '6 nodes',
    harmed: 1,
    causeMs: { median: 100, worst: 100 },
    remediesMs: { median: 100, worst: 100 },
  });
});
