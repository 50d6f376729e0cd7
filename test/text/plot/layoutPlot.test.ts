import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { wrapText } from '../../../src/model/base/wrapText.ts';
import { findDotForKey, findNearestDot } from '../../../src/text/plot/findDot.ts';
import { LIGHT_INKS, PART_TINTS } from '../../../src/text/plot/inks.ts';
import { layoutPlot, type RunDot } from '../../../src/text/plot/layoutPlot.ts';
import type { PlotData } from '../../../src/text/plot/PlotData.ts';
import { SMALL, textWidthPx, type DrawnShape } from '../../../src/text/plot/shapes.ts';

const WORDS = {
  run: 'One run',
  middle: 'Median',
  range: 'Range',
  recorded: 'Real',
  invalid: 'Invalid run',
  never: 'no recovery',
  logScale: 'logarithmic',
};

/** @param values of each series, column and run */
function dataOf(amounts: readonly (number | null)[], values: readonly number[][][]): PlotData {
  const series = values.map((columns, row) => ({
    label: values.length > 1 ? `${row} masters` : '',
    points: amounts.map((_, column) => {
      const sorted = [...Float64Array.from(columns[column] ?? []).toSorted()];
      const [low = 0, middle = 0, high = 0] = [0, sorted.length >> 1, -1].map((at) =>
        sorted.at(at),
      );
      return {
        choice: row * amounts.length + column,
        runs: sorted.map((value, seed) => ({ seed, value })),
        isInvalid: false,
        summary: sorted.length > 0 ? { low, middle, high } : null,
        recorded: [],
      };
    }),
  }));
  const columns = amounts.map((amount, at) => ({ amount, label: `${amount ?? `Valkey ${at}`}` }));
  return {
    yTitle: 'Outage',
    yUnit: 's',
    yKind: 'measure',
    xTitle: 'X',
    columns,
    series,
    words: WORDS,
  };
}

function edgesOf({ attributes, text = '' }: DrawnShape): readonly number[] {
  const look = { ...SMALL, sizePx: Number(attributes['font-size']) };
  const width = textWidthPx(text, { ...look, isBold: attributes['font-weight'] === 600 });
  const share = { middle: 0.5, end: 1 }[String(attributes['text-anchor'])] ?? 0;
  const left = Number(attributes['x']) - share * width;
  return [left, left + width];
}

test('every run has a dot, higher for a higher value, and everything is inside the plot', async () => {
  const value = fc.oneof(
    fc.nat(50_000).map((ms) => ms / 100),
    fc.constantFrom(0, Infinity),
  );
  const amounts = fc.oneof(
    fc.uniqueArray(fc.nat(60_000), { minLength: 1, maxLength: 12 }),
    fc.array(fc.constant(null), { minLength: 1, maxLength: 12 }),
  );
  const values = fc.array(fc.array(fc.array(value, { maxLength: 4 })), {
    minLength: 1,
    maxLength: 12,
  });
  const property = fc.property(
    amounts,
    values,
    fc.integer({ min: 340, max: 1_400 }),
    (xs, ys, width) => {
      const data = dataOf(xs, ys);
      const { dots, shapes } = layoutPlot(data, width, 400);
      const runs = data.series
        .flatMap(({ points }) => points)
        .flatMap(({ choice, runs: own }) => own.map((run) => ({ ...run, choice })))
        .toSorted((a, b) => Number(a.value > b.value) - Number(a.value < b.value));
      const drawn = runs.map((run) =>
        dots.flat().find(({ choice, seed }) => choice === run.choice && seed === run.seed),
      );
      const heights = drawn.map((dot) => dot?.y ?? NaN);
      const lefts = [
        ...drawn.map((dot) => dot?.x ?? NaN),
        ...shapes.filter(({ text }) => text).flatMap(edgesOf),
      ];

      expect(heights).toEqual(heights.toSorted((a, b) => b - a));
      expect(heights.filter((y) => !(y >= 0 && y <= 400))).toEqual([]);
      expect(lefts.filter((x) => !(x >= -1 && x <= width + 1))).toEqual([]);
      expect(JSON.stringify(shapes)).not.toMatch(/NaN|Infinity|null/);
    },
  );
  await fc.assert(property, { numRuns: 150, seed: 1 });
});

test.each([
  [[1, 2, 5], 1 / 4, 'X'],
  [[10, 100, 1_000], 1 / 2, 'X · logarithmic'],
  [[null, null, null], 1 / 2, 'X'],
])('the middle column of %j lies at %f of the way', (amounts, share, title) => {
  const { dots, shapes } = layoutPlot(dataOf(amounts, [[[1], [1], [1]]]), 800, 400);
  const [first = 0, middle = 0, last = 0] = dots.flat().map(({ x }) => x);

  expect((middle - first) / (last - first)).toBeCloseTo(share);
  expect(shapes.map(({ text }) => text)).toContain(title);
});

test('a line joins numbers, but no categories and no point without recovery', () => {
  const lineLengths = (amounts: readonly (number | null)[], last: number): readonly number[] =>
    layoutPlot(dataOf(amounts, [[[1], [2], [last]]]), 800, 400)
      .shapes.filter(({ stroke }) => stroke === 'shard-0')
      // The first one is in the legend.
      .slice(1)
      .map(({ attributes }) => new Set(String(attributes['d']).match(/ [\d.]+/g)).size);

  expect(lineLengths([1, 2, 3], 3)).toEqual([3]);
  expect(lineLengths([1, 2, 3], Infinity)).toEqual([2, 1]);
  expect(lineLengths([null, null, null], 3)).toEqual([1, 1, 1]);
});

test('the arrow keys reach the runs, and a pointer only those near it', () => {
  const { dots } = layoutPlot(
    dataOf(
      [1, 2],
      [
        [
          [1, 2, 3],
          [4, 5, 6],
        ],
      ],
    ),
    800,
    400,
  );
  const press = (...keys: string[]): RunDot | null =>
    keys.reduce<RunDot | null>((dot, key) => findDotForKey(dots, dot, key), null);
  const { x = 0, y = 0 } = press('End') ?? {};

  expect(press('ArrowRight')).toMatchObject({ choice: 0, seed: 1 });
  expect(press('End', 'ArrowRight', 'ArrowUp', 'ArrowUp')).toMatchObject({ choice: 1, seed: 2 });
  expect(press('Tab')).toBeNull();
  expect(findNearestDot(dots, { x: x + 5, y }, 12)).toMatchObject({ choice: 0, seed: 2 });
  expect(findNearestDot(dots, { x: x + 50, y }, 12)).toBeNull();
});

test('wrapped text keeps its characters, and no line is too wide', async () => {
  const text = fc
    .array(fc.constantFrom('a', 'word', ' ', '节', '，', '·'))
    .map((all) => all.join(''));
  const property = fc.property(text, fc.integer({ min: 1, max: 12 }), (whole, width) => {
    const lines = wrapText(whole, width, ({ length }) => length);
    expect(lines.join('').replaceAll(' ', '')).toBe(whole.replaceAll(' ', ''));
    expect(lines.filter(({ length }) => length > width)).toEqual([]);
  });
  await fc.assert(property, { seed: 1 });
});

test('the colours are those of the light theme, and of the timeline’s phases', () => {
  const theme = readFileSync('src/page/app/theme.css', 'utf8');
  for (const [ink, colour] of Object.entries(LIGHT_INKS))
    expect(theme).toContain(`--${ink}: light-dark(${colour},`);
  const rows = readFileSync('src/page/views/timeline/failover/Rows.module.css', 'utf8');
  const [, rules = ''] = /^\.hue \{(.*?)^\}/ms.exec(rows) ?? [];
  const valueOf = (name: string, phase: string): string | undefined =>
    (
      new RegExp(`'${phase}'[^{]*\\{\\s*--${name}: (.*);`).exec(rules) ??
      new RegExp(`--${name}: (.*);`).exec(rules)
    )?.[1];
  const phases = {
    detection: 'detect',
    agreement: 'agree',
    election: 'vote',
    clientRecovery: 'write',
  };
  for (const [part, phase] of Object.entries(phases)) {
    const { ink, opacity } = PART_TINTS[part as keyof typeof phases];
    expect([valueOf('hue', phase), valueOf('strength', phase)]).toEqual([
      `var(--${ink})`,
      `${opacity * 100}%`,
    ]);
  }
});

test('each nine has the same height, and 100 % has a row of its own above them', () => {
  const data = {
    ...dataOf([1], [[[90, 99, 99.9, 99.99, 100]]]),
    yKind: 'nines',
    yUnit: '%',
  } as const;
  const { dots, shapes } = layoutPlot(data, 600, 400);
  const ys = dots.flat().map(({ y }) => y);
  const steps = ys.slice(1).map((y, at) => (ys[at] ?? 0) - y);

  expect(shapes.flatMap(({ text }) => (text?.endsWith('%') ? text : []))).toEqual([
    '90 %',
    '99 %',
    '99.9 %',
    '99.99 %',
    '100 %',
  ]);
  expect(steps[1]).toBeCloseTo(steps[0] ?? NaN);
  expect(steps[2]).toBeCloseTo(steps[0] ?? NaN);
  expect(steps[3]).toBeGreaterThan(20);
});

test.each([[[100, 100]], [[0, 100]], [[99, 99]], [[99.999_999_9]]])(
  'the availabilities %j are inside the plot',
  (values) => {
    const { dots } = layoutPlot({ ...dataOf([1], [[values]]), yKind: 'nines' }, 600, 400);

    expect(dots.flat().filter(({ y }) => y > 0 && y < 400)).toHaveLength(values.length);
  },
);
