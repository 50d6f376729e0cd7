/** A Sentinel that lists its master as a replica, and so makes it a replica of itself. */
import { describe, expect, test } from 'vitest';
import { readProblems } from '../../../../support/readProblems.ts';

const MASTER = 'master carts 10.2.0.5 6380';
const log = (...events: string[]): string =>
  [`+monitor ${MASTER} quorum 2`, ...events]
    .map((event, at) => `7:X 09 Mar 2026 11:${10 + at}:00.500 # ${event}\n`)
    .join('');
const about = (event: string, host = '10.2.0.5', type = 'slave'): string =>
  `${event} ${type} ${host}:6380 ${host} 6380 @ carts 10.2.0.5 6380`;
const CONVERTED = about('+convert-to-slave');
const DOWN = `+sdown ${MASTER}`;
const PING = '$ redis-cli -h 10.2.0.5 -p 6380 PING\n';
const PONG = `${PING}PONG\n`;
const info = (fields: string): string =>
  `10.2.0.5:6380> INFO\n# Replication\ntcp_port:6380\n${fields.replaceAll(' ', '\n')}\n`;
const NETWORK = /Repair the network|Do not promote/;

describe.each([
  ['alone', ''],
  ['with a PING', PONG],
])('a Sentinel’s log %s', (_, ping) => {
  test.each([
    CONVERTED,
    about('+fix-slave-config'),
    about('+convert-to-replica', '10.2.0.5', 'replica'),
    about('+fix-replica-config', '10.2.0.5', 'replica'),
  ])('names the demotion, and not the mark that follows: %s', async (event) => {
    const { kinds, text } = await readProblems({ log: log(event, DOWN) + ping });

    expect(kinds).toEqual(['error logOwnReplica']);
    expect(text).toMatch(/-h 10\.2\.0\.5 -p 6380 REPLICAOF NO ONE.*SENTINEL RESET carts/);
    expect(text).not.toMatch(NETWORK);
  });

  test.each([
    ['only the entry', [about('+slave')], 'error logOwnListing'],
    ['a reset', [CONVERTED, `+reset-master ${MASTER}`], 'warning unknownMasterRole'],
    [
      'a reset of the entry',
      [about('+slave'), `+reset-master ${MASTER}`],
      'warning unknownMasterRole',
    ],
    ['a hostname', [about('+convert-to-slave', 'carts-0')], 'warning unknownReplicaEntry'],
  ])('asks for the role of a master that is marked as down after %s', async (_, events, kind) => {
    const { kinds, text } = await readProblems({ log: log(...events, DOWN) + ping });

    expect(kinds).toEqual([kind, 'warning logNoQuorum']);
    expect(text).toContain('-h 10.2.0.5 -p 6380 INFO replication');
    expect(text).not.toMatch(NETWORK);
  });
});

test.each([`-sdown ${MASTER}`, '+switch-master carts 10.2.0.5 6380 10.2.0.6 6380'])(
  'the demotion is over after %s',
  async (event) => {
    const { kinds, text } = await readProblems({ log: log(CONVERTED, DOWN, event) });

    expect(kinds).toEqual(['warning logOwnReplica']);
    expect(text).not.toContain('NO ONE');
  },
);

test('a demotion after the recovery counts again', async () => {
  const events = [CONVERTED, DOWN, `-sdown ${MASTER}`, CONVERTED, CONVERTED];

  expect((await readProblems({ log: log(...events) })).kinds).toEqual(['error logOwnReplica']);
});

test('the demotion of another server is normal', async () => {
  const events = [about('+slave', 'carts-1'), about('+convert-to-slave', '10.2.0.6')];

  expect((await readProblems({ log: log(...events) })).kinds).toEqual([]);
});

test('a master that has stopped since is still reported', async () => {
  const refused = `${PING}Could not connect to Redis at 10.2.0.5:6380: Connection refused\n`;

  expect((await readProblems({ log: log(CONVERTED, DOWN) + refused })).text).toContain(
    'Nothing listens on 10.2.0.5:6380',
  );
});

test('the server’s INFO answers the question', async () => {
  const own = info('role:slave master_host:10.2.0.5 master_port:6380 master_link_status:down');
  const possible = log(about('+convert-to-slave', 'carts-0'), DOWN);
  const reset = log(CONVERTED, DOWN, `+reset-master ${MASTER}`);

  expect((await readProblems({ possible, own })).kinds).toEqual(['error infoOwnReplica']);
  expect((await readProblems({ reset, own: info('role:master') })).kinds).toEqual([
    'warning logOwnReplica',
  ]);
});

test.each([
  ['10.2.0.5', ['known-replica 10.2.0.5 6380'], ['error confOwnReplica']],
  ['10.2.0.5', ['known-slave 10.2.0.5 6380'], ['error confOwnReplica']],
  ['Carts-0', ['known-replica carts-0 6380'], ['error confOwnReplica']],
  ['10.2.0.5', ['known-replica 10.2.0.5 6381', 'known-replica 10.2.0.6 6380'], []],
  ['carts-0', ['known-replica 10.2.0.6 6380', 'known-replica 10.2.0.7 6380'], []],
  ['carts-0', ['known-replica carts-0.shop 6380'], ['warning unknownReplicaEntry']],
  [
    'carts-0',
    ['known-replica carts-1 6380', 'known-replica 10.2.0.5 6380'],
    ['warning unknownReplicaEntry'],
  ],
])('a sentinel.conf that monitors %s and has %j', async (host, entries, kinds) => {
  const lines = ['resolve-hostnames yes', `monitor carts ${host} 6380 2`].concat(
    entries.map((entry) => entry.replace(' ', ' carts ')),
  );
  const conf = lines.map((line) => `sentinel ${line}\n`).join('');

  expect((await readProblems({ 'sentinel.conf': conf })).kinds).toEqual(kinds);
});
