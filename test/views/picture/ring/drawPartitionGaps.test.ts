import { expect, test } from 'vitest';
import { layoutRing } from '../../../../src/charts/ring/ringLayout.ts';
import { layoutPartitionLine } from '../../../../src/charts/ring/partitionLines.ts';
import { CLIENT_END, PacketKind, type FrameView } from '../../../../src/protocol/Frame.ts';
import type { LinkFault } from '../../../../src/protocol/WorldInput.ts';
import {
  drawPartitionGaps,
  type GapScene,
} from '../../../../src/views/picture/ring/drawPartitionGaps.ts';

const layout = layoutRing(
  [0, 1, 2].map((shard) => ({ shard, nodes: [shard] })),
  900,
  560,
);
const wall = layoutPartitionLine(layout, [0], [1, 2]);

/**
 * The number of gaps drawn in the partition lines for these flows, each `[from, to, per second]`.
 */
function gates(flows: readonly (readonly [number, number, number])[], isCut = true): number {
  let strokes = 0;
  const nothing = (): void => {};
  const pen = { beginPath: nothing, moveTo: nothing, quadraticCurveTo: nothing };
  const scene: GapScene = {
    layout,
    frame: {
      flows: Float32Array.from(
        flows.flatMap(([from, to, rate]) => [from, to, PacketKind.request, rate]),
      ),
    } as FrameView,
    partitionLines: isCut && wall ? [{ line: wall, fault: {} as LinkFault }] : [],
    palette: { colour: { backdrop: 'white' } },
    context: { ...pen, strokeStyle: '', lineWidth: 1, stroke: () => void strokes++ },
  };
  drawPartitionGaps(scene);
  return strokes;
}

test('a partition line has gaps only where clients write through it', () => {
  expect(gates([[CLIENT_END, 0, 90]])).toBe(1);
  expect(
    gates([
      [CLIENT_END, 0, 90],
      [0, CLIENT_END, 90],
      [0, 1, 5],
    ]),
  ).toBe(2);
  expect(gates([[CLIENT_END, 0, 0]])).toBe(0);
  expect(gates([[CLIENT_END, 0, 90]], false)).toBe(0);
});
