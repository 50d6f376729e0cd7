import { expect, test } from 'vitest';
import {
  placeOnRing,
  ringPath,
  spreadNames,
  type Ring,
} from '../../../src/charts/replication/placeOnRing.ts';

const RING: Ring = { centre: 100, radius: 50, outerRadius: 70 };
const BYTES = { firstByte: 1_001, newestByte: 2_000, backlogBytes: 1_000 };

test('a replica in sync is at the top, and lagging replicas are counter-clockwise from it', () => {
  expect(placeOnRing(RING, BYTES, 2_001)).toEqual({ x: 100, y: 50, turns: 0, isGone: false });
  const quarter = placeOnRing(RING, BYTES, 1_751);
  expect(quarter.turns).toBe(0.25);
  expect([quarter.x, quarter.y].map(Math.round)).toEqual([50, 100]);
});

test('a replica whose offset has left the backlog is outside the ring', () => {
  expect(placeOnRing(RING, BYTES, 1_001).isGone).toBe(false);
  const gone = placeOnRing(RING, BYTES, 1_000);
  expect(gone.isGone).toBe(true);
  expect(Math.hypot(gone.x - 100, gone.y - 100)).toBeCloseTo(70);
  expect(placeOnRing(RING, BYTES, -1_000_000).turns).toBeLessThan(1.5);
});

test('a full circle is drawn as a complete ring', () => {
  expect(ringPath(RING, 50, 0, 1)).toContain('A50 50 0 1 0 ');
  expect(ringPath(RING, 50, 0, 0.25)).toBe('M100.00 50.00A50 50 0 0 0 50.00 100.00');
});

test('labels of replicas at the same position do not overlap', () => {
  const place = placeOnRing(RING, BYTES, 2_001);
  const [first, ...others] = spreadNames(RING, [place, place, place]);
  expect(first).toBe(place);
  for (const [at, name] of others.entries())
    for (const other of [first, ...others.slice(0, at)])
      expect(Math.hypot(name.x - (other?.x ?? 0), name.y - (other?.y ?? 0))).toBeGreaterThan(26);
});
