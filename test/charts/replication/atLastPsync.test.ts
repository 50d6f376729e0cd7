import { expect, test } from 'vitest';
import { atLastPsync } from '../../../src/charts/replication/atLastPsync.ts';
import type { SyncVerdict, StreamView } from '../../../src/protocol/replication/StreamView.ts';

const asked = (node: number, verdict: Partial<SyncVerdict>) => ({ node, sentByte: 900, verdict });
const stream = (...replicas: ReturnType<typeof asked>[]) =>
  ({ master: 0, firstByte: 500, newestByte: 900, replicas }) as unknown as StreamView;

test('the ring shows the offset that a replica requested and the backlog at that time', () => {
  const verdict = { atUs: 9e6, askedByte: 100, firstByte: 200, newestByte: 300 };
  const early = { ...verdict, atUs: 1e6, fullReason: null };
  const past = atLastPsync(
    stream(asked(1, { ...verdict, fullReason: 'beforeBacklog' }), asked(2, early)),
  );

  expect(past).toMatchObject({
    atUs: 9e6,
    stream: { firstByte: 200, newestByte: 300, replicas: [{ node: 1, sentByte: 99 }] },
  });
});

test('a replica that requested no offset, or one of another replication ID, is not placed on the ring', () => {
  expect(atLastPsync(stream(asked(1, { askedByte: -1, fullReason: 'noHistory' })))).toBe(null);
  expect(atLastPsync(stream(asked(1, { askedByte: 5, fullReason: 'otherId' })))).toBe(null);
});
