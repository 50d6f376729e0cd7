/** Tests the library's operations with a manual clock, so that no test waits in real time. */
import { Cluster } from 'ioredis';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  startCluster,
  startSentinel,
  startServer,
} from '../../../../src/node/bridge/library/index.ts';
import type { Address, World } from '../../../../src/node/bridge/library/slotscope.d.ts';
import { SERVER_NAMES } from '../../../../src/model/protocol/servers/serverNames.ts';
import { kept } from '../../../conformance/library/clients.ts';

const MANUAL = { clock: 'manual', fastForward: true } as const;
const KEYS = Array.from({ length: 10 }, (_, at) => `{k}${at}`);

async function filled(world: World): Promise<Address> {
  const owner = await world.ownerOf('k');
  await world.command(owner, 'MSET', ...KEYS.flatMap((key) => [key, 'x']));
  return owner;
}

async function expectAllKeys(world: World): Promise<void> {
  expect(await world.command(await world.ownerOf('k'), 'EXISTS', ...KEYS)).toBe(KEYS.length);
  expect([...(await world.lost()), ...(await world.atRisk())]).toEqual([]);
}

const infoOf = async (world: World, { port }: Address) =>
  (await world.status()).nodes.find((node) => node.port === port);

describe.for(SERVER_NAMES)('a cluster of %s with a password', (server) => {
  const start = () => kept(startCluster({ ...MANUAL, server, password: 'secret' }));

  test('a slot that is stopped halfway redirects with ASK, and can be finished', async () => {
    const world = await start();
    const source = await filled(world);
    const target = await world.ownerOf('b');

    await world.moveSlot('{k}7', target, { halfway: true });

    await world.settled({ withinMs: 1_000 });
    expect(await world.command(source, 'DBSIZE')).toBe(5);
    expect(await world.ownerOf('{k}7')).toEqual(target);
    await expect(world.command(source, 'GET', '{k}7')).rejects.toThrow(/ASK \d+/);
    expect((await world.status()).migrations).toEqual([
      { slot: 7_629, from: source.port, to: target.port },
    ]);

    await world.moveSlot(Number(await world.command(source, 'CLUSTER', 'KEYSLOT', 'k')), target);

    await expect(world.command(source, 'GET', '{k}0')).rejects.toThrow(/MOVED \d+/);
    await expectAllKeys(world);
  });

  test('a half-moved slot can be moved back, and survives a failover of its source', async () => {
    const world = await start();
    const [source, target] = [await filled(world), await world.ownerOf('b')];
    await world.moveSlot('k', target, { halfway: true });
    await expect(world.removeNode(target)).rejects.toThrow('is migrating slot 7629');

    await world.moveSlot('k', source);
    expect(await world.ownerOf('k')).toEqual(source);
    await world.moveSlot('k', target, { halfway: true });
    await world.failover((await world.replicasOf(source))[0]!);
    await world.advance(5_000);
    await world.moveSlot('k', target);

    expect(await world.settled()).toBe(0);
    await expectAllKeys(world);
  });

  test('a master is added, given slots, and removed again with its replica', async () => {
    const world = await start();
    await filled(world);

    const master = await world.addNode();
    const replica = await world.addNode({ replicaOf: master });
    await world.moveSlot('k', master);

    expect(world.nodes.slice(-2)).toEqual([master, replica]);
    expect(await world.replicasOf(master)).toEqual([replica]);
    expect(await infoOf(world, replica)).toMatchObject({ name: 'D/1', keys: KEYS.length });

    await world.removeNode(master);

    expect(world.nodes).toHaveLength(7);
    expect(await world.command(replica, 'CLUSTER', 'INFO')).toContain('cluster_known_nodes:7');
    expect(await world.settled()).toBe(0);
    await expectAllKeys(world);
  });

  test('a rolling restart replaces every master and loses nothing', async () => {
    const world = await start();
    const owner = await filled(world);

    await world.rollingRestart();

    expect(await world.ownerOf('k')).not.toEqual(owner);
    for (const node of world.nodes) expect(await world.log(node, 500)).toContain('SIGTERM');
    await expectAllKeys(world);
  });
});

test('rebalance gives a new master its share, and reset removes the added nodes @costly', async () => {
  const world = await kept(startCluster({ ...MANUAL, replicas: 0 }));
  await world.rebalance();
  const master = await world.addNode();

  await world.rebalance();

  expect((await infoOf(world, master))?.slots).toBe(4_096);
  await world.reset();
  expect(world.nodes).toHaveLength(3);
  expect(await world.addNode()).toEqual(master);
});

test('a real client reaches added nodes, also beyond the ports that were first reserved', async () => {
  const world = await kept(startCluster(MANUAL));
  for (let added = 0; added < 5; added++) await world.addNode();
  const redis = new Cluster(world.nodes.slice(0, 1));
  onTestFinished(() => redis.disconnect());
  await redis.set('k', 'é');

  await world.moveSlot('k', world.nodes.at(-1)!);

  expect(await redis.get('k')).toBe('é');
  expect(await world.command(world.nodes.at(-1)!, 'MGET', 'k', '{k}1')).toEqual(['é', null]);
});

test('failover needs force for a dead master, and takeover without a majority', async () => {
  const world = await kept(startCluster({ ...MANUAL, nodeTimeoutMs: 600_000 }));
  const [a, b, c, ofA, ofB] = world.nodes as [Address, Address, Address, Address, Address];
  await expect(world.failover(a)).rejects.toThrow('not a running replica');
  await world.kill(a);

  await expect(world.failover(ofA)).rejects.toThrow('was not promoted');
  await world.failover(ofA, { force: true });
  await world.kill([b, c]);
  await expect(world.failover(ofB, { force: true })).rejects.toThrow('was not promoted');
  await world.failover(ofB, { takeover: true });

  expect(await world.ownerOf('k')).toEqual(ofB);
});

test('settled waits for a manual failover, and for a migration that a client began', async () => {
  const world = await kept(startCluster({ ...MANUAL, nodeTimeoutMs: 15_000 }));
  const [, b, , replica] = world.nodes as [Address, Address, Address, Address];
  await world.latency(200);
  await world.command(replica, 'CLUSTER', 'FAILOVER');
  await world.settled();
  expect(await world.ownerOf('b')).toEqual(replica);

  const idOf = async (node: Address) => (await world.command(node, 'CLUSTER', 'MYID')) as string;
  await world.command(b, 'CLUSTER', 'SETSLOT', 0, 'IMPORTING', await idOf(replica));
  await world.command(replica, 'CLUSTER', 'SETSLOT', 0, 'MIGRATING', await idOf(b));

  await expect(world.settled({ withinMs: 1_000 })).rejects.toThrow('slot 0 is being migrated');
  await world.moveSlot(0, b);
  expect(await world.settled()).toBe(0);
});

describe.for(SERVER_NAMES)('Sentinels of %s with a password of their own', (server) => {
  const start = () =>
    kept(startSentinel({ ...MANUAL, server, password: 'data', sentinelPassword: 'watch' }));

  test('promote the chosen replica, which keeps its priority', async () => {
    const world = await start();
    await filled(world);

    for (const replica of [world.nodes[2]!, world.nodes[1]!]) {
      await world.failover(replica);
      expect(await world.master()).toEqual(replica);
      await world.settled();
      await world.restart(replica);
      expect(await world.command(replica, 'CONFIG', 'GET', 'replica-priority')).toContain('100');
      await world.settled();
    }
  });

  test('learn of added nodes, forget removed ones, and survive a rolling restart', async () => {
    const world = await start();
    const master = await filled(world);
    const [sentinel, replica] = [await world.addSentinel(), await world.addNode()];
    const known = () => world.command(sentinel, 'INFO', 'sentinel');
    expect(await known()).toContain('slaves=3,sentinels=4');
    await expect(world.removeNode(master)).rejects.toThrow('fail over to one of its replicas');

    await world.removeNode(replica);
    await world.removeNode(world.sentinels[0]!);
    await world.rollingRestart({ downMs: 100 });

    expect(await known()).toContain('slaves=2,sentinels=3');
    expect([world.nodes.length, world.sentinels.length]).toEqual([3, 3]);
    await expect(world.command(sentinel, 'AUTH', 'data')).rejects.toThrow('WRONGPASS');
    await expectAllKeys(world);
  });
});

test('without Sentinel, FAILOVER swaps the roles and shutdown saves the data', async () => {
  const world = await kept(startServer({ ...MANUAL, replicas: 1 }));
  await filled(world);

  await world.failover(world.nodes[1]!);
  await world.settled();
  expect(await world.replicasOf(world.nodes[1]!)).toEqual([world.nodes[0]]);
  await world.shutdown(world.nodes);
  await expect(world.command(world, 'PING')).rejects.toThrow('the connection was refused');
  await world.restart(world.nodes);
  await world.settled();

  await expectAllKeys(world);
  await expect(world.moveSlot(1, world)).rejects.toThrow('only in a cluster');
});

test('command returns a reply of several megabytes, and gives up on a paused node', async () => {
  const world = await kept(startServer(MANUAL));
  await world.command(world, 'SETRANGE', 'big', 3_000_000, 'x');

  expect(await world.command(world, 'GET', 'big')).toHaveLength(3_000_001);
  await world.pause(world);
  await expect(world.command(world, 'PING')).rejects.toThrow('no reply within 60 s');
});

test('every option object rejects an unknown key', async () => {
  const world = await kept(startCluster(MANUAL));
  const [node, wrong] = [world.nodes[3]!, { forse: true } as never];

  for (const call of [
    () => world.failover(node, wrong),
    () => world.moveSlot(1, node, wrong),
    () => world.addNode(wrong),
    () => world.rollingRestart(wrong),
  ])
    await expect(call()).rejects.toThrow('there is no option forse');
  await expect(world.kill([])).rejects.toThrow('the list of nodes is empty');
});
