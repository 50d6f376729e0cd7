import { expect, test } from 'vitest';
import { viewOf, WHOLE } from '../../../../src/page/charts/large/camera.ts';
import { layoutLargeCluster } from '../../../../src/page/charts/large/largeLayout.ts';
import { layoutLargePartitionLines } from '../../../../src/page/charts/large/largePartitionLines.ts';
import { distanceToPartitionLine } from '../../../../src/page/charts/large/partitionLines.ts';
import { FakeLargeCluster } from '../../../support/FakeLargeCluster.ts';

const { cluster } = new FakeLargeCluster({ masters: 33, replicasPerMaster: 1 }, 3);
const view = viewOf(layoutLargeCluster(cluster, 900, 300), WHOLE);
const nodes = view.places.map(({ index }) => index);

function linesOf(from: readonly number[], to = nodes.filter((node) => !from.includes(node))) {
  return layoutLargePartitionLines(cluster, view, { from, to });
}

test('the gap between sites is wide, and its teeth touch no dot', () => {
  const [gap] = linesOf(cluster.sites[0]!.nodes);
  const nearest = Math.min(...view.places.map((place) => distanceToPartitionLine(gap!, place)));

  expect(gap?.width).toBeGreaterThan(16);
  expect(nearest).toBeGreaterThan(view.radius + gap!.width * 0.65);
});

test('a line separates the sides, with `across` pointing from the first to the second', () => {
  const top = view.places.filter(({ y }) => y < view.pitch).map(({ index }) => index);
  const { handle, across } = linesOf(top)[0]!;
  const beyond = view.places.filter(
    ({ x, y }) => (x - handle.x) * across.x + (y - handle.y) * across.y < 0,
  );

  expect(beyond.map(({ index }) => index)).toEqual(top);
});

test('a fault between two nodes has a line that is only as long as a dot needs', () => {
  const [a, b] = linesOf([33], [36])[0]!.points;

  expect(Math.hypot(a!.x - b!.x, a!.y - b!.y)).toBeCloseTo(view.pitch);
});

test('an isolated node is enclosed, and the handle of its outline is fully visible', () => {
  for (const place of view.places) {
    const fence = linesOf([place.index])[0]!;
    const { x, y } = fence.handle;
    expect(fence.shape).toBe('fence');
    expect(distanceToPartitionLine(fence, place)).toBeCloseTo(view.pitch / 2);
    expect(Math.min(x, y, view.width - x, view.height - y)).toBeGreaterThan(12);
  }
});

test('an empty or unknown side has no line', () => {
  expect([linesOf([], [1, 2]), linesOf([98, 99], [1, 2])]).toEqual([[], []]);
});
