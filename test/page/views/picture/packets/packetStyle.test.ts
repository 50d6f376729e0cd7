import { expect, test } from 'vitest';
import { PacketKind } from '../../../../../src/model/protocol/Frame.ts';
import {
  isHollow,
  tracePacket,
} from '../../../../../src/page/views/picture/packets/packetStyle.ts';

/** Returns the corners of the outline of a packet that moves to the right. */
function cornersOf(kind: number): readonly (readonly [x: number, y: number])[] {
  const corners: [number, number][] = [];
  const note = (x: number, y: number): void => void corners.push([x, y]);
  const pen = { moveTo: note, lineTo: note, arc: () => undefined, closePath: () => undefined };
  tracePacket(pen as unknown as CanvasRenderingContext2D, kind, false, 0, 0, 0);
  return corners;
}

const { voteRequest, vote, sentinelRequest, sentinelVote } = PacketKind;

test.each([voteRequest, vote, sentinelRequest, sentinelVote])(
  'vote packets are triangles with a front 1.5 times as long (kind %i)',
  (kind) => {
    const [front, ...back] = cornersOf(kind);
    const [x = 0, y = Number.NaN] = front ?? [];

    expect(back).toHaveLength(2);
    expect(y).toBe(0);
    for (const corner of back) expect(x / Math.hypot(...corner)).toBeCloseTo(1.5);
    expect(back[0]?.[0]).toBeLessThan(0);
  },
);

test('requests are hollow and votes are filled', () => {
  expect([voteRequest, sentinelRequest].map(isHollow)).toEqual([true, true]);
  expect([vote, sentinelVote].map(isHollow)).toEqual([false, false]);
});
