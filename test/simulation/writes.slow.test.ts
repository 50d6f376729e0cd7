/**
 * Runs a short version of `npm run sim -- --writes`, and verifies that its check detects an
 * incorrect write ledger.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { WriteClassifier } from '../../src/engine/ledger/WriteClassifier.ts';
import type { WriteStatus } from '../../src/protocol/Writes.ts';
import { checkWrites } from '../../tools/writes/checkWrites.ts';

const SEEDS = Array.from({ length: 24 }, (_, at) => at + 1);

test.each([
  [150, 'a workload write that a manual failover delayed'],
  [167, 'a migrated key that remains only in the base file of an AOF directory'],
  [175, 'a renamed key that was migrated off a replaced master'],
  [100_264, 'a key that exists only in the socket buffer of a paused MIGRATE target'],
  [101_119, 'a key that remained on the old owner when its slot was taken over'],
  [201_113, 'a reset discards the stream that a paused replica has not read'],
  [401_897, 'Sentinels that name different masters with the same epoch'],
  [500_026, 'a promotion that its Sentinel, which is in TILT, has not announced'],
  [500_657, 'a promotion that its Sentinel has not seen yet'],
  [600_757, 'a promotion that is announced while the check reads the keys'],
  [701_873, 'a retransmitted REPLICAOF NO ONE that arrives after the repair'],
])('seed %i: %s', (seed) => {
  expect(checkWrites(seed).disagreements).toEqual([]);
});

test('the library, the page and `try` agree with a record that is kept outside the ledger', () => {
  const results = SEEDS.map((seed) => checkWrites(seed));

  expect(results.flatMap(({ disagreements }) => disagreements)).toEqual([]);
  expect(results.filter(({ broken }) => broken.atRisk > 0).length).toBeGreaterThan(2);
  expect(results.filter(({ repaired }) => repaired.lost > 0).length).toBeGreaterThan(2);
});

test.each<[WriteStatus, WriteStatus]>([
  ['lost', 'safe'],
  ['lost', 'atRisk'],
  ['atRisk', 'safe'],
  ['atRisk', 'lost'],
  ['safe', 'atRisk'],
])('the check fails if writes that are %s are reported as %s', (actual, reported) => {
  const statusOf = Reflect.get(WriteClassifier.prototype, 'statusOf');
  const spy = vi.spyOn(WriteClassifier.prototype, 'statusOf');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: WriteClassifier, serial) {
    const status = statusOf.call(this, serial);
    return status === actual ? reported : status;
  });

  expect(SEEDS.some((seed) => checkWrites(seed).disagreements.length > 0)).toBe(true);
});
