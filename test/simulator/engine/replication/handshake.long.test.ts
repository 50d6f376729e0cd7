/** Tests errors during the replication handshake, and their effect on sub-replicas. */
import { expect, test } from 'vitest';
import { Servers } from '../../../support/replicationPair.ts';

test('[RP57] a master that is loading is asked again by the next cron @costly', () => {
  const s = new Servers({ config: { save: '3600 1', 'enable-debug-command': 'yes' } });
  s.ask(0, 'DEBUG POPULATE 200000 key 100');
  s.follow(1, 0);
  s.ask(0, 'SAVE', 20_000);
  s.kill(0);
  s.start(0);
  s.until(() => s.server(0).isLoading);

  s.until(() => s.log(1).some((text) => text.includes('LOADING')));
  expect(s.info(1)['master_link_status']).toBe('down');
  s.until(() => s.isLinked(1, 0));
  expect(s.trace('repl.continue')).toHaveLength(1);
});

test('[RP58] a frozen master accepts connections without replying, and continues the same stream when resumed', () => {
  const s = new Servers({ config: { 'repl-timeout': '3', 'repl-ping-replica-period': '1' } });
  s.follow(1, 0);
  s.ask(0, 'SET a 1');
  s.run(500);
  s.pause(0);

  const lostMs = s.until(() => s.info(1)['master_link_status'] === 'down');
  expect(lostMs).toBeGreaterThan(2_000);
  expect(lostMs).toBeLessThan(5_100);
  s.run(1_000);
  expect(s.ask(1, 'ROLE')).toEqual(['slave', '10.0.0.1', 22_001, 'handshake', -1]);
  s.resume(0);
  expect(s.until(() => s.isLinked(1, 0))).toBeLessThan(1_100);
  expect(s.trace('repl.fullresync')).toHaveLength(1);
});

test('[RP59] a replica that does a full sync disconnects its sub-replicas, which also do a full sync', () => {
  const s = new Servers({ count: 4 });
  s.ask(0, 'SET a old');
  s.ask(3, 'SET a new');
  s.follow(1, 0);
  s.follow(2, 1);
  const before = s.trace('repl.fullresync').length;

  s.follow(1, 3);
  s.until(() => s.isLinked(2, 1));

  expect(s.trace('repl.fullresync').length - before).toBe(2);
  expect(s.data(2)).toEqual({ '0:a': 'new' });
});

test('[RP60] a replica is known by the address that it announces', () => {
  const s = new Servers();
  s.ask(1, 'CONFIG SET replica-announce-ip 192.168.0.9');
  s.ask(1, 'CONFIG SET replica-announce-port 7777');
  s.follow(1, 0);

  expect(s.info(0)['slave0']).toContain('ip=192.168.0.9,port=7777,state=online');
  expect(s.ask(0, 'ROLE')).toMatchObject(['master', 0, [['192.168.0.9', '7777', '0']]]);
});

test('[RP74] a replica that was rejected with NOAUTH does a partial resync afterwards', () => {
  const s = new Servers();
  s.follow(1, 0);
  s.ask(0, 'SET a 1');
  s.run(20);
  s.post(s.dial(0), 'CONFIG SET requirepass secret', 'CLIENT KILL TYPE replica');
  s.until(() => s.log(1).includes('Retrying with SYNC...'));
  s.run(20);
  expect(s.info(1)['slave_repl_offset']).toBe(String(s.server(0).replication.masterReplOffset));

  s.ask(1, 'CONFIG SET masterauth secret');
  s.until(() => s.isLinked(1, 0));

  expect(s.server(0).stats).toMatchObject({ syncFull: 1, syncPartialOk: 1 });
});

test('a master logs a PSYNC whose offset is not a number', () => {
  const s = new Servers();

  expect(s.ask(0, 'PSYNC ? ten')).toHaveProperty('error');
  expect(s.log(0).at(-1)).toMatch(/asks for synchronization but with a wrong offset$/);
});

test.each([
  ['redis-7.0', 0],
  ['redis-7.2', 1],
] as const)('[RP15] a demotion of %s counts %i failed calls', (server, failed) => {
  const s = new Servers({ server });
  s.post(s.dial(1), 'WAIT 3 0');
  s.run(10);

  s.ask(1, 'REPLICAOF 10.0.0.1 22001');

  const stats = s.server(1).stats.calls.find((each) => each?.name === 'wait');
  expect(stats).toMatchObject({ calls: 1, failed });
});
