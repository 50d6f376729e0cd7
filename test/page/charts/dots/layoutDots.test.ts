import { expect, test } from 'vitest';
import { axisTop, dotsPath, layoutDots } from '../../../../src/page/charts/dots/layoutDots.ts';

const FRAME = { widthPx: 300, heightPx: 40, top: 10 };

test('the axis ends at a round number and ignores infinite values', () => {
  expect([axisTop([3.1, 22.6, Infinity]), axisTop([0, 0])]).toEqual([25, 1]);
});

test('ten thousand dots fit their row, and are drawn as a few hundred', () => {
  const dots = layoutDots(
    Array.from({ length: 10_000 }, (_, run) => 4 + (run % 100) / 100),
    FRAME,
  );

  expect(dots.filter(({ y }) => y < 0 || y > FRAME.heightPx)).toEqual([]);
  expect(dotsPath(dots).split('M').length).toBeLessThan(800);
});
