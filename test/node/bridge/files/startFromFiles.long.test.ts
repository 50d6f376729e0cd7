/** Tests the worlds that start from files. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect } from 'node:util';
import { beforeEach, expect, onTestFinished, test, vi, type MockInstance } from 'vitest';
import { startFromFiles } from '../../../../src/node/bridge/library/index.ts';
import type { World } from '../../../../src/node/bridge/library/slotscope.d.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { kept, plainClient } from '../../../conformance/library/clients.ts';
import { HostBench } from '../../../support/hostBench.ts';
import {
  COMPOSE,
  composeWith,
  fieldsOf,
  folderWith,
  listForeignAddresses,
  nodesConf,
} from './deploymentFiles.ts';

let printing: MockInstance;

beforeEach(() => {
  printing = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => printing.mockRestore());
});

async function settingOf(world: World, name: string): Promise<readonly unknown[]> {
  const replies = await Promise.all(
    world.nodes.map((node) => world.command(node, 'CONFIG', 'GET', name)),
  );
  return replies.map((reply) => fieldsOf(reply)[name]);
}

test('a Compose file gives Sentinels, its master name and its password, and its link replays a failover', async () => {
  const world = await kept(
    startFromFiles(pathToFileURL(COMPOSE), { mode: 'sentinel', fastForward: true }),
  );
  const first = await world.master();

  expect([world.name, world.password, world.sentinelPassword]).toEqual([
    'payments',
    'example-password',
    undefined,
  ]);
  expect([world.nodes.length, world.sentinels.length]).toEqual([3, 3]);
  expect(inspect(world)).not.toContain('example-password');
  await expect(plainClient(first).get('k')).rejects.toThrow('NOAUTH');
  expect(await plainClient(first, { password: world.password }).set('k', 1)).toBe('OK');
  // The containers share a machine, which must not keep a partition from separating them.
  await world.cut(first);
  await world.settled();
  expect(await world.master()).not.toEqual(first);
  const [, link = ''] = (await world.link()).split('#');
  const { shared } = new HostBench(engineApi).get('run.openLink', { link });
  expect(shared?.found).toEqual({ ...shared?.expected, acked: 1 });
});

test('one service gives a server with its version, settings and supervisor, and a reset needs no files', async () => {
  const folder = folderWith({
    'compose.yaml': composeWith('--maxmemory 7mb', '    restart: always\n'),
  });
  const world = await kept(startFromFiles(folder));
  await world.command(world.nodes[0]!, 'CONFIG', 'SET', 'maxmemory', 0);
  writeFileSync(join(folder, 'compose.yaml'), '');

  await world.reset();

  expect(await settingOf(world, 'maxmemory')).toEqual([String(7 * 2 ** 20)]);
  await world.kill(world.nodes);
  await world.settled();
  expect(world).toMatchObject({ mode: 'standalone', url: world.nodes[0]?.url, notes: [] });
  expect([world.sentinels, world.password]).toEqual([undefined, undefined]);
  expect((await world.status()).nodes).toMatchObject([
    { server: 'redis-7.2', state: 'up', restarts: 1 },
  ]);
});

test.each([
  ['always', 'none', 'dead'],
  ['"no"', 'docker', 'up'],
] as const)('restart: %s gives way to the supervisor %s', async (policy, supervisor, state) => {
  const folder = folderWith({ 'compose.yaml': composeWith('', `    restart: ${policy}\n`) });
  const world = await kept(startFromFiles(folder, { supervisor }));

  await world.kill(world.nodes);
  await world.advance(20_000);

  expect((await world.status()).nodes).toMatchObject([{ state }]);
});

test('Helm values give their password, and pods that are ready after a reset', async () => {
  const values = 'auth: true\nredisPassword: "pä ss"\nhardAntiAffinity: true\nreplicas: 3\n';
  const path = join(folderWith({ 'values.yaml': values }), 'values.yaml');
  const world = await kept(startFromFiles(path, { chart: 'redis-ha', mode: 'sentinel' }));

  await world.reset();

  expect(world.password).toBe('pä ss');
  expect((await world.status()).waitingFor).toBeNull();
  expect(await plainClient(await world.master(), { password: 'pä ss' }).wait(2, 0)).toBe(2);
});

test('a password in a Secret has a stand-in', async () => {
  const values = 'architecture: standalone\nauth:\n  existingSecret: redis\n  password: unused\n';

  const world = await kept(
    startFromFiles(folderWith({ 'values.yaml': values }), { chart: 'bitnami/redis' }),
  );

  const note =
    'The files do not show the password, so it is "placeholder" unless an option sets another.';
  expect(world.password).toBe('placeholder');
  expect(world.notes).toContain(note);
});

test('a note is printed once, however often its files are started', async () => {
  const folder = folderWith({ 'compose.yaml': composeWith('--replica-announce-ip 192.0.2.1') });

  const world = await kept(startFromFiles(folder));
  await kept(startFromFiles(folder));

  expect(world.notes).toHaveLength(1);
  expect(printing.mock.calls).toEqual([[`slotscope: ${world.notes[0]}`]]);
});

test('a redis.conf gives its ACL user, and says that its replica is assumed', async () => {
  const conf =
    'port 6379\nuser default off\nuser app on >s3cret ~* &* +@all\nmasteruser app\nmasterauth s3cret\n';

  const world = await kept(startFromFiles(folderWith({ 'redis.conf': conf })));

  expect([world.mode, world.username, world.password]).toEqual(['standalone', 'app', 's3cret']);
  expect(world.notes.join()).toContain('the replica count of each master is assumed to be 1');
});

test('options replace the settings of the files on every node', async () => {
  const world = await kept(
    startFromFiles(COMPOSE, {
      mode: 'sentinel',
      server: 'valkey-8.1',
      downAfterMs: 700,
      failoverTimeoutMs: 9_000,
      password: 'other',
      sentinelPassword: 'third',
      config: { appendonly: 'yes' },
      seed: 5,
    }),
  );

  expect([world.password, world.sentinelPassword]).toEqual(['other', 'third']);
  expect(await settingOf(world, 'appendonly')).toEqual(['yes', 'yes', 'yes']);
  expect(await world.status()).toMatchObject({
    seed: 5,
    nodes: Array(6).fill({ server: 'valkey-8.1' }),
  });
  for (const sentinel of world.sentinels)
    expect(fieldsOf(await world.command(sentinel, 'SENTINEL', 'MASTER', 'payments'))).toMatchObject(
      {
        flags: 'master',
        'down-after-milliseconds': '700',
        'failover-timeout': '9000',
        'num-other-sentinels': '2',
      },
    );
});

test('a cluster keeps the IDs and slots of nodes.conf, but none of its addresses', async () => {
  const conf =
    'cluster-enabled yes\ncluster-announce-ip 192.0.2.1\ncluster-announce-port 1\ncluster-preferred-endpoint-type hostname\n';
  const folder = folderWith({ 'nodes.conf': nodesConf(), 'redis.conf': conf });
  const world = await kept(startFromFiles(folder, { nodeTimeoutMs: 900 }));

  expect((await world.status()).nodes.map(({ slots }) => slots)).toEqual([
    100, 9_900, 6_384, 0, 0, 0,
  ]);
  expect(await world.command(world.nodes[1]!, 'CLUSTER', 'MYID')).toBe('2'.repeat(40));
  expect(await settingOf(world, 'cluster-node-timeout')).toEqual(Array(6).fill('900'));
  expect(await listForeignAddresses(world)).toEqual([]);
  expect(world.notes[0]).toMatch(
    /not applied: cluster-announce-ip \(.*redis\.conf:2\), cluster-announce-port/,
  );
});

test('a node that nodes.conf flags as failed is down', async () => {
  const failed = nodesConf((line, node) =>
    node === 5 ? line.replace('slave', 'slave,fail') : line,
  );

  const world = await kept(startFromFiles(folderWith({ 'nodes.conf': failed })));

  expect((await world.status()).nodes.map(({ state }) => state === 'up')).toEqual([
    true,
    true,
    true,
    true,
    true,
    false,
  ]);
  expect(world.notes).toContain('These nodes are down, as in the files: C/1.');
});

test('Sentinels that announce hostnames give real addresses, also after a rollout', async () => {
  const path = 'test/node/cli/deployments/values-enabled-yes.yaml';
  const world = await kept(startFromFiles(path, { mode: 'sentinel' }));
  const before = await listForeignAddresses(world);

  await world.rollout();
  await world.settled();

  expect([...before, ...(await listForeignAddresses(world))]).toEqual([]);
  expect(world.notes[0]).toContain('not applied: sentinel announce-hostnames');
});

test.each([
  ['a byte order mark and CRLF', (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['UTF-16', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
])('a file with %s gives the same deployment', async (_, save) => {
  const folder = folderWith({ 'compose.yaml': save(readFileSync(COMPOSE, 'utf8')) });

  const { name, password, nodes, sentinels } = await kept(startFromFiles(folder));

  expect([name, password, nodes.length, sentinels?.length]).toEqual([
    'payments',
    'example-password',
    3,
    3,
  ]);
});

test('a profile activates its services, and an accepted finding no longer refuses the files', async () => {
  const text = composeWith('--maxmemory ${LIMIT}', '    profiles: [test]\n');
  const folder = folderWith({ 'compose.yaml': text });

  const refusal = await kept(startFromFiles(folder, { profile: 'test' })).then(() => '', String);
  const [, ignore] = /with the option ignore: (.+)$/.exec(refusal) ?? [];
  const world = await kept(startFromFiles(folder, { profile: ['test'], ignore }));

  expect(ignore).toBe('unknown-value/cache/maxmemory');
  expect(await settingOf(world, 'maxmemory')).toEqual(['0']);
});
