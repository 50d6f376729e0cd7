import { expect, test } from 'vitest';
import { pickLink } from '../../../src/charts/ring/pickLink.ts';
import { layoutRing } from '../../../src/charts/ring/ringLayout.ts';
import { layoutRoute, pointOnRoute } from '../../../src/charts/ring/ringRoutes.ts';

const shards = (count: number) =>
  Array.from({ length: count }, (_, shard) => ({ shard, nodes: [shard * 2, shard * 2 + 1] }));
const layout = layoutRing(shards(3), 900, 560);

function middleOf(a: number, b: number, bend?: number) {
  const route = layoutRoute(layout, a, b, bend);
  const point = { x: 0, y: 0 };
  if (route) pointOnRoute(route, 0.4, point);
  return point;
}

test("a link can be picked on either curve and on a replica's straight line", () => {
  expect(pickLink(layout, middleOf(0, 1))).toEqual([0, 1]);
  expect(pickLink(layout, middleOf(1, 0))).toEqual([0, 1]);
  expect(pickLink(layout, middleOf(0, 1, 0))).toEqual([0, 1]);
});

test('no link is picked on empty space or among many nodes', () => {
  const many = layoutRing(shards(20), 900, 560);
  const [a, b] = many.places;

  expect(pickLink(layout, { x: 4, y: 4 })).toBeNull();
  expect(pickLink(many, { x: ((a?.x ?? 0) + (b?.x ?? 0)) / 2, y: a?.y ?? 0 })).toBeNull();
});
