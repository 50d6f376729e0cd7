/** Incidents in which a node reaches a limit, with real clients that send nothing in a what-if simulation. */
import { expect, test } from 'vitest';
import type { Explained } from '../../../../src/node/bridge/explain/explainIncident.ts';
import { CLUSTER, encoded, IncidentBench, WITH_SENTINELS } from '../../../support/IncidentBench.ts';

const titlesOf = ({ remedies }: Explained) => remedies.map(({ title }) => title);
const recommendedIn = ({ remedies }: Explained) => remedies.find((one) => one.isRecommended);

/** Writes 100 values a second, and returns the number of errors. */
function write(bench: IncidentBench, count: number, keyOf: (at: number) => string, bytes: number) {
  const client = bench.connect(0);
  let errors = 0;
  for (let at = 0; at < count; at++) {
    if (client.ask(encoded(`SET ${keyOf(at)} ${'x'.repeat(bytes)}`)).startsWith('-')) errors++;
    bench.skip(9);
  }
  return errors;
}

test('a full master gets more memory, which lasts at the rate of its writes, and no failover @costly', async () => {
  const config = { maxmemory: '3mb', 'maxmemory-policy': 'volatile-lru' };
  const bench = new IncidentBench({ ...WITH_SENTINELS, replicas: 1, config });
  expect(write(bench, 600, (at) => `a${at}`, 3_000)).toBeGreaterThan(100);

  const explained = await bench.explain();

  expect(explained.text).toContain('evicts only keys with a TTL, and no key has one');
  expect(titlesOf(explained).join()).not.toMatch(/FAILOVER|Promote/);
  expect(explained.remedies.find(({ title }) => title === 'Set maxmemory to 0')).toMatchObject({
    isRecommended: false,
    cost: expect.stringContaining('until the operating system kills the process'),
  });
  expect(explained.text).not.toContain('the test assumes');
  const [, limit] = /^Set maxmemory to (\d+mb)$/.exec(recommendedIn(explained)?.title ?? '') ?? [];
  expect(bench.cli(0, `CONFIG SET maxmemory ${limit}`)).toBe('+OK\r\n');
  expect(write(bench, 3_000, (at) => `b${at}`, 3_000)).toBe(0);
});

test.each(['allkeys-lru', 'noeviction'])(
  'under %s, a client that reads no replies is named and closed',
  async (policy) => {
    const bench = new IncidentBench({ config: { maxmemory: '4mb', 'maxmemory-policy': policy } });
    const monitor = bench.connect(0);
    monitor.ask(encoded('MONITOR'));
    monitor.setReading(false);
    expect(write(bench, 500, () => 'scratch', 20_000)).toBeGreaterThan(0);

    const explained = await bench.explain();

    expect(explained.state).toMatch(/the output buffer of 127\.0\.0\.1:50001 \(MONITOR\)/);
    expect(explained.text).not.toMatch(/policy that evicts|maxmemory is 4mb/);
    const [, line = ''] = /^Run (.+) on A$/.exec(recommendedIn(explained)?.title ?? '') ?? [];
    expect(recommendedIn(explained)?.cost).toContain(
      'does not include real clients that reconnect',
    );
    expect(bench.cli(0, line)).toBe(':1\r\n');
    expect(write(bench, 100, () => 'scratch', 20_000)).toBe(0);
  },
);

test('a master without free connections gets a higher limit, and no failover', async () => {
  const bench = new IncidentBench({ ...WITH_SENTINELS, config: { maxclients: '20' } });
  for (let count = 0; count < 25; count++) bench.connect(0);

  const explained = await bench.skip(2_000).explain();

  expect(explained.text).toContain('A refuses new connections: it has reached maxclients (20)');
  expect(recommendedIn(explained)?.title).toBe('Set maxclients to 40');
  expect(titlesOf(explained).join()).not.toMatch(/FAILOVER|Promote/);
});

test('the higher limit of a stopped replica is not lowered', async () => {
  const bench = new IncidentBench({ replicas: 1, config: { maxclients: '20' } });
  for (const line of ['CONFIG SET maxclients 500', 'CONFIG REWRITE']) bench.cli(1, line);
  bench.give({ type: 'node.kill', node: 1 });
  bench.skip(100);
  for (let count = 0; count < 25; count++) bench.connect(0);

  const explained = await bench.skip(2_000).explain();

  expect(recommendedIn(explained)).toMatchObject({
    title: 'Set maxclients to 500',
    cost: expect.stringContaining('open more connections'),
  });
});

test('without a rejected write, the remedy for a full master states the writes that it assumes', async () => {
  const bench = new IncidentBench({ config: { maxmemory: '2mb' } });
  bench.cli(0, 'SETRANGE big 3000000 x');

  const explained = await bench.skip(2_000).explain();

  expect(recommendedIn(explained)?.cost).toContain('assumes 100 writes a second of 100 bytes');
});

test('the healthy shards of a cluster that requires full coverage are credited', async () => {
  const bench = new IncidentBench(CLUSTER);
  for (const node of [0, 3]) bench.give({ type: 'node.kill', node });

  const { text, remedies } = await bench.skip(8_000).explain();

  expect(text).toContain('With cluster-require-full-coverage yes');
  expect(remedies.find(({ title }) => title.includes('full-coverage'))).toMatchObject({
    isRecommended: false,
    cost: expect.stringContaining('33 % of the key space stays unavailable, compared with 100 %'),
  });
});

test.each([
  [{ 'rename-command CONFIG': 'hidden' }, 'CONFIG REWRITE'],
  [{ 'user default': 'on nopass ~* &* +@all -client|kill' }, 'CLIENT KILL'],
])('with %o, the command that stops a Sentinel failover is named', (config, command) => {
  const bench = new IncidentBench({ ...WITH_SENTINELS, replicas: 1, config });
  bench.give({ type: 'node.kill', node: 0 });

  // The failover also times out, and is tried again.
  for (const ms of [6_000, 30_000, 30_000, 150_000])
    expect(JSON.stringify(bench.skip(ms).words)).toContain(`A/1 does not accept ${command}`);
});

test('a command that the Sentinels know under its new name stops no failover', () => {
  const config = { 'rename-command CONFIG': 'hidden' };
  const bench = new IncidentBench({ ...WITH_SENTINELS, replicas: 1, config });
  for (const node of [2, 3, 4])
    bench.cli(node, 'SENTINEL SET mymaster rename-command CONFIG hidden');
  bench.give({ type: 'node.kill', node: 0 });

  expect(bench.skip(8_000).cli(1, 'ROLE')).toContain('master');
});

test.each([
  [3, 'SENTINEL FAILOVER mymaster'],
  [1, 'A/1: REPLICAOF NO ONE'],
])('%i Sentinels are told the new name of CONFIG, which stays secret', async (count, last) => {
  const sentinels = { count, quorum: (count + 1) / 2, downAfterMs: 1_000 };
  const config = { 'rename-command CONFIG': 'hidden' };
  const bench = new IncidentBench({ ...WITH_SENTINELS, sentinels, replicas: 1, config });
  bench.give({ type: 'node.kill', node: 0 });

  const explained = await bench.skip(5_000).explain();

  const { commands = [] } = recommendedIn(explained) ?? {};
  expect(commands).toHaveLength(count + 1);
  expect(commands[0]).toBe('S1: SENTINEL SET mymaster rename-command CONFIG ***');
  expect(commands.at(-1)).toContain(last);
  expect(explained.text).not.toContain('hidden');
});

test('a pending connection is named after its partition has healed', async () => {
  const bench = new IncidentBench({ replicas: 1, config: { appendonly: 'yes' } });
  bench.give({ type: 'node.kill', node: 0 });
  bench.skip(200).give({ type: 'link.cut', from: [0], to: [1], ways: 'both', clients: false });
  bench.skip(40_000).give({ type: 'node.restart', node: 0, files: 'kept' });
  bench.give({ type: 'link.heal', fault: 'all' });

  const explained = await bench.skip(3_000).explain();

  expect(bench.causeIds).toEqual(['connectPending']);
  expect(explained.text).toContain('repl-timeout (60 s)');
  expect(titlesOf(explained)).toContain('Restart A/1');
  expect(bench.skip(30_000).causeIds).toEqual([]);
});

function blockWithKeys(bench: IncidentBench, ...first: string[]): IncidentBench {
  const fill = `MSET ${Array.from({ length: 20_000 }, (_, key) => `{b}${key} 1`).join(' ')}`;
  const client = bench.connect(0).send([...first, fill].map(encoded).join(''));
  bench.run(200);
  client.send(encoded('KEYS cart*').repeat(100));
  return bench.skip(15_000);
}

test.each([
  ['one server', {}, []],
  ['a cluster', { ...CLUSTER, server: 'valkey-9.1' }, []],
  ['another database', { config: { requirepass: 'pw' } }, ['AUTH pw', 'SELECT 3']],
] as const)('after KEYS has blocked %s, SCAN is tested on a copy', async (_, options, first) => {
  const bench = blockWithKeys(new IncidentBench(options), ...first);

  const { remedies } = await bench.explain();

  const client = bench.connect(0);
  for (const line of first) client.ask(encoded(line));
  expect(client.ask(encoded('INFO commandstats'))).not.toContain('cmdstat_scan');
  client.ask(encoded('SCAN 0 MATCH cart* COUNT 100'));
  const stats = client.ask(encoded('INFO commandstats'));
  const measuredUs = (name: string) =>
    Number(new RegExp(`cmdstat_${name}:.*usec_per_call=([\\d.]+)`).exec(stats)?.[1]);
  const [, scanUs, keysMs] = /for (\d+) µs instead of ([\d.]+) ms/.exec(remedies[0]!.cost)!;
  expect(remedies).toMatchObject([{ title: 'Replace KEYS with SCAN in the application' }]);
  expect(Number(scanUs) / measuredUs('scan')).toBeCloseTo(1, 1);
  expect((Number(keysMs) * 1_000) / measuredUs('keys')).toBeCloseTo(1, 1);
});

test.each(['FLUSHALL', 'ACL SETUSER default -scan'])(
  'after %s, SCAN is advised but not called tested',
  async (line) => {
    const bench = blockWithKeys(new IncidentBench());
    bench.cli(0, line);

    const explained = await bench.explain();

    expect(explained.notes.join()).toContain('Use SCAN instead of KEYS');
    expect(titlesOf(explained).join()).not.toContain('SCAN');
  },
);

test('a large MIGRATE is in the slow log of its source, and blocks both nodes @costly', () => {
  const bench = new IncidentBench({ replicas: 1 });
  bench.cli(1, 'REPLICAOF NO ONE');
  bench.cli(0, `HSET big ${Array.from({ length: 300_000 }, (_, at) => `f${at} v`).join(' ')}`);
  bench.skip(1_000).cli(0, 'SLOWLOG RESET');

  expect(bench.cli(0, 'MIGRATE 127.0.0.1 7001 big 0 5000')).toBe('+OK\r\n');

  const durationOn = (node: number) =>
    Number(bench.cli(node, 'SLOWLOG GET 1').split('\r\n')[4]?.slice(1));
  expect(bench.cli(0, 'SLOWLOG GET')).toContain('MIGRATE');
  expect(durationOn(0)).toBeGreaterThan(durationOn(1));
  expect(bench.words.state).toMatch(/A was blocked for .* by MIGRATE on the key big/);
  expect(bench.words.notes.join()).toContain('Split a large key');
});
