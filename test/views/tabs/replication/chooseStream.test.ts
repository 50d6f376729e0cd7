import { expect, test } from 'vitest';
import type { StreamView } from '../../../../src/protocol/replication/StreamView.ts';
import { chooseStream } from '../../../../src/views/tabs/replication/chooseStream.ts';

const stream = (master: number, replica: number, atUs: number) =>
  ({ master, replicas: [{ node: replica, verdict: { atUs } }] }) as unknown as StreamView;
const STREAMS = [stream(0, 3, 10), stream(1, 4, 30), stream(2, 5, 20)];

test('the stream of the selected node, else where a replica asked last', () => {
  expect(chooseStream(STREAMS, 2)?.master).toBe(2);
  expect(chooseStream(STREAMS, 3)?.master).toBe(0);
  expect(chooseStream(STREAMS, null)?.master).toBe(1);
  expect(chooseStream([], null)).toBe(undefined);
});
