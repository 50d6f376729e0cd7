import { describe, expect, test } from 'vitest';
import { judgePhase, judgeRate } from '../../../tools/fidelity/judge.ts';

const around = (middle: number, n: number): number[] =>
  Array.from({ length: n }, (_, i) => middle + (i - (n - 1) / 2) * 2);

describe('a phase', () => {
  test('is held by 5 % of its length', () => {
    expect(judgePhase('promoted', 'log', around(2_000, 20), around(2_090, 200)).passed).toBe(true);
    const late = judgePhase('promoted', 'log', around(2_000, 20), around(2_110, 200));
    expect(late).toMatchObject({ passed: false, isUncertain: false });
  });

  test('has an uncertain median when fewer than 8 runs were recorded', () => {
    const few = judgePhase('promoted', 'log', around(2_000, 7), around(2_900, 200));
    expect(few).toMatchObject({ passed: false, isUncertain: true });
  });
});

describe('a rate', () => {
  const windows = [1.7, 1.75, 1.8, 1.85, 1.9];

  test('is held by 5 %', () => {
    expect(judgeRate('pings', [1.88], windows, true).passed).toBe(true);
    expect(judgeRate('pings', [2.2], windows, true)).toMatchObject({
      passed: false,
      isUncertain: false,
    });
  });

  test('of one window is uncertain where windows differ by more; of many it is not', () => {
    const one = judgeRate('pings', [1.95], windows, true);
    expect(one).toMatchObject({ passed: false, isUncertain: true });
    const many = judgeRate('pings', Array<number>(8).fill(1.95), windows, true);
    expect(many).toMatchObject({ passed: false, isUncertain: false });
  });

  test('that tells of the recording machine is not judged', () => {
    expect(judgeRate('pings', [9], windows, false)).toMatchObject({
      isJudged: false,
      passed: true,
    });
  });
});
