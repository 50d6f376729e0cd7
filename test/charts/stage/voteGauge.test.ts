import { expect, test } from 'vitest';
import { canReach, voteGauge } from '../../../src/charts/stage/voteGauge.ts';

test('segments fill from the top, and nodes that cannot vote come last', () => {
  const gauge = voteGauge(['gone', 'open', 'yes', 'spent'], 3);
  expect(gauge.segments).toEqual(['yes', 'open', 'spent', 'gone']);
});

test('the running voters can be too few even if all of them agree', () => {
  expect(canReach(voteGauge(['yes', 'gone', 'gone'], 2))).toBe(false);
  expect(canReach(voteGauge(['yes', 'open', 'gone'], 2))).toBe(true);
});

test('a quorum above the number of Sentinels leaves segments that cannot be filled', () => {
  const gauge = voteGauge(['yes', 'yes'], 3);
  expect(gauge.segments).toEqual(['yes', 'yes', 'missing']);
  expect(canReach(gauge)).toBe(false);
});
