import { expect, test } from 'vitest';
import {
  Detail,
  placePhaseLabels,
  type PhaseBox,
} from '../../../src/charts/failover/placePhaseLabels.ts';

function box(name: string, leftEm: number, rightEm: number, isPreferred = false): PhaseBox {
  return { name, length: '2.00 s', explanation: 'No reply in time', leftEm, rightEm, isPreferred };
}

test.each([
  [30, Detail.explanation],
  [11, Detail.length],
  [7, Detail.name],
  [3, Detail.none],
])('a bar of %i em that fills its row has the detail %i', (widthEm, detail) => {
  expect(placePhaseLabels([box('Detection', 0, widthEm)], widthEm)).toEqual([
    { detail, isBeside: false },
  ]);
});

test('a phase that is too short for its name has it after the bars', () => {
  expect(placePhaseLabels([box('Detection', 0, 30), box('Agreement', 30, 31)], 45)).toEqual([
    { detail: Detail.explanation, isBeside: false },
    { detail: Detail.length, isBeside: true },
  ]);
});

test('if only one name fits after the bars, it is the selected phase’s or else the last one’s', () => {
  const besides = (isSelected: boolean): readonly boolean[] =>
    placePhaseLabels([box('Agreement', 0, 1, isSelected), box('Election', 1, 2)], 11).map(
      ({ isBeside }) => isBeside,
    );

  expect(besides(true)).toEqual([true, false]);
  expect(besides(false)).toEqual([false, true]);
});

test('a phase outside the visible range is not named', () => {
  expect(placePhaseLabels([box('Detection', 0, 0)], 40)).toEqual([
    { detail: Detail.none, isBeside: false },
  ]);
});

test('the labels read in the order of the phases, whatever the widths of the bars', () => {
  const widths = [0.5, 7, 12, 30];
  const rows = widths.flatMap((a) =>
    widths.flatMap((b) => widths.map((c) => [a, a + b, a + b + c] as const)),
  );
  for (const [a, b, c] of rows)
    for (const freeEm of [0, 12, 25, 60])
      for (const preferred of [-1, 0, 1, 2]) {
        const boxes = [
          box('Detection', 0, a, preferred === 0),
          box('Agreement', a, b, preferred === 1),
          box('Election', b, c, preferred === 2),
        ];
        const places = placePhaseLabels(boxes, c + freeEm)
          .filter(({ detail }) => detail !== Detail.none)
          .map(({ isBeside }) => Number(isBeside));

        expect(places).toEqual(places.toSorted((x, y) => x - y));
      }
});
