import { describe, expect, test } from 'vitest';
import { comparePhase, compareRate } from '../../../tools/fidelity/judge.ts';

const around = (middle: number, n: number): number[] =>
  Array.from({ length: n }, (_, i) => middle + (i - (n - 1) / 2) * 2);

describe('a phase', () => {
  test('has a tolerance of 5 % of its length', () => {
    expect(comparePhase('promoted', 'log', around(2_000, 20), around(2_090, 200)).agreement).toBe(
      'agrees',
    );
    const late = comparePhase('promoted', 'log', around(2_000, 20), around(2_110, 200));
    expect(late).toMatchObject({ agreement: 'differs' });
  });

  test.each([
    [7, 2_000, 'tooFewRecordings'],
    [7, 2_900, 'tooFewRecordings'],
    [8, 2_000, 'agrees'],
    [8, 2_900, 'differs'],
  ])('recorded %i times at 2000 ms and simulated at %i ms: %s', (runs, ms, agreement) => {
    const verdict = comparePhase('promoted', 'log', around(2_000, runs), around(ms, 200));
    expect(verdict.agreement).toBe(agreement);
  });
});

describe('a rate', () => {
  const windows = [1.7, 1.75, 1.8, 1.85, 1.9];

  test('has a tolerance of 5 %', () => {
    expect(compareRate('pings', [1.88], windows, true).agreement).toBe('agrees');
    expect(compareRate('pings', [2.2], windows, true)).toMatchObject({
      agreement: 'differs',
    });
  });

  test('from one window is uncertain if windows vary more than that, but from many it is not', () => {
    const one = compareRate('pings', [1.95], windows, true);
    expect(one).toMatchObject({ agreement: 'uncertain' });
    const many = compareRate('pings', Array<number>(8).fill(1.95), windows, true);
    expect(many).toMatchObject({ agreement: 'differs' });
  });

  test('that depends on the recording machine is not checked', () => {
    expect(compareRate('pings', [9], windows, false)).toMatchObject({
      agreement: 'notJudged',
    });
  });
});
