import { expect, test } from 'vitest';
import {
  insideLasso,
  neighbour,
  sidesOfLine,
  sidesOfStroke,
  type NodePoint,
} from '../../../src/page/charts/hitTest.ts';

/** Nodes 0 and 1 above nodes 2 and 3, in a square of 100 px. */
const SQUARE: readonly NodePoint[] = [0, 1, 2, 3].map((index) => ({
  index,
  x: (index % 2) * 100,
  y: Math.floor(index / 2) * 100,
}));

test('arrows go to the neighbour in their direction and stop at the rim', () => {
  expect(neighbour(SQUARE, 0, 'right')).toBe(1);
  expect(neighbour(SQUARE, 0, 'down')).toBe(2);
  expect(neighbour(SQUARE, 3, 'left')).toBe(2);
  expect(neighbour(SQUARE, 3, 'up')).toBe(1);
  expect(neighbour(SQUARE, 0, 'left')).toBeNull();
  expect(neighbour(SQUARE, 99, 'left')).toBe(0);
});

test('a lasso holds what is inside, whatever its direction', () => {
  const stroke = [
    { x: -20, y: -20 },
    { x: 120, y: -20 },
    { x: 120, y: 20 },
    { x: -20, y: 20 },
  ];
  expect(insideLasso(SQUARE, stroke)).toEqual([0, 1]);
  expect(insideLasso(SQUARE, stroke.toReversed())).toEqual([0, 1]);
  expect(insideLasso(SQUARE, stroke.slice(0, 2))).toEqual([]);
});

test('a line assigns every node to one side', () => {
  const sides = sidesOfLine(SQUARE, { x: 50, y: -10 }, { x: 50, y: 200 });
  expect(sides.left).toEqual([1, 3]);
  expect(sides.right).toEqual([0, 2]);
});

const strokeOf = (...points: readonly (readonly [number, number])[]) =>
  points.map(([x, y]) => ({ x, y }));

test('a stroke that is nearly straight separates the nodes on its two sides', () => {
  const stroke = strokeOf([50, -50], [60, 50], [50, 150]);

  expect(sidesOfStroke(SQUARE, stroke)).toEqual({ left: [1, 3], right: [0, 2] });
});

test('a loop separates the nodes inside it from all others, even if it is left open', () => {
  const open = strokeOf([-30, -30], [30, -30], [30, 30], [-30, 30]);

  for (const stroke of [open, [...open, ...open.slice(0, 1)]])
    expect(sidesOfStroke(SQUARE, stroke)).toEqual({ left: [0], right: [1, 2, 3] });
});

test('an empty stroke separates nothing', () => {
  expect(sidesOfStroke(SQUARE, []).left).toEqual([]);
});
