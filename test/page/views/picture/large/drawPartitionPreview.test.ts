import { expect, test } from 'vitest';
import { nodesBeyondPartition } from '../../../../../src/page/views/picture/large/drawPartitionPreview.ts';

/** A is at the top, with B and C below. */
const layout = {
  places: [
    { index: 0, x: 450, y: 100 },
    { index: 1, x: 700, y: 400 },
    { index: 2, x: 200, y: 400 },
  ],
};
const stroke = {
  kind: 'wall',
  points: [
    { x: 0, y: 250 },
    { x: 900, y: 250 },
  ],
} as const;

test('the preview shows the nodes cut off from the selected node, or else the smaller side', () => {
  expect([...nodesBeyondPartition(layout, stroke, new Set([0]))]).toEqual([1, 2]);
  expect([...nodesBeyondPartition(layout, stroke, new Set([1]))]).toEqual([0]);
  expect([...nodesBeyondPartition(layout, stroke, new Set())]).toEqual([0]);
  expect([...nodesBeyondPartition(layout, stroke, new Set([0, 1]))]).toEqual([0]);
});

test('a lasso or a plain click partitions nothing', () => {
  const click = { ...stroke, points: stroke.points.slice(0, 1) };

  expect(nodesBeyondPartition(layout, { ...stroke, kind: 'lasso' }, new Set([0])).size).toBe(0);
  expect(nodesBeyondPartition(layout, click, new Set([0])).size).toBe(0);
});
