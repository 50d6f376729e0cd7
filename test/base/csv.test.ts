import { expect, test } from 'vitest';
import { csvOf } from '../../src/base/csv.ts';

const cell = (value: string | number | null): string => csvOf([[value]]).slice(1, -2);

test('a file says that it is UTF-8, and its lines end as RFC 4180 wants', () => {
  expect(
    csvOf([
      ['节点', 'ms'],
      ['A/1', 1.5],
    ]),
  ).toBe('\uFEFF节点,ms\r\nA/1,1.5\r\n');
});

test('what would part cells or rows is quoted', () => {
  expect(['a,b', 'a;b', 'a"b', 'a\nb'].map(cell)).toEqual(['"a,b"', '"a;b"', '"a""b"', '"a\nb"']);
});

test('a text never becomes a formula, and a negative number stays a number', () => {
  expect(['=1+1', ' +1', '-1', '@A1', -1].map(cell)).toEqual([
    "'=1+1",
    "' +1",
    "'-1",
    "'@A1",
    '-1',
  ]);
});

test('what is no figure leaves its cell empty', () => {
  expect([null, Number.NaN, Infinity].map(cell)).toEqual(['', '', '']);
});
