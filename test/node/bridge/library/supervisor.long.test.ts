/** Tests supervisors, pods and rollouts through the library, on real ports. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  startCluster,
  startSentinel,
  startServer,
} from '../../../../src/node/bridge/library/index.ts';
import type { Address, World } from '../../../../src/node/bridge/library/slotscope.d.ts';
import { kept, plainClient } from '../../../conformance/library/clients.ts';

const MANUAL = { clock: 'manual', fastForward: true } as const;
const KUBERNETES = { ...MANUAL, supervisor: 'kubernetes' } as const;

async function isListening({ host, port }: Address): Promise<boolean> {
  const socket = connect(port, host);
  const isOpen = await once(socket, 'connect').then(Boolean, () => false);
  socket.destroy();
  return isOpen;
}

const infoOf = async (world: World, { port }: Address) =>
  (await world.status()).nodes.find((node) => node.port === port);

async function takePort({ host, port }: Address): Promise<() => void> {
  const other = createServer().listen(port, host);
  await once(other, 'listening');
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => {
    other.close();
    logged.mockRestore();
  });
  return () => void other.close();
}

describe('a crash under a supervisor', () => {
  test('closes the port for exactly the restart delay, each time', async () => {
    const world = await kept(startServer({ ...MANUAL, supervisor: 'systemd' }));

    for (const restarts of [1, 2, 3]) {
      await world.kill(world);
      await world.advance(99);
      expect(await isListening(world)).toBe(false);
      expect(await world.control('INFO')).toContain(`dead restarts ${restarts} starts in 0.001 s`);
      await world.advance(2);
      expect(await isListening(world)).toBe(true);
      expect(await infoOf(world, world)).toMatchObject({ state: 'up', restarts });
    }
  });

  test('ends in real time without a fast-forward, and a client reconnects', async () => {
    const world = await kept(
      startServer({ fastForward: true, supervisor: 'docker', config: { appendonly: 'yes' } }),
    );
    const redis = plainClient(world);
    await redis.set('order', '1');
    const closed = new Promise((resolve) => redis.once('close', resolve));

    await world.kill(world);

    await closed;
    expect(await redis.get('order')).toBe('1');
  });

  test('wipes the replicas of a master without persistence', async () => {
    const world = await kept(startSentinel({ ...MANUAL, supervisor: 'docker', volume: 'none' }));
    const master = await world.master();
    await world.command(master, 'SET', 'order', 1);

    await world.kill(master);
    await world.settled();

    expect(await world.masters()).toEqual([master]);
    expect(await world.lost()).toMatchObject([{ key: 'order' }]);
  });

  test('is not settled while another program has the port', async () => {
    const world = await kept(startServer({ ...MANUAL, supervisor: 'systemd' }));
    await world.kill(world);
    const free = await takePort(world);

    await expect(world.settled()).rejects.toThrow('is in use by another program');

    free();
    await world.settled();
    expect(await plainClient(world).ping()).toBe('PONG');
  });
});

test('a failed liveness probe closes the connections of a frozen node', async () => {
  const world = await kept(startServer({ ...KUBERNETES, supervision: 'liveness ping every 2 s' }));
  const redis = plainClient(world);
  await redis.ping();
  const closed = new Promise((resolve) => redis.once('close', resolve));

  await world.pause(world);
  await world.settled();

  await closed;
  expect(await infoOf(world, world)).toMatchObject({ state: 'up', restarts: 1 });
  expect(await isListening(world)).toBe(true);
});

test('shutdown resolves although the node returns, and stop and removeNode keep it down', async () => {
  const world = await kept(startServer({ ...MANUAL, replicas: 2, supervisor: 'systemd' }));
  const [master, stopped, removed] = world.nodes as [Address, Address, Address];
  // The master waits 10 s for this replica, so its restart falls within one step of the wait.
  await world.pause(stopped);
  await world.command(master, 'SET', 'order', 1);

  await world.shutdown(master);
  await world.stop(stopped);
  expect(await isListening(stopped)).toBe(false);
  await world.removeNode(removed);
  await world.advance(60_000);

  expect(await Promise.all([master, stopped, removed].map(isListening))).toEqual([
    true,
    false,
    false,
  ]);
  await world.restart(stopped);
  await world.settled();
  expect(await world.replicasOf(master)).toEqual([stopped]);
});

test.for([
  ['persistent', '1'],
  ['ephemeral', null],
] as const)('a deleted pod whose volume is %s returns on its port', async ([volume, value]) => {
  const world = await kept(startServer({ ...KUBERNETES, volume }));
  await world.command(world, 'SET', 'order', 1);

  await world.deletePod(world);
  expect(await isListening(world)).toBe(false);
  await world.settled();

  expect(await plainClient(world).get('order')).toBe(value);
});

test('an operator joins a pod that has lost its nodes.conf, despite protected mode', async () => {
  const supervision = 'operator-interval 5 s';
  const world = await kept(startCluster({ ...KUBERNETES, volume: 'ephemeral', supervision }));
  const { nodes } = world;

  await world.deletePod(nodes[3]!);
  await world.settled();

  expect(await world.replicasOf(nodes[0]!)).toEqual([nodes[3]]);
});

describe('a rollout', () => {
  test.for([
    ['cluster', () => startCluster({ ...KUBERNETES, readiness: 'sync', password: 'secret' })],
    ['Sentinel', () => startSentinel({ ...KUBERNETES, readiness: 'sync', password: 'secret' })],
  ] as const)('with a failover replaces every pod and master (%s)', async ([, start]) => {
    const world = await kept<World>(start());
    const before = await world.masters();
    await world.command(await world.ownerOf('order'), 'SET', 'order', 1);

    await world.rollout({ failover: true });

    const { nodes, rollout } = await world.status();
    expect(rollout).toBeNull();
    for (const node of nodes) expect(await world.log(node, 500)).toContain('SIGTERM');
    expect(await Promise.all(nodes.map(isListening))).not.toContain(false);
    const after = await world.masters();
    expect(after).toHaveLength(before.length);
    for (const master of before) expect(after).not.toContainEqual(master);
    expect(await world.command(await world.ownerOf('order'), 'GET', 'order')).toBe('1');
  });

  test('that is stuck names the node, and continues when that node is back', async () => {
    const world = await kept(startServer({ ...KUBERNETES, replicas: 1 }));
    const { port } = world;
    await world.stop(world);

    await expect(world.rollout({ withinMs: 20_000 })).rejects.toThrow(
      `the rollout made no progress for 20000 ms, after 0 of 2 pods; ${port} is dead`,
    );

    const waiting = { state: 'running', pods: 2, replaced: 0, waitsFor: [port] };
    expect((await world.status()).rollout).toEqual(waiting);
    await world.restart(world);
    await world.control('WAIT-ROLLOUT');
    expect(await world.log(world.nodes[1]!, 500)).toContain('SIGTERM');
  });

  test('is started, paused and resumed on the control port', async () => {
    const world = await kept(startCluster({ ...MANUAL, supervision: 'pod-start 100 ms' }));

    await world.control('rolling', 'restart', 'with', 'failover');
    await world.control('ROLLOUT', 'PAUSE');
    await expect(world.control('WAIT-ROLLOUT')).rejects.toThrow('the rollout is paused');
    await world.advance(30_000);
    expect(await world.control('INFO')).toContain('rollout paused, 1 of 6 pods replaced');
    await world.control('ROLLOUT', 'RESUME');
    await world.settled();

    expect(await world.masters()).toEqual(world.nodes.slice(3));
  });

  test('replaces only the drained machines', async () => {
    const world = await kept(startCluster(KUBERNETES));
    const [a, b, c, ofA, ofB] = world.nodes as [Address, Address, Address, Address, Address];

    await world.drain([a, b], { failover: true });

    expect(await world.masters()).toEqual([c, ofA, ofB]);
    expect(await world.log(c, 500)).not.toContain('SIGTERM');
  });
});

describe('rollingRestart', () => {
  test.for(['cut', 'pause', 'powerOff'] as const)(
    'restarts a master in place after %s of its only replica',
    async (fault) => {
      const world = await kept(startCluster(MANUAL));
      const { nodes } = world;
      await world[fault](nodes[3]!);

      await world.rollingRestart();

      expect(await world.masters()).toEqual([nodes[0], nodes[4], nodes[5]]);
    },
  );

  test('has the Sentinels promote the first replica, which keeps its priority', async () => {
    const world = await kept(startSentinel({ ...MANUAL, config: { 'replica-priority': 0 } }));
    const first = world.nodes[1]!;

    await world.rollingRestart();

    expect(await world.masters()).toEqual([first]);
    expect(await world.command(first, 'CONFIG', 'GET', 'replica-priority')).toContain('0');
  });

  test('pauses at a node that does not exit, and leaves that node alone afterwards', async () => {
    const world = await kept(startServer({ ...MANUAL, replicas: 1 }));
    const replica = world.nodes[1]!;
    await world.disk(replica, 'full');

    await expect(world.rollingRestart()).rejects.toThrow(
      `${replica.port} did not exit (its log says why) within 300 s`,
    );

    expect((await world.status()).rollout).toMatchObject({ state: 'paused', replaced: 0 });
    await world.settled({ withinMs: 0 });
    await world.kill(replica);
    await world.advance(10_000);
    expect(await isListening(replica)).toBe(false);
    expect(await world.log(world)).not.toContain('SIGTERM');
  });

  test('pauses at a master that cannot hand over its role', async () => {
    const world = await kept(
      startCluster({
        ...MANUAL,
        config: { user: 'default on nopass ~* &* +@all -cluster|failover' },
      }),
    );

    await expect(world.rollingRestart()).rejects.toThrow(
      `${world.nodes[3]?.port} was not promoted`,
    );

    expect((await world.status()).rollout).toMatchObject({ state: 'paused', replaced: 3 });
  });
});

test('masters leaves out a master that is dead, paused or replaced', async () => {
  const cluster = await kept(startCluster(MANUAL));
  const [a, b, c, ofA] = cluster.nodes as [Address, Address, Address, Address];
  await cluster.addNode();
  await cluster.cut(a);
  await cluster.settled();
  expect(await cluster.masters()).toEqual([b, c, ofA]);
  await cluster.kill(b);
  await cluster.pause(c);
  expect(await cluster.masters()).toEqual([ofA]);

  const watched = await kept(startSentinel(MANUAL));
  await watched.cut(watched.nodes[0]!);
  await watched.settled();
  expect(await watched.masters()).toEqual([await watched.master()]);
  expect(await watched.master()).not.toEqual(watched.nodes[0]);
});

test('resetConnection sends a TCP reset to one client, and the others stay connected', async () => {
  const world = await kept(startServer(MANUAL));
  const [first, second, other] = [plainClient(world), plainClient(world), plainClient(world)];
  const idsOf = () => Promise.all([first, second, other].map((redis) => redis.client('ID')));
  const before = await idsOf();
  const errors = Promise.all([first, second].map((redis) => once(redis, 'error')));
  const [, address = ''] = /\baddr=(\S+)/.exec(await second.client('INFO')) ?? [];

  await world.resetConnection(world, first.stream);
  await world.resetConnection(world, address);

  expect(await errors).toMatchObject([[{ code: 'ECONNRESET' }], [{ code: 'ECONNRESET' }]]);
  expect((await idsOf()).map((id, at) => id === before[at])).toEqual([false, false, true]);
  await expect(world.resetConnection(world, '127.0.0.1:1')).rejects.toThrow('no open connection');
  await expect(world.resetConnection(world, other as never)).rejects.toThrow('connected socket');
});

test('wrong options are rejected before anything changes', async () => {
  const world = await kept(startServer(MANUAL));

  await expect(startServer({ supervisor: 'nomad' as never })).rejects.toThrow(
    'supervisor must be one of',
  );
  await expect(startServer({ readiness: 'soon' })).rejects.toThrow('readiness must be one of');
  await expect(startServer({ supervision: 'hz 20' })).rejects.toThrow("not 'hz'");
  await expect(startServer({ supervision: 'pod-address ip' })).rejects.toThrow(
    'keeps its real port',
  );
  await expect(world.deletePod(world)).rejects.toThrow('has no pod');
  await expect(world.rollout({ withinMs: -1 })).rejects.toThrow('withinMs must be a number');
  await expect(world.drain(world, { failover: 1 as never })).rejects.toThrow('true or false');
  await expect(world.control('WAIT-ROLLOUT')).rejects.toThrow('no rollout has been started');
});
