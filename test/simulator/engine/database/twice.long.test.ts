/** Tests keyspace accounting after the keyspace has been emptied, refilled or out of memory. */
import { expect, test } from 'vitest';
import { evictionExtension } from '../../../../src/simulator/engine/database/evictionExtension.ts';
import { usedMemory } from '../../../../src/simulator/engine/database/snapshot.ts';
import { keysInSlot } from '../../../../src/simulator/engine/database/slotKeys.ts';
import { keySlot } from '../../../../src/simulator/engine/keyspace/keySlot.ts';
import { oneServer, type OneServer } from '../../../support/oneServer.ts';

const start = (): OneServer => oneServer({ extensions: [evictionExtension] });

test.each([
  ['FLUSHALL', 0],
  ['FLUSHDB', 0],
  // DEL leaves the keyspace's two hash tables allocated, with four buckets each.
  ['DEL a b c', 64],
])('memory is accounted correctly after %s', (line, left) => {
  const server = start();
  server.command('PING');
  const empty = usedMemory(server.server);
  const fill = (length: number): number => {
    for (const key of ['a', 'b', 'c']) server.command('SET', key, 'x'.repeat(length), 'EX', '100');
    return usedMemory(server.server) - empty;
  };
  const sizes = [100, 5_000, 100].map((length) => {
    const size = fill(length);
    server.command(...line.split(' '));
    return size;
  });
  expect(sizes[2]).toBe(sizes[0]);
  expect(sizes[1]).toBeGreaterThan((sizes[0] ?? 0) + 14_000);
  expect(usedMemory(server.server) - empty).toBe(left);
});

test('the average TTL covers only existing keys', () => {
  const server = start();
  for (const seconds of [1_000, 50]) {
    for (let i = 0; i < 30; i++) server.command('SET', `k${i}`, 'v', 'EX', String(seconds));
    server.advance(2_000);
    const mean = server.server.keyspace.databases[0]?.averageTtlMs ?? 0;
    expect(mean).toBeGreaterThan(seconds * 900);
    expect(mean).toBeLessThanOrEqual(seconds * 1_000);
    server.command('FLUSHALL');
  }
});

test('each period over maxmemory is measured separately', () => {
  const server = start();
  const room = usedMemory(server.server) + 40_000;
  server.command('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru');
  for (const prefix of ['a', 'b']) {
    server.command('CONFIG', 'SET', 'maxmemory', String(room));
    for (let i = 0; i < 200; i++) server.command('SET', `${prefix}${i}`, 'v'.repeat(300));
    expect(usedMemory(server.server)).toBeLessThan(room + 500);
    expect(server.command('DBSIZE')).toBeGreaterThan(60);
    server.command('CONFIG', 'SET', 'maxmemory', '0');
    server.command('FLUSHALL');
    server.advance(100);
    expect(server.server.eviction.isUnderWay).toBe(false);
  }
});

test('a key created after FLUSHALL inherits neither the TTL nor the position of the old key', () => {
  const server = oneServer({ config: { 'cluster-enabled': 'yes' } });
  const slot = keySlot('{a}');
  for (const keys of [['{a}1', '{a}2'], ['{a}2']]) {
    for (const key of keys) server.command('SET', key, 'v', 'EX', '1');
    expect(keysInSlot(server.server, slot, 10)).toEqual(keys.toReversed());
    const [db] = server.server.keyspace.databases;
    expect(keys.map((key) => db?.get(key)?.value)).toEqual(keys.map(() => 'v'));
    server.command('FLUSHALL');
    expect(db?.get('{a}1')).toBeUndefined();
  }
  server.command('SET', '{a}1', 'v');
  server.advance(3_000);
  expect(server.command('GET', '{a}1')).toBe('v');
});

test('an expiry cycle that timed out ends when nothing is left to expire @costly', () => {
  const server = oneServer({ machine: 'recorded' });
  const { expiry } = server.server.keyspace;
  for (let round = 1; round <= 2; round++) {
    const before = expiry.ranOutCount;
    for (let i = 0; i < 20_000; i++) server.command('SET', `k${i}`, 'v', 'PX', '10');
    server.advance(3_000);
    expect(server.command('DBSIZE')).toBe(0);
    expect(expiry.ranOutCount).toBeGreaterThan(before);
    expect(expiry.ranOut).toBe(false);
  }
});

test('CONFIG RESETSTAT resets the time spent over maxmemory', () => {
  const server = start();
  const infoLine = (): string | undefined =>
    /total_eviction_exceeded_time:\d/.exec(server.resp('INFO stats'))?.[0];
  server.command('CONFIG', 'SET', 'maxmemory', '1');
  server.command('PING');
  server.advance(2_000);
  expect(infoLine()).toMatch(/:2/);
  server.command('CONFIG', 'SET', 'maxmemory', '1gb');
  server.command('PING');
  server.command('CONFIG', 'RESETSTAT');
  expect(infoLine()).toMatch(/:0/);
});
