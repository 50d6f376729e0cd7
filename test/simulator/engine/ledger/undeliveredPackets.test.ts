/** Tests the status of a write that only the kernel of a stopped master still has. */
import { expect, test } from 'vitest';
import type { WorldInput } from '../../../../src/model/protocol/WorldInput.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';
import { LiveBench } from '../../../support/liveWorld.ts';

const HEAL: WorldInput = { type: 'link.heal', fault: 'all' };

/** Acknowledges two writes behind a partition, and kills the master. */
function killBehindPartition(): LiveBench {
  const bench = new LiveBench({ replicas: 1, config: { save: '' } });
  const client = bench.connect();
  bench.give({ type: 'link.cut', from: [1], to: [0], ways: 'both', clients: false });
  client.ask('SET a 1\r\n');
  client.ask('SET b 1\r\n');
  bench.give({ type: 'node.kill', node: 0 });
  bench.run(100);
  return bench;
}

function countsOf({ world }: LiveBench) {
  return world.engine.observers.countWrites(world.world);
}

test('the writes are at risk until a retransmission delivers them', () => {
  const bench = killBehindPartition();
  expect(countsOf(bench)).toMatchObject({ atRisk: 2, undelivered: 2, lost: 0 });

  bench.give(HEAL);
  bench.run(1_000);
  expect(bench.connect(1).ask('DBSIZE\r\n')).toBe(':2\r\n');
  expect(countsOf(bench)).toMatchObject({ safe: 2 });
});

test('the writes are lost when the replica closes its link', () => {
  const bench = killBehindPartition();
  const replica = bench.connect(1);
  replica.ask('REPLICAOF NO ONE\r\n');
  expect(countsOf(bench)).toMatchObject({ atRisk: 0, lost: 2 });

  bench.give(HEAL);
  bench.run(1_000);
  expect(replica.ask('DBSIZE\r\n')).toBe(':0\r\n');
});

test('the writes are lost when the master’s machine loses power', () => {
  const bench = killBehindPartition();
  bench.give({ type: 'host.powerCut', node: 0 });

  expect(countsOf(bench)).toMatchObject({ atRisk: 0, lost: 2 });
});

test('a write in an undelivered snapshot is at risk', () => {
  const bench = new LiveBench({
    replicas: 1,
    config: { save: '', 'repl-diskless-sync-delay': '1' },
  });
  const replica = bench.connect(1);
  replica.ask('REPLICAOF NO ONE\r\nREPLICAOF 127.0.0.1 7000\r\n');
  bench.run(100);
  bench.give({ type: 'link.cut', from: [1], to: [0], ways: 'both', clients: false });
  bench.connect().ask('SET a 1\r\n');
  bench.run(2_500);
  bench.give({ type: 'node.kill', node: 0 });
  bench.run(100);
  expect(countsOf(bench)).toMatchObject({ atRisk: 1, lost: 0 });

  bench.give(HEAL);
  bench.run(5_000);
  expect(replica.ask('DBSIZE\r\n')).toBe(':1\r\n');
});

test('the event log reports the writes only once they are lost', () => {
  const faults = ['3 cut A from A/1', '3.1 A> SET a 1', '3.2 A> SET b 1', '3.3 kill A'];
  const settings = 'mode replication; replicas 1; save ""; no clients';
  const run = scriptedRun(settings, [...faults, '3.4 restart A'], 6);
  const reported = () => run.sink.events.filter(({ kind }) => kind === 'write.lost');

  expect(run.summary.ledger).toMatchObject({ atRisk: 2, lost: 0 });
  expect(reported()).toEqual([]);

  run
    .give({
      type: 'console.command',
      console: 1,
      node: 1,
      argv: ['REPLICAOF', 'NO', 'ONE'],
      follow: false,
    })
    .to(8_000);
  expect(run.summary.ledger).toMatchObject({ atRisk: 0, lost: 2 });
  expect(reported()).toMatchObject([{ facts: { writes: 2 } }]);
});
