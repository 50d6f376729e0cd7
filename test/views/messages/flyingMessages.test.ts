import { expect, test } from 'vitest';
import { FrameHeader, PacketField, PacketKind } from '../../../src/protocol/Frame.ts';
import { readFlying } from '../../../src/views/messages/flyingMessages.ts';

/** Packets from node 0 to nodes 1, 2, … with the given progress. */
function inFlight(progress: readonly number[], next = -1) {
  const header = new Float64Array(FrameHeader.size);
  header[FrameHeader.nextPacket] = next;
  const packets = new Float32Array(progress.length * PacketField.size);
  for (const [at, share] of progress.entries()) {
    packets[at * PacketField.size + PacketField.to] = at + 1;
    packets[at * PacketField.size + PacketField.kind] = PacketKind.pong;
    packets[at * PacketField.size + PacketField.progress] = share;
  }
  return readFlying({ header, packets });
}

test('the message that has travelled furthest is listed first', () => {
  const { messages, hasNext } = inFlight([0.25, 0.75, 0.5]);
  expect(messages.map((one) => one.to)).toEqual([2, 3, 1]);
  expect(hasNext).toBe(false);
});

test('the next message to arrive is listed before all others', () => {
  const { messages, hasNext } = inFlight([0.25, 0.75, 0.5], 0);
  expect(messages.map((one) => one.to)).toEqual([1, 2, 3]);
  expect(hasNext).toBe(true);
});
