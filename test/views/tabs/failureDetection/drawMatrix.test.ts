import { expect, test } from 'vitest';
import { Belief, NodeField, ProcessState } from '../../../../src/protocol/Frame.ts';
import { drawMatrix } from '../../../../src/views/tabs/failureDetection/drawMatrix.ts';
import { DrawingLog } from '../../../support/DrawingLog.ts';

const NAMES = ['A', 'B'];

/** Draws a matrix in which A has marked B as FAIL, and B's process is in `state`. */
function drawWith(state: number): DrawingLog {
  const nodes = new Float64Array(2 * NodeField.size);
  nodes[NodeField.size + NodeField.state] = state;
  const table = {
    nodeCount: 2,
    beliefs: Uint8Array.of(Belief.unknown, Belief.fail, Belief.fine, Belief.unknown),
    nodes,
    order: [0, 1],
    disputes: [],
    failed: [1],
    version: 1,
  };
  const log = new DrawingLog(300, 300);
  const labelOf = (at: number): string => NAMES[at] ?? '';
  drawMatrix(log.surface, { table, labelOf, selected: null, focused: null });
  return log;
}

test('a stopped node has a crossed-out ring beside its name, and the cross means only FAIL', () => {
  const [running, killed] = [drawWith(ProcessState.up), drawWith(ProcessState.killed)];
  const words = killed.of('fillText').map((line) => line.split(' ')[1]);

  expect(new Set(words)).toEqual(new Set(NAMES));
  expect(killed.of('arc')).toHaveLength(running.of('arc').length + 1);
  expect(killed.of('lineTo')).toHaveLength(running.of('lineTo').length + 1);
});
