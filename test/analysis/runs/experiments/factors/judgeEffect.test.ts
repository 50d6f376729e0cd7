import { describe, expect, test } from 'vitest';
import { judgeEffect } from '../../../../../src/analysis/runs/experiments/factors/judgeEffect.ts';
import {
  fitLine,
  limitShare,
  scoreLimit,
  trendScore,
} from '../../../../../src/analysis/runs/experiments/factors/sampleStatistics.ts';
import {
  createRandomStreams,
  nextBelow,
  randomStream,
} from '../../../../../src/model/base/random.ts';

const streams = createRandomStreams(1);
const stream = randomStream(streams, 'samples');
const uniform = () => nextBelow(streams, stream, 1_000_000) / 1_000_000;
const AMOUNTS = [1, 2, 5, 10];

function judge(draw: (amount: number) => number, { seeds = 20, isBinary = false } = {}) {
  const samples = AMOUNTS.map((amount) => Array.from({ length: seeds }, () => draw(amount)));
  return judgeEffect({ amounts: AMOUNTS, samples, isBinary }, 0.02);
}

function shareOf(trials: number, holds: () => boolean): number {
  return Array.from({ length: trials }, holds).filter(Boolean).length / trials;
}

function judgePair(one: readonly number[], other: readonly number[], isBinary = false) {
  return judgeEffect({ amounts: null, samples: [one, other], isBinary }, 0.02).kind;
}

describe('the statistics', () => {
  test('the score of two samples is that of the Mann-Whitney test, corrected for ties', () => {
    // U is 15 of 16, and its variance is 16 / 12 × (9 − 6 / 56), because of the two ties.
    const [low, high] = [
      [1, 2, 3, 4],
      [3.5, 5, 5, Infinity],
    ];

    expect(trendScore([low, high])).toBeCloseTo(7 / Math.sqrt((16 / 12) * (9 - 6 / 56)), 9);
  });

  test('the limits are the quantiles of the normal distribution', () => {
    expect(scoreLimit(0.05)).toBeCloseTo(1.96, 2);
    expect(scoreLimit(0.001)).toBeCloseTo(3.2905, 2);
  });

  test('the limits of a share are those of the binomial distribution', () => {
    expect(limitShare(0, 20).most).toBeCloseTo(1 - 0.05 ** (1 / 20), 6);
    expect(limitShare(20, 20).least).toBeCloseTo(0.05 ** (1 / 20), 6);
    expect(limitShare(1, 20).least).toBeCloseTo(1 - 0.95 ** (1 / 20), 6);
  });

  test("with three seeds, a slope's interval covers the true slope in 95 % of trials", () => {
    const noise = () => Array.from({ length: 12 }, uniform).reduce((a, b) => a + b) - 6;
    const share = shareOf(4_000, () => {
      const samples = AMOUNTS.map((x) => [1, 2, 3].map(() => 2 * x + noise()));
      const { slope, slopeMargin } = fitLine(AMOUNTS, samples);
      return Math.abs(slope - 2) <= slopeMargin;
    });

    expect(share).toBeGreaterThan(0.94);
    expect(share).toBeLessThan(0.98);
  });
});

describe('the effect of a factor', () => {
  test('a line gives its slope', () => {
    expect(judge((x) => 1 + 1.3 * x + uniform())).toEqual({
      kind: 'slope',
      slope: expect.closeTo(1.3, 1),
    });
  });

  test('a curve is a trend without a slope, and so is a line with an outage that never ends', () => {
    expect(judge((x) => 10 / x + uniform())).toEqual({ kind: 'trend', from: 3, to: 0 });
    expect(judge((x) => (x === 10 ? Infinity : x))).toEqual({ kind: 'trend', from: 0, to: 3 });
  });

  test('a threshold lies between the last unaffected value and its neighbour', () => {
    const binary = { isBinary: true };

    expect(judge((x) => Number(x > 3), binary)).toEqual({ kind: 'threshold', from: 1, to: 2 });
    expect(judge((x) => Number(x < 2), binary)).toEqual({ kind: 'threshold', from: 1, to: 0 });
  });

  test('a peak is a difference, and not a trend', () => {
    expect(judge((x) => (x === 5 ? 9 : 1) + uniform())).toMatchObject({
      kind: 'difference',
      to: 2,
    });
  });

  test('values are alike only if enough runs exclude a large difference', () => {
    expect(judge(() => 10 + uniform(), { seeds: 60 }).kind).toBe('none');
    expect(judge(() => 10 + uniform())).toEqual({
      kind: 'typical',
      unseenShare: expect.closeTo(0.14),
    });
    expect(judge(() => 10 + uniform(), { seeds: 3 }).kind).toBe('moreSeeds');
    expect(judge(() => 100 * uniform() ** 8).kind).toBe('moreSeeds');
    expect(judge((x) => x, { seeds: 1 }).kind).toBe('moreSeeds');
  });

  test.each([
    [2, 20],
    [7, 50],
    [1, 1_000],
  ])('%i of %i runs without recovery are never like none', (unrecovered, length) => {
    const outages = Array.from({ length }, () => 10 + uniform());
    const worse = outages.map((one, at) => (at < unrecovered ? Infinity : one));

    expect(['moreSeeds', 'difference']).toContain(judgePair(outages, worse));
  });

  test.each([
    [
      'rare long outages',
      () => 10 + uniform(),
      () => (uniform() < 0.05 ? 130 : 10) + uniform(),
      false,
    ],
    ['losses in a tenth of runs', () => 0, () => (uniform() < 0.1 ? 200 : 0), false],
    ['failovers in a tenth of runs', () => 0, () => Number(uniform() < 0.1), true],
  ])('%s pass as no difference in at most 5 %% of trials', (_, usual, worse, isBinary) => {
    for (const length of [20, 40, 60, 100]) {
      const draw = () =>
        judgePair(Array.from({ length }, usual), Array.from({ length }, worse), isBinary);

      expect(shareOf(400, () => draw() === 'none')).toBeLessThan(0.07);
    }
  });

  test('a smooth rise is rarely taken for a threshold', () => {
    const rates = [0.05, 0.15, 0.4, 0.8];
    const draw = (x: number) => Number(uniform() < (rates[AMOUNTS.indexOf(x)] ?? 0));

    expect(shareOf(1_000, () => judge(draw, { isBinary: true }).kind === 'threshold')).toBeLessThan(
      0.04,
    );
  });

  test.each([
    ['skewed', () => uniform() ** 6, false],
    ['rare', () => Number(uniform() < 0.1), true],
    ['unrecovered', () => (uniform() < 0.3 ? Infinity : uniform()), false],
  ])('%s values without an effect rarely give one', (_, draw, isBinary) => {
    const kinds = Array.from({ length: 300 }, () => judge(draw, { isBinary }).kind);

    expect(
      kinds.filter((kind) => !['none', 'typical', 'moreSeeds'].includes(kind)).length,
    ).toBeLessThan(13);
  });
});
