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
