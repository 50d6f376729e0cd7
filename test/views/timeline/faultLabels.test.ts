import { expect, test } from 'vitest';
import { faultLabels } from '../../../src/views/timeline/faultLabels.ts';

function textsAt(...places: readonly number[]): readonly string[] {
  const marks = places.map((xPx, seq) => ({ xPx, seq }));
  const labelOf = (seq: number): string => `kill ${'ABCDEF'.charAt(seq)}`;
  return faultLabels(marks, labelOf, (text) => text.length * 7).map(({ text }) => text);
}

test('simultaneous faults share a label that names both', () => {
  expect(textsAt(10, 10, 300)).toEqual(['kill A, kill B', 'kill C']);
});

test('a label names at most three faults', () => {
  expect(textsAt(10, 12, 14, 16, 18, 400)).toEqual(['kill A, kill B, kill C, …', 'kill F']);
});
