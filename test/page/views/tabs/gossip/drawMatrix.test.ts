import { expect, test } from 'vitest';
import { Belief, NodeField, ProcessState } from '../../../../../src/model/protocol/Frame.ts';
import { drawMatrix } from '../../../../../src/page/views/tabs/gossip/drawMatrix.ts';
import { DrawingLog } from '../../../../support/DrawingLog.ts';
import { workspace } from '../../../../support/workspace.ts';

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
  drawMatrix(workspace.session, log.surface, {
    table,
    t: (key) => key.replace('gossip.', ''),
    labelOf,
    selected: null,
    focused: null,
  });
  return log;
}

/** Returns the texts below the column names. */
function wordsWith(state: number): readonly (string | undefined)[] {
  return drawWith(state)
    .of('fillText')
    .map((line) => line.split(' ')[1])
    .slice(NAMES.length);
}

test('each row states its flags in words, and a stopped node shows none', () => {
  expect(wordsWith(ProcessState.up)).toEqual(['A', 'fail', 'B', 'fine']);
  expect(wordsWith(ProcessState.killed)).toEqual(['A', 'fail', 'B', 'gone']);
});
