import { expect, test } from 'vitest';
import { SECOND_US as S } from '../../../../src/model/base/timeUnits.ts';
import { fullSyncCost } from '../../../../src/page/charts/replication/fullSyncCost.ts';
import type { ClientSecond } from '../../../../src/model/protocol/ClientsSummary.ts';

/**
 * A full sync that is requested and forked at 10 s, received at 12 s, and loaded and online at 13
 * s.
 */
const SYNC = {
  askedAtUs: 10 * S,
  forkedAtUs: 10 * S,
  receivedAtUs: 12 * S,
  loadedAtUs: 13 * S,
  onlineAtUs: 13 * S,
  isDiskless: true,
  bytes: 10,
  receivedBytes: 10,
};
const seconds = Array.from({ length: 20 }, (_, at): ClientSecond => {
  const isSlow = at === 11 || at === 12;
  const [ok, latencyP99Us] = isSlow ? [25, 8_000] : [100, 1_000];
  return { second: at, ok, latencyP99Us, latencyP50Us: 500, errors: 0, redirects: 0 };
});

test('phases and per-second samples share one axis, from four seconds before to three after', () => {
  const { phases, answers, ticks } = fullSyncCost(SYNC, 30 * S, seconds);

  expect(
    phases.map(({ name, left, width }) => [name, Math.round(left * 10), Math.round(width * 10)]),
  ).toEqual([
    ['wait', 4, 0],
    ['send', 4, 2],
    ['load', 6, 1],
    ['join', 7, 0],
  ]);
  expect(answers?.bars).toHaveLength(10);
  expect(answers?.bars[4]).toMatchObject({ left: 0.4, height: 0.25 });
  expect(ticks.map(({ second }) => second)).toEqual([0, 1, 2, 3, 4, 5]);
});

test('the worst second of the full sync is compared with the seconds before it', () => {
  const { answers, waits } = fullSyncCost(SYNC, 30 * S, seconds);

  expect([answers?.before?.value, answers?.worst]).toEqual([100, 25]);
  expect([waits?.before?.value, waits?.worst]).toEqual([1_000, 8_000]);
  expect(fullSyncCost(SYNC, 30 * S, []).answers).toBe(null);
});
