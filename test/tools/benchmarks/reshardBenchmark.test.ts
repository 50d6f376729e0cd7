import { expect, test } from 'vitest';
import { measureReshard } from '../../../tools/benchmarks/reshardBenchmark.ts';

test('twice the keys take longer to move, in virtual time', () => {
  const seconds = (keys: number): number => measureReshard(20, keys, () => 0).virtualSeconds;

  expect(seconds(2_000)).toBeGreaterThan(seconds(1_000) * 1.5);
});
