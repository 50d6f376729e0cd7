/** Runs `check` on simulated servers during incidents, and follows its advice. */
import { expect, onTestFinished, test } from 'vitest';
import { startSentinel } from '../../../src/node/bridge/library/index.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';

type World = Awaited<ReturnType<typeof startSentinel>>;

/** The Sentinels learn a second name for the preferred replica, and keep the first. */
async function listReplicaTwice() {
  const world = await startSentinel({
    server: 'valkey-9.1',
    replicas: 2,
    seed: 2,
    clock: 'manual',
  });
  onTestFinished(() => world.close());
  const master = await world.master();
  const [replica = master] = await world.replicasOf(master);
  for (const sentinel of world.sentinels)
    for (const name of ['resolve-hostnames', 'announce-hostnames'])
      await world.command(sentinel, 'SENTINEL', 'CONFIG', 'SET', name, 'yes');
  await world.command(replica, 'CONFIG', 'SET', 'replica-announce-ip', 'localhost');
  await world.command(replica, 'CONFIG', 'SET', 'replica-priority', 1);
  await world.command(master, 'CLIENT', 'KILL', 'TYPE', 'replica');
  await world.advance(25_000);
  return { world, master };
}

async function check({ sentinels }: World) {
  const address = `redis://127.0.0.1:${sentinels[0]?.port}`;
  const { findings } = await runCheck([address], { discover: true, ignore: 'one-machine' });
  return { findings, kinds: findings.map(({ id }) => id.split('/')[0]) };
}

test('the advised resets end the double listing of a replica @costly', async () => {
  const { world } = await listReplicaTwice();

  const { findings, kinds } = await check(world);

  expect(kinds).toEqual(['reply-listed-twice']);
  for (const sentinel of world.sentinels) {
    expect(findings[0]?.fix).toContain(`-p ${sentinel.port} SENTINEL RESET ${world.name}`);
    await world.command(sentinel, 'SENTINEL', 'RESET', world.name);
    await world.advance(30_000);
  }
  for (const sentinel of world.sentinels)
    expect(await world.command(sentinel, 'SENTINEL', 'REPLICAS', world.name)).toHaveLength(2);
});

test('a promoted replica that has become its own replica is reported, and no master is invented', async () => {
  const { world, master } = await listReplicaTwice();
  await world.kill(master);
  await world.advance(26_000);

  for (let step = 0; step < 2; step++) {
    await world.advance(2_000);
    const { findings, kinds } = await check(world);

    expect(kinds).toContain('info-own-replica');
    expect(JSON.stringify(findings)).not.toMatch(/single point of failure/);
  }
});
