/** Incidents from public reports whose cause was the workload of real clients. */
import { expect, test } from 'vitest';
import '../../../../src/simulator/engine/lua.ts';
import { newServer } from '../../../../src/model/formats/setup/newProcess.ts';
import { captureIncident } from '../../../../src/node/bridge/explain/ExplainedIncident.ts';
import { CLUSTER, encoded, IncidentBench, WITH_SENTINELS } from '../../../support/IncidentBench.ts';

const VALUE = 'x'.repeat(4_000);
const codesOf = ({ words }: IncidentBench): readonly string[] =>
  words.causes.map(({ code }) => code);

test('a hash tag that fills one master is named, and an idle client is no recovery @costly', async () => {
  const bench = new IncidentBench({ ...CLUSTER, config: { maxmemory: '3mb' } });
  const client = bench.connect(0);
  for (let key = 0; key < 300; key++) client.ask(encoded(`SET {b}:${key} ${VALUE}`));

  const { text } = await bench.skip(15_000).explain();

  expect(text).toContain('State: A rejects writes (OOM): most of its keys have the hash tag {b}.');
  expect(text).not.toMatch(/by itself|available again/);
  expect(text).toContain('Use a more specific hash tag');
  expect(text).toMatch(/1\. Set maxmemory to \d+mb \(recommended\)/);
  expect(codesOf(bench)).toEqual(['crowdedHashTag', 'outOfMemory']);
  expect(client.ask(encoded(`SET {b}:last ${VALUE}`))).toMatch(/^-OOM/);
  bench.cli(0, 'FLUSHALL');
  expect(codesOf(bench)).toEqual([]);
});

test('a full-sync loop is not said to clear by itself', async () => {
  const config = {
    'client-output-buffer-limit': 'replica 256kb 0 0',
    'repl-backlog-size': '16kb',
    'rdb-key-save-delay': '20000',
  };
  const bench = new IncidentBench({ replicas: 1, config });
  const client = bench.connect(0);
  for (let key = 0; key < 200; key++) client.ask(encoded(`SET k${key} 1`));
  client.ask(encoded(`SET burst ${VALUE.repeat(200)}`));
  for (let write = 0; write < 200; write++) {
    client.ask(encoded(`SET v ${VALUE.repeat(5)}`));
    bench.skip(100);
  }

  const { text } = await bench.explain();

  expect(text).toContain('client-output-buffer-limit');
  expect(text).not.toContain('by itself');
});

test.each([
  [1, 3, /A was blocked for 3\.00 s by DEBUG\./],
  [12, 0.25, /A was blocked for 3\.00 s by DEBUG \(12 times in a row\)\./],
])('%i slow commands are named after the failover that they caused', (calls, seconds, sentence) => {
  const config = { 'enable-debug-command': 'yes', 'cluster-node-timeout': '1000' };
  const bench = new IncidentBench({ ...CLUSTER, config });
  bench.connect(0).send(encoded(`DEBUG SLEEP ${seconds}`).repeat(calls));

  const { state } = bench.skip(10_000).words;

  expect(state).toContain('The old master A is now a replica of A/1.');
  expect(state).toMatch(sentence);
});

test('a slow script is named with its key', () => {
  const bench = new IncidentBench();
  bench.connect(0).send(encoded('EVAL for\ti=1,3e7\tdo\tend 1 report'));

  expect(bench.skip(2_000).words.state).toMatch(
    /A was blocked for \d+ ms by EVAL on the key report\./,
  );
});

test('the expiry of large keys is named', () => {
  const bench = new IncidentBench();
  const fields = Array.from({ length: 70_000 }, (_, field) => `f${field} v`);
  bench.cli(0, `HSET big ${fields.join(' ')}`);
  for (let round = 0; round < 3; round++) {
    bench.cli(0, `COPY big copy${round}`);
    bench.cli(0, `EXPIRE copy${round} ${20 + round}`);
  }

  expect(bench.skip(23_000).words.state).toContain(
    'A is repeatedly blocked by the expiry of the large key copy',
  );
});

test('eviction is a cause while it lasts, and is still counted afterwards', () => {
  const bench = new IncidentBench({
    config: { maxmemory: '2mb', 'maxmemory-policy': 'allkeys-lru' },
  });
  const client = bench.connect(0);
  for (let key = 0; key < 400; key++) client.ask(encoded(`SET page:${key} ${VALUE}`));
  const evicted = /evicted_keys:(\d+)/.exec(client.ask(encoded('INFO stats')))?.[1];

  expect(codesOf(bench)).toContain('eviction');
  expect(bench.skip(15_000).words.state).toContain(`${evicted} keys have been evicted`);
  expect(codesOf(bench)).not.toContain('eviction');
});

test.each([
  [0, 0],
  [200_000, 20],
])('with a replication delay of %i µs, %i reads are reported as stale', (delayUs, stale) => {
  const bench = new IncidentBench(WITH_SENTINELS);
  bench.give({ type: 'replication.delay', delayUs });
  const writer = bench.connect(0);
  const reader = bench.connect(1);
  bench.run(10);
  for (let key = 0; key < 20; key++) {
    writer.ask(encoded(`SET k${key} 1`));
    expect(reader.ask(encoded(`GET k${key}`)) === '$-1\r\n').toBe(stale > 0);
    reader.ask(encoded('GET other'));
  }

  expect(codesOf(bench)).toEqual(stale > 0 ? ['staleReads'] : []);
  expect(bench.words.state.includes('20 reads have returned stale data.')).toBe(stale > 0);
});

test('a key that gets all the traffic is mentioned, without its control characters', () => {
  const bench = new IncidentBench(CLUSTER);
  bench.repeat(0, 'INCR {b}\u001B[2J', 2, 2_100);

  expect(bench.words.state).toContain('One key, {b}?[2J, gets about 100 % of the requests to A.');
  expect(codesOf(bench)).toEqual([]);
});

test('a master without slots gets the advice to rebalance', () => {
  const bench = new IncidentBench(CLUSTER);
  const added = newServer(captureIncident(bench.world).situation.summary.nodes, null);
  bench.give({ ...added, process: { ...added.process, port: 7_100 }, on: { ip: '127.0.0.1' } });
  bench.skip(1_000).cli(0, 'CLUSTER MEET 127.0.0.1 7100');

  expect(bench.skip(10_000).words.notes.join()).toContain('--cluster rebalance 127.0.0.1:7100');
});

test('a subscriber that was disconnected for its output buffer is reported', () => {
  const bench = new IncidentBench({ config: { 'client-output-buffer-limit': 'pubsub 1mb 0 0' } });
  bench.connect(0).send(encoded('SUBSCRIBE news')).setReading(false);
  const publisher = bench.connect(0);
  for (let message = 0; message < 150; message++)
    publisher.ask(encoded(`PUBLISH news ${VALUE.repeat(25)}`));

  expect(bench.words.state).toContain(
    '1 client was disconnected for exceeding client-output-buffer-limit.',
  );
});

test('a partition from the clients names both sides', async () => {
  const bench = new IncidentBench();
  bench.control('CUT 7000 FROM clients');

  expect((await bench.skip(3_000).explain()).text).toContain('separated A from the clients');
});
