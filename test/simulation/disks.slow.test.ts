/**
 * Checks that each fsync policy keeps its durability guarantee when servers are killed or lose
 * power.
 */
import { expect, test } from 'vitest';
import { guaranteedAgeMs, runDisks } from '../../tools/simulation/runDisks.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 120_000;
const SEEDS = Array.from({ length: 16 }, (_, i) => 7_000 + i);

test.each(SEEDS)('guaranteed writes survive, seed %i', { timeout: TIMEOUT_MS }, (seed) => {
  const { broken, ledger } = runDisks(seed);
  expect(broken).toEqual([]);
  expect(Object.keys(ledger.lostByReason).filter((reason) => reason !== 'notOnDisk')).toEqual([]);
});

test('always guarantees every write, and the other policies guarantee writes that are old enough', () => {
  expect(guaranteedAgeMs('always', 'host.powerCut', 1_500)).toBe(0);
  expect(guaranteedAgeMs('no', 'node.kill', 0)).toBe(0);
  expect(guaranteedAgeMs('everysec', 'node.kill', 0)).toBeLessThan(300);
  expect(guaranteedAgeMs('everysec', 'host.powerCut', 0)).toBeLessThan(1_500);
});
