import { expect, test } from 'vitest';
import { isLossShown } from '../../../src/views/timeline/failover/isLossShown.ts';

test('a past loss is marked only while writes are lost, and a loss after a rewind always', () => {
  expect(isLossShown({ nowUs: 10, ledger: { lost: 3 } }, 5)).toBe(true);
  expect(isLossShown({ nowUs: 10, ledger: { lost: 0 } }, 5)).toBe(false);
  expect(isLossShown({ nowUs: 10, ledger: { lost: 0 } }, 15)).toBe(true);
});
