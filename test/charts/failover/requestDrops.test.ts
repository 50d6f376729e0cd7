import { expect, test } from 'vitest';
import { requestDrops } from '../../../src/charts/failover/requestDrops.ts';
import type { Outage } from '../../../src/protocol/Availability.ts';

const outage: Outage = { shard: 0, fromUs: 2.5e6, toUs: 4.5e6, isOver: true, phases: [] };

function dropsOf(rates: readonly number[], errors = 0) {
  const seconds = rates.map((ok, at) => ({
    second: at + 1,
    ok,
    errors,
    redirects: 0,
    latencyP50Us: 0,
    latencyP99Us: 0,
  }));
  return requestDrops(seconds, [{ ...outage, look: 'failing', outage }]);
}

test('a drop covers the seconds of an outage with clearly fewer successful requests', () => {
  expect(dropsOf([300, 300, 150, 0, 290, 100])).toEqual([
    { fromUs: 2e6, toUs: 4e6, outage, isStalled: true },
  ]);
});

test('clients that get errors are not stalled', () => {
  expect(dropsOf([300, 300, 150, 0, 290], 5)).toMatchObject([{ isStalled: false }]);
});

test('an outage that the clients hardly notice is not a drop', () => {
  expect(dropsOf([300, 300, 295, 290, 300])).toEqual([]);
});
