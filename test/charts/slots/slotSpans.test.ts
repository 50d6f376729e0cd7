import { expect, test } from 'vitest';
import { countSlots, joinSpans } from '../../../src/charts/slots/slotSpans.ts';
import { spanOutline } from '../../../src/charts/slots/spanOutline.ts';

test('spans that touch or overlap are merged', () => {
  const joined = joinSpans([
    { from: 20, to: 30 },
    { from: 0, to: 9 },
    { from: 10, to: 12 },
    { from: 22, to: 25 },
  ]);

  expect(joined).toEqual([
    { from: 0, to: 12 },
    { from: 20, to: 30 },
  ]);
  expect(countSlots(joined)).toBe(24);
});

test.each([
  ['within a row', 3, 5, 1, 3],
  ['in two rows that do not touch', 120, 130, 2, 11],
  ['over whole rows', 0, 383, 1, 384],
  ['that start and end in the middle of a row', 100, 300, 1, 201],
])('the outline of slots %s encloses the same number of cells', (_, from, to, lines, cells) => {
  const outline = spanOutline({ from, to });

  expect(outline).toHaveLength(lines);
  expect(outline.reduce((sum, corners) => sum + areaOf(corners), 0)).toBe(cells);
});

/** The area of a polygon, by the shoelace formula. */
function areaOf(corners: readonly (readonly [number, number])[]): number {
  const doubled = corners.reduce((sum, [x, y], at) => {
    const [nextX, nextY] = corners[(at + 1) % corners.length] ?? [0, 0];
    return sum + x * nextY - nextX * y;
  }, 0);
  return Math.abs(doubled) / 2;
}
