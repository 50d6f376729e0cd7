/** Public incidents whose cause or remedy is easy to get wrong. Each test applies the advice that it is given. */
import { expect, test } from 'vitest';
import type { Explained } from '../../../../src/node/bridge/explain/explainIncident.ts';
import { CLUSTER, encoded, IncidentBench, WITH_SENTINELS } from '../../../support/IncidentBench.ts';

const titlesOf = ({ remedies }: Explained) => remedies.map(({ title }) => title);
const recommendedIn = ({ remedies }: Explained) => remedies.find((one) => one.isRecommended);
const SENTINELS = [3, 4, 5];
/** The key `a` hashes to this slot, which C owns. */
const SLOT = 15_495;

function send(bench: IncidentBench, node: number, ...lines: readonly string[]): string {
  const client = bench.connect(node).send(lines.map(encoded).join(''));
  bench.run(20);
  return client.received;
}

function withPassword(): IncidentBench {
  const bench = new IncidentBench({
    ...WITH_SENTINELS,
    config: { requirepass: 'first', masterauth: 'first' },
  });
  return bench.skip(12_000);
}

function changePassword(bench: IncidentBench, node: number, dropsSentinels = true): void {
  const kills = dropsSentinels ? ['CLIENT KILL TYPE normal', 'CLIENT KILL TYPE pubsub'] : [];
  send(bench, node, 'AUTH first', 'CONFIG SET requirepass second', ...kills);
}

test('replicas with another password are named, and can be promoted after the remedy @costly', async () => {
  const bench = withPassword();
  send(bench, 0, 'AUTH first', 'SET order paid');
  for (const node of [1, 2]) changePassword(bench, node);
  bench.skip(10_000).give({ type: 'node.kill', node: 0 });

  const explained = await bench.skip(10_000).explain();
  expect(explained.text).toMatch(/A\/\d is ineligible because it rejects the password of S\d/);
  expect(explained.text).not.toMatch(/(pass|AUTH) (first|second)/);
  expect(recommendedIn(explained)?.title).toMatch(/^Set the password of A on A\/1 and A\/2/);
});

test.each([true, false])(
  'one replica with another password is named alone (connections closed: %s)',
  async (dropsSentinels) => {
    const bench = withPassword();
    changePassword(bench, 2, dropsSentinels);

    const explained = await bench.skip(10_000).explain();

    expect(explained.causes.map(({ title }) => title)).toEqual([
      'A/2 rejects the password (auth-pass) of S1, S2 and S3.',
    ]);
    expect(titlesOf(explained)).toEqual(['Set the password of A on A/2 and on the Sentinels']);
  },
);

test('a Sentinel with an outdated password is named alone', async () => {
  const bench = withPassword();
  bench.cli(4, 'SENTINEL SET mymaster auth-pass old');

  const explained = await bench.skip(10_000).explain();

  expect(explained.text).toContain('A, A/1 and A/2 reject the password (auth-pass) of S2.');
  expect(titlesOf(explained)).toEqual(['Set auth-pass on the Sentinels to the password of A']);
});

test.each([
  { name: 'a cluster replica', options: CLUSTER, master: 2, node: 5, config: { save: '5 1' } },
  {
    name: 'a single master',
    options: {},
    master: 0,
    node: 0,
    config: { appendonly: 'yes', appendfsync: 'always' },
  },
] as const)(
  '$name that exits over a full disk says so, and needs the repair first',
  async (one) => {
    const bench = new IncidentBench({ ...one.options, config: one.config });
    bench.give({ type: 'disk.fill', node: one.node });
    const hasExited = (): boolean => bench.causeIds.some((id) => id.startsWith('exitOn'));
    for (let count = 0; count < 30 && !hasExited(); count++) {
      bench.cli(one.master, `SET a ${'x'.repeat(5_000)}`);
      if (!hasExited()) bench.skip(1_000);
    }

    const explained = await bench.explain();

    expect(explained.state).toMatch(/exited, because it could not (save|write) .* to disk/);
    expect(titlesOf(explained)[0]).toMatch(/^Repair the disk/);
    expect(titlesOf(explained).filter((title) => title.startsWith('Restart'))).toEqual([]);
  },
);

test('after the repair of its disk, a restart is the remedy for an exited replica', async () => {
  const bench = new IncidentBench({ ...CLUSTER, config: { save: '1 1' } });
  bench.give({ type: 'disk.fill', node: 5 });
  for (let count = 0; count < 5; count++) bench.skip(1_000).cli(2, 'SET a 1');
  bench.give({ type: 'disk.free', node: 5 });

  expect(bench.causeIds).toEqual(['exitOnReplicatedWrite']);
  expect(titlesOf(await bench.explain())).toEqual(['Restart C/1']);
});

const BUSY_CLUSTER = {
  ...CLUSTER,
  nodeTimeoutMs: 15_000,
  config: { 'busy-reply-threshold': '20' },
};
const LIBRARY = `#!lua name=l\nredis.register_function('spin', function() local n = 0 while n >= 0 do n = n + 1 end end)`;

function sendWords(bench: IncidentBench, node: number, words: readonly string[]): void {
  const parts = words.map((word) => `$${word.length}\r\n${word}\r\n`);
  bench.connect(node).send(`*${words.length}\r\n${parts.join('')}`);
  bench.run(1);
}

test('an endless function is not executed for ever, and FUNCTION KILL is recommended @costly', async () => {
  const bench = new IncidentBench(BUSY_CLUSTER);
  sendWords(bench, 2, ['FUNCTION', 'LOAD', LIBRARY]);
  sendWords(bench, 2, ['FCALL', 'spin', '0']);

  const explained = await bench.skip(150).explain();

  expect(explained.text).toContain('the tests assume that this script never finishes');
  expect(recommendedIn(explained)?.title).toBe('Run FUNCTION KILL on C');
  expect(bench.cli(2, 'FUNCTION KILL')).toBe('+OK\r\n');
  expect(bench.skip(10).cli(2, 'SET a 1')).toBe('+OK\r\n');
});

test('a script that has written is not advised to be killed @costly', async () => {
  const bench = new IncidentBench(BUSY_CLUSTER);
  sendWords(bench, 2, ['EVAL', "redis.call('set', KEYS[1], 1) while true do end", '1', 'a']);

  const explained = await bench.skip(150).explain();

  expect(explained.text).not.toContain('SCRIPT KILL');
  expect(explained.causes[0]?.fix).toContain('NOSAVE loses every write that no replica has');
  expect(titlesOf(explained)).toContain('Run SHUTDOWN NOSAVE on C');
});

test('a script that finishes soon is not called endless @costly', async () => {
  const bench = new IncidentBench(BUSY_CLUSTER);
  sendWords(bench, 2, ['EVAL', 'for i = 1, 5e7 do end', '0']);

  const explained = await bench.skip(150).explain();

  expect(explained.text).not.toContain('never finishes');
  expect(explained.text).toContain('the problem clears by itself');
});

test.each([
  { name: 'the target', assigned: [0] },
  { name: 'every master', assigned: [2, 0, 1] },
])('SETSLOT NODE on $name is named, and each command with its own nodes', async ({ assigned }) => {
  const bench = new IncidentBench(CLUSTER);
  for (const key of ['{a}1', '{a}2']) bench.cli(2, `SET ${key} 1`);
  bench.cli(0, `CLUSTER SETSLOT ${SLOT} IMPORTING ${bench.idOf(2)}`);
  bench.cli(2, `CLUSTER SETSLOT ${SLOT} MIGRATING ${bench.idOf(0)}`);
  for (const node of assigned) bench.cli(node, `CLUSTER SETSLOT ${SLOT} NODE ${bench.idOf(0)}`);

  const { text } = await bench.skip(10_000).explain();

  expect(text).toContain('C deleted 2 keys, because CLUSTER SETSLOT … NODE was run on A before');
  expect(text).not.toMatch(
    /IMPORTING \w+ was run on (?!A[.,;])|MIGRATING \w+ was run on (?!C[.,;])/,
  );
  expect(text).not.toContain('both nodes');
});

test('a replica with the data is told to take over from a replica of another shard', async () => {
  const bench = new IncidentBench({ ...CLUSTER, config: { 'repl-diskless-sync-delay': '40' } });
  bench.skip(45_000);
  for (let at = 0; at < 20; at++) bench.cli(2, `SET {a}${at} 1`);
  for (let at = 0; at < 200; at++) bench.cli(0, `SET {b}${at} 1`);
  bench.cli(3, `CLUSTER REPLICATE ${bench.idOf(2)}`);
  bench.skip(3_000).give({ type: 'node.kill', node: 2 });

  const explained = await bench.skip(6_000).explain();

  expect(explained.state).toContain('A/1 replaced C');
  expect(explained.text).not.toContain('Restart its replica');
  const [, line = ''] = /^Run (.+) on C\/1$/.exec(recommendedIn(explained)?.title ?? '') ?? [];
  expect(bench.cli(5, line)).toBe('+OK\r\n');
  expect(bench.skip(5_000).cli(5, 'GET {a}7')).toBe('$1\r\n1\r\n');
});

test('a down-after-milliseconds below one second is the cause, until it is raised', async () => {
  const sentinels = { count: 3, quorum: 2, downAfterMs: 200 };
  const bench = new IncidentBench({ ...WITH_SENTINELS, sentinels });
  bench.skip(12_000).give({ type: 'node.kill', node: 0 });

  const explained = await bench.skip(10_000).explain();

  expect(explained.causes.map(({ fix }) => fix).join()).toContain(
    'down-after-milliseconds with a value of 2000',
  );
  expect(explained.text).not.toContain('A was killed');
  for (const node of SENTINELS)
    bench.cli(node, 'SENTINEL SET mymaster down-after-milliseconds 2000');
  expect(bench.words.causes.map(({ code }) => code)).not.toContain('downAfterBelowReconnect');
});

test.each([
  {
    name: 'unread replies',
    sent: encoded('GET big').repeat(40),
    buffer: /output buffer of 127\.0\.0\.1:\d+ \(GET\)/,
  },
  {
    name: 'an unfinished command',
    sent: `*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$9000000\r\n${'x'.repeat(3_000_000)}`,
    buffer: /query buffer of 127\.0\.0\.1:\d+/,
  },
])('a client whose $name caused evictions is named after it has left', async ({ sent, buffer }) => {
  const bench = new IncidentBench({
    config: { maxmemory: '4mb', 'maxmemory-policy': 'allkeys-lru' },
  });
  for (let at = 0; at < 100; at++) bench.cli(0, `SET k${at} ${'x'.repeat(10_000)}`);
  bench.cli(0, `SET big ${'x'.repeat(300_000)}`);
  const client = bench.connect(0);
  client.setReading(false);
  client.send(sent);
  bench.skip(200).cli(0, 'SET other 1');
  client.close('gone');

  const { state, text } = await bench.skip(20_000).explain();

  expect(state).toMatch(/A evicted \d+ keys while client buffers used up to/);
  expect(state).toMatch(buffer);
  expect(text).toContain('maxmemory-clients');
});

test('a client that writes to a replica is listed once', async () => {
  const bench = new IncidentBench(WITH_SENTINELS);
  const client = bench.connect(1);
  for (let count = 0; count < 20; count++) {
    client.ask(encoded('SET a 1'));
    bench.skip(200);
  }

  const { causes } = await bench.explain();

  expect(causes.map(({ code }) => code)).toEqual(['writingReplica']);
});

test.each([500, 1_500])('a planned failover is not undone after %i ms of writes', async (ms) => {
  const bench = new IncidentBench(WITH_SENTINELS).skip(12_000);
  const client = bench.connect(0);
  bench.cli(3, 'SENTINEL FAILOVER mymaster');
  for (let at = 0; at < ms; at += 10) {
    client.ask(encoded(`SET a${at} 1`));
    bench.skip(9);
  }

  const explained = await bench.explain();
  expect(explained.state).toContain('Split brain');
  expect(titlesOf(explained).join()).not.toMatch(/Make (A|A\/2) the only|Promote|REPLICAOF/);
});

test('an open slot has its steps once, and move-slots is attributed to the simulator', async () => {
  const bench = new IncidentBench(CLUSTER).skip(3_000);
  bench.cli(2, 'SET a 1');
  bench.cli(0, `CLUSTER SETSLOT ${SLOT} IMPORTING ${bench.idOf(2)}`);
  bench.cli(2, `CLUSTER SETSLOT ${SLOT} MIGRATING ${bench.idOf(0)}`);

  const { text } = await bench.skip(40_000).explain();

  expect(text.match(/Finish the migration by hand/g)).toHaveLength(1);
  expect(text).toMatch(/failed over.*IMPORTING.*SELECT.*AUTH or AUTH2.*NODE <target-id>/);
  expect(text).toMatch(/move-slots --finish.*\n +Only the simulator has move-slots/);
});
