import { expect, test } from 'vitest';
import { drawMoves, type MoveMarks } from '../../../../src/views/tabs/slots/drawMoves.ts';
import { DrawingLog } from '../../../support/DrawingLog.ts';

const NOTHING: MoveMarks = {
  chosen: [],
  toGo: [],
  label: '',
  open: [],
  shown: null,
  isLeftOpen: false,
};

function draw(marks: Partial<MoveMarks>): DrawingLog {
  const log = new DrawingLog(564, 528);
  drawMoves(log.surface, { ...NOTHING, ...marks }, 0);
  return log;
}

test('a chosen range has handles at its ends, and says how many slots it is', () => {
  const log = draw({ chosen: [{ from: 0, to: 2047 }], label: '2048 slots' });

  expect(log.of('arc').map((line) => line.slice(0, 12))).toEqual(['arc 0 0 5 0 ', 'arc 512 64 5']);
  expect(log.of('fillText')).toEqual([expect.stringMatching(/^fillText 2048 slots 256 /)]);
  expect(draw({ chosen: [{ from: 5, to: 9 }], label: '5 slots' }).of('fillText')).toEqual([]);
});

test('only the slots that remain to be moved are dashed', () => {
  const dashes = (marks: Partial<MoveMarks>) =>
    draw(marks)
      .of('setLineDash')
      .filter((line) => line !== 'setLineDash ');

  expect(dashes({ chosen: [{ from: 0, to: 99 }] })).toEqual([]);
  expect(dashes({ toGo: [{ from: 0, to: 99 }] })).toEqual(['setLineDash 5,3']);
});

test('every open slot is outlined, and a line leads from the described one to the edge', () => {
  const log = draw({ open: [129, 9000], shown: 129 });

  expect(log.of('strokeRect')).toHaveLength(2);
  expect(log.of('lineTo')).toEqual(['lineTo 564 0.75']);
});
