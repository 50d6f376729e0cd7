import { expect, test } from 'vitest';
import { gapOutline } from '../../../src/page/charts/gapOutline.ts';

function cornersOf(path: string): number[][] {
  return path
    .slice(1, -1)
    .split('L')
    .map((corner) => corner.split(' ').map(Number));
}

test('a gap is a closed band with parallel teeth, centred on its line', () => {
  expect(gapOutline({ x: 100, y: 0 }, { x: 100, y: 104 }, 40)).toBe(
    'M74 0L86 26L74 52L86 78L74 104L114 104L126 78L114 52L126 26L114 0Z',
  );
});

test('a gap has the same shape in every unit and direction', () => {
  const vertical = cornersOf(gapOutline({ x: 0, y: 0 }, { x: 0, y: 360 }, 40));
  const horizontal = cornersOf(gapOutline({ x: 0, y: 0 }, { x: 36, y: 0 }, 4));
  expect(horizontal).toEqual(
    vertical.map(([x = 0, y = 0]) => [expect.closeTo(y / 10), expect.closeTo(-x / 10)]),
  );
});

test('a gap without a length or a width has no outline', () => {
  expect(gapOutline({ x: 1, y: 1 }, { x: 1, y: 1 }, 4)).toBe('');
  expect(gapOutline({ x: 1, y: 1 }, { x: 9, y: 1 }, 0)).toBe('');
});
