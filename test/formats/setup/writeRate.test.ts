import { expect, test } from 'vitest';
import { checkInput } from '../../../src/formats/validation/checkInput.ts';
import { NO_WORKLOAD } from '../../../src/protocol/RunSetup.ts';
import { withWriteRate, writeRateOf } from '../../../src/formats/setup/writeRate.ts';
import { DEFAULT_SETUP } from '../../../src/formats/setup/defaultSetup.ts';
import { ObservedRun } from '../../support/observedRun.ts';

const { workload: usual } = DEFAULT_SETUP;
const RATES = [0, 1, 3, 10, 30, 150, 500, 1_500, 5_000];

test.each([
  ['the default workload', usual],
  ['only writes', { ...usual, readPercent: 0 }],
  ['only reads', { ...usual, readPercent: 100 }],
  ['many reads', { ...usual, ratePerSecond: 100_000, readPercent: 90 }],
  ['no clients', NO_WORKLOAD],
])('every write rate can be set from every other one, starting with %s', (_, start) => {
  for (const first of RATES)
    for (const rate of RATES) {
      const workload = withWriteRate(withWriteRate(start, first), rate);
      expect(checkInput({ type: 'workload.set', workload }, 6).ok).toBe(true);
      // The rate and the share of reads are whole numbers.
      expect(Math.abs((writeRateOf(workload) ?? NaN) - rate)).toBeLessThanOrEqual(0.5);
    }
});

test('the clients achieve the new write rate, and keep reading', () => {
  const workload = withWriteRate(usual, 1_500);
  const run = new ObservedRun().to(5_000).give({ type: 'workload.set', workload }).to(6_000);
  const before = run.summary.ledger.acked;
  const { ledger, clients, settings } = run.to(10_000).summary;

  expect(Math.round(settings.writesPerSecond ?? 0)).toBe(1_500);
  expect(Math.round((ledger.acked - before) / 4 / 100)).toBe(15);
  expect(Math.round(clients.okPerSecond / 50)).toBe(33);
});

test('a workload without a target rate has no write rate', () => {
  expect(writeRateOf({ ...usual, ratePerSecond: 0 })).toBeNull();
  expect(writeRateOf({ ...usual, replay: [] })).toBeNull();
});
