import { expect, test } from 'vitest';
import { drawSlots } from '../../../../src/views/tabs/slots/drawSlots.ts';
import { DrawingLog } from '../../../support/DrawingLog.ts';

test.each([500, 900, 1600])(
  'a shard without a pattern is one solid area on a map of %i px',
  (side) => {
    const log = new DrawingLog(side, side);
    const runs = [{ from: 0, to: 16_383, owner: 0 }];
    drawSlots(log.surface, { runs, differences: [], shardOf: () => 0 });

    expect(log.of('fillRect')).toEqual([expect.stringMatching(/in shard-0$/)]);
  },
);

test('an area is labelled with its owner and range; a thin one only if it is marked', () => {
  const runs = [
    { from: 0, to: 8_191, owner: 0 },
    { from: 8_192, to: 8_200, owner: 1 },
    { from: 8_201, to: 16_383, owner: 2 },
  ];
  const labelsWith = (marked: readonly number[]): readonly string[] => {
    const log = new DrawingLog(400, 400);
    const nameOf = (owner: number): string => 'ABC'.charAt(owner);
    drawSlots(log.surface, { runs, differences: [], shardOf: () => 0, nameOf, marked });
    return log.of('fillText').flatMap((line) => /\w: [\d-]+/.exec(line) ?? []);
  };

  expect(labelsWith([])).toEqual(['A: 0-8191', 'C: 8201-16383']);
  expect(labelsWith([1])).toEqual(['A: 0-8191', 'B: 8192-8200', 'C: 8201-16383']);
});
