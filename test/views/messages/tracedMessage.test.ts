import { expect, test } from 'vitest';
import { CLIENT_END, PacketKind } from '../../../src/protocol/Frame.ts';
import { groupOf, isListed } from '../../../src/views/messages/Message.ts';
import { tracedMessage } from '../../../src/views/messages/tracedMessage.ts';
import type { TraceEvent } from '../../../src/protocol/Trace.ts';
import { NODES, recordedFailover, TraceWriter } from '../../support/traceFixtures.ts';

const { A, A1, B, B1, C, C1 } = NODES;

/** The sender, receiver and code of every message in the trace. */
function ends(events: readonly TraceEvent[]) {
  return events.flatMap((event) => {
    const message = tracedMessage(event);
    return message === null ? [] : [[message.from, message.to, message.says.code]];
  });
}

test('a failover lists its messages: the report, FAIL, the vote requests and the votes', () => {
  expect(ends(recordedFailover())).toEqual([
    [A, C, 'report'],
    ...[A, A1, B1, C1].map((node) => [C, node, 'fail']),
    [B1, A, 'granted'],
    [B1, C, 'granted'],
    [A, B1, 'vote'],
    [C, B1, 'vote'],
  ]);
});

test("a replica's request and its master's reply are listed, and a redirected client has no index", () => {
  const trace = new TraceWriter();
  trace.add(1, 'repl.psyncSent', B1, { master: B, replid: '?', offset: -1 });
  trace.add(2, 'repl.fullresync', B1, { master: B, offset: 14, reason: 'noHistory' });
  trace.add(3, 'client.redirected', A, { kind: 'moved', slot: 7 });
  expect(ends(trace.events)).toEqual([
    [B1, B, 'psync'],
    [B, B1, 'fullresync'],
    [A, CLIENT_END, 'moved'],
  ]);
});

test('a message without a known sender or receiver is omitted', () => {
  const trace = new TraceWriter();
  trace.add(1, 'repl.psyncSent', B1, { master: -1, replid: '?', offset: -1 });
  trace.add(2, 'node.fail', A, { subject: B, via: 'quorum', reports: 2, needed: 2 });
  expect(ends(trace.events)).toEqual([]);
});

test('every kind of packet belongs to a group that can be chosen', () => {
  expect(Object.values(PacketKind).map((kind) => [kind, groupOf(kind)])).toEqual(
    expect.arrayContaining([
      [PacketKind.pong, 'heartbeats'],
      [PacketKind.fail, 'fail'],
      [PacketKind.vote, 'votes'],
      [PacketKind.replication, 'replication'],
      [PacketKind.redirect, 'clients'],
    ]),
  );
});

test('a row that stands for many is listed for each of them', () => {
  const facts = { subject: 5, from: 0 };
  const event = { seq: 0, atUs: 0, node: 1, cause: -1, facts, alike: [2, 3] };
  const message = tracedMessage({ ...event, kind: 'node.fail' });

  const listedFor = [0, 1, 2, 3, 4].filter(
    (node) => message !== null && isListed(message, { group: 'all', node }),
  );

  expect(listedFor).toEqual([0, 1, 2, 3]);
});
