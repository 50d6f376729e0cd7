import { describe, expect, test } from 'vitest';
import {
  bringIntoView,
  panBy,
  viewOf,
  WHOLE,
  zoomAt,
  zoomMax,
} from '../../../../src/page/charts/large/camera.ts';
import { layoutLargeCluster } from '../../../../src/page/charts/large/largeLayout.ts';
import { layoutLargePartitionLines } from '../../../../src/page/charts/large/largePartitionLines.ts';
import { sidesOfLine } from '../../../../src/page/charts/hitTest.ts';
import { FakeLargeCluster } from '../../../support/FakeLargeCluster.ts';

const SENTINELS = { count: 15, quorum: 8, downAfterMs: 2_000 };
const thousand = new FakeLargeCluster({ masters: 500, replicasPerMaster: 1 }, 3);
const layout = layoutLargeCluster(thousand.cluster, 886, 350);

describe.each([
  ['three sites', thousand],
  ['nine sites', new FakeLargeCluster({ masters: 250, replicasPerMaster: 3 }, 9)],
  ['no sites', new FakeLargeCluster({ masters: 300, replicasPerMaster: 2, emptyNodes: 7 })],
  ['200 nodes', new FakeLargeCluster({ masters: 50, replicasPerMaster: 3 })],
  [
    'one long shard',
    new FakeLargeCluster({ mode: 'standalone', masters: 1, replicasPerMaster: 300 }),
  ],
  ['Sentinels', new FakeLargeCluster({ mode: 'standalone', masters: 60, sentinels: SENTINELS }, 3)],
])('%s', (_, { cluster }) => {
  test.each([
    [886, 350],
    [390, 180],
  ])('every node has a place of its own in %i × %i, within its site', (width, height) => {
    const { places, pitch, columns } = layoutLargeCluster(cluster, width, height);
    const strays = places.filter(({ index, x, y }) => {
      const { left = 0, right = 0 } = columns[cluster.siteOf[index] ?? 0] ?? {};
      return x <= left || x >= right || y <= 0 || y >= height;
    });
    const touching = places.filter((a) =>
      places.some((b) => a !== b && Math.hypot(a.x - b.x, a.y - b.y) < pitch - 0.01),
    );
    expect(places.map(({ index }) => index)).toEqual(cluster.cards.map(({ index }) => index));
    expect([strays, touching]).toEqual([[], []]);
    expect(pitch).toBeGreaterThan(5);
  });
});

test('the dots of 66 nodes have names, unless the text is magnified, and those of 1000 do not', () => {
  const { cluster } = new FakeLargeCluster({ masters: 33, replicasPerMaster: 1 });
  const few = layoutLargeCluster(cluster, 886, 382);
  const views = [viewOf(few, WHOLE), viewOf(few, WHOLE, 1.75), viewOf(layout, WHOLE)];
  expect(views.map(({ hasNames }) => hasNames)).toEqual([true, false, false]);
});

test('zooming in keeps the point under the pointer fixed, and ends at labelled discs', () => {
  const at = layout.places[250] ?? { x: 0, y: 0 };
  const camera = zoomAt(layout, WHOLE, at, 1_000);
  const view = viewOf(layout, camera);
  expect(camera.zoom).toBe(zoomMax(layout));
  expect(view.places[250]?.x).toBeCloseTo(at.x);
  expect(view.places[250]?.y).toBeCloseTo(at.y);
  expect([view.hasNames, viewOf(layout, camera, 1.75).hasNames]).toEqual([true, true]);
  expect(view.inView.length).toBeLessThan(80);
  expect(zoomAt(layout, camera, { x: 5, y: 5 }, 0.001)).toEqual(WHOLE);
});

test('the view stays on the cluster and pans to a node that is out of view', () => {
  const corner = panBy(layout, zoomAt(layout, WHOLE, { x: 400, y: 100 }, 4), 1e6, 1e6);
  expect(corner).toEqual({ zoom: 4, x: 0, y: 0 });
  expect(bringIntoView(layout, corner, 0)).toBe(corner);
  const { inView } = viewOf(layout, bringIntoView(layout, corner, 999));
  expect(inView.map(({ index }) => index)).toContain(999);
});

describe('the line of a partition', () => {
  const view = viewOf(layout, WHOLE);
  const partitionLinesOf = (from: readonly number[]) => {
    const to = view.places.map(({ index }) => index).filter((node) => !from.includes(node));
    return layoutLargePartitionLines(thousand.cluster, view, { from, to });
  };

  test('is drawn in each gutter beside a site', () => {
    const [, second, third] = view.columns.map(({ left }) => left);
    expect(partitionLinesOf(thousand.site(3)).map(({ handle }) => handle.x)).toEqual([third]);
    expect(
      partitionLinesOf(thousand.site(2)).map(({ handle, across }) => [handle.x, across.x]),
    ).toEqual([
      [second, -1],
      [third, 1],
    ]);
  });

  test('runs where it was drawn between two rows of dots', () => {
    const y = (view.places[0]?.y ?? 0) + view.pitch * 2.5;
    const [wall] = partitionLinesOf(sidesOfLine(view.places, { x: 0, y }, { x: 9, y }).left);
    expect(wall?.shape).toBe('line');
    expect(wall?.handle.y).toBeCloseTo(y);
  });

  test.each([11, 50, 137, 333])('is found at any slant: %i px offset', (aside) => {
    const { left } = sidesOfLine(view.places, { x: 400, y: 0 }, { x: 400 + aside, y: 290 });
    const [a, b] = partitionLinesOf(left)[0]?.points ?? [];
    const sides = a && b && sidesOfLine(view.places, a, b);
    expect([sides?.left, sides?.right]).toContainEqual(left);
  });

  test('is omitted if it would enclose unaffected nodes', () => {
    expect(partitionLinesOf([100, 400, 700])).toEqual([]);
  });
});
