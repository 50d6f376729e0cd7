/** The experiments without Cluster on real servers. Each takes the same steps as its simulated trial. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Phases } from '../../Recorded.ts';
import { announcedPort } from '../../restarts/Client.ts';
import { knowsMaster, until } from '../../restarts/RealDeployment.ts';
import {
  KEYS,
  MB,
  SMALL_BUFFERS,
  VALUE_BYTES,
  WATCHED,
  type SyncLoad,
} from '../replicationTrials.ts';
import { PacedWriter } from './clients.ts';
import { sleepUpTo, type Config, type Testbed, type TestbedNode } from './Testbed.ts';

const MASTER = 0;
const REPLICA = 1;
const TO_MASTER = { targets: [[MASTER, 'key:']], isBound: true } as const;
const POLL_MS = 20;

/** Adds a master and its replicas, and starts only the master. */
export async function startMaster(
  bed: Testbed,
  replicas: number,
  config: Config = {},
): Promise<TestbedNode> {
  const master = bed.add(config);
  while (bed.nodes.length <= replicas)
    bed.add({ ...config, replicaof: `${master.ip} ${master.port}` });
  await master.process.start();
  return master;
}

export async function recordCut(bed: Testbed, cutMs: number, valueBytes: number): Promise<Phases> {
  const periodMs = 5;
  await startMaster(bed, 1);
  await bed.node(REPLICA).process.start();
  await until('the replica did not sync', 100, () => bed.isLinked(REPLICA));
  const { acks } = new PacedWriter(bed, { ...TO_MASTER, periodMs, valueBytes, keys: 1_000 });
  await sleep(3_000);
  await bed.order(MASTER, 'CONFIG SET maxclients 1');
  await bed.order(MASTER, 'CLIENT KILL TYPE replica');
  const before = acks.length;
  await sleep(cutMs);
  if (acks.length - before < (0.8 * cutMs) / periodMs) throw new Error('the writer was too slow');
  await bed.order(MASTER, 'CONFIG SET maxclients 1000');
  await until('the replica did not resync', 100, () => bed.isLinked(REPLICA));
  const stats = await bed.node(MASTER).client.fields('INFO', 'stats');
  return { is_partial: Number(stats['sync_full'] === '1') };
}

export async function recordLoadedSync(bed: Testbed, load: SyncLoad): Promise<Phases> {
  await startMaster(bed, 1, { ...SMALL_BUFFERS, ...load.config });
  for (let key = 0; key < KEYS; key++) await bed.order(MASTER, `SET first:${key} x`);
  const delayUs = Math.round((load.snapshotMs * 1000) / (KEYS + 1));
  await bed.order(MASTER, `CONFIG SET rdb-key-save-delay ${delayUs}`);
  await sleepUpTo(1_000);
  const periodMs = (1000 * VALUE_BYTES) / (load.megabytesPerSecond * MB);
  new PacedWriter(bed, { ...TO_MASTER, periodMs, valueBytes: VALUE_BYTES, keys: 1 });
  const fromMs = Date.now();
  await bed.node(REPLICA).process.start();
  const offset = async (node: number): Promise<number> =>
    Number((await bed.replication(node))['master_repl_offset']);
  while (Date.now() < fromMs + load.watchedMs) {
    await sleep(POLL_MS);
    if (!(await bed.isLinked(REPLICA))) continue;
    if ((await offset(MASTER)) - (await offset(REPLICA)) <= VALUE_BYTES * 2)
      return { caught_up: Date.now() - fromMs, is_synced: 1 };
  }
  return { caught_up: null, is_synced: 0 };
}

/** Starts all processes in quick succession, runs to a random point in the INFO period, and returns the Sentinels. */
async function warmSentinels(bed: Testbed): Promise<TestbedNode[]> {
  const { ip, port } = await startMaster(bed, WATCHED.replicas);
  const config = {
    'sentinel monitor': `mymaster ${ip} ${port} ${WATCHED.quorum}`,
    'sentinel down-after-milliseconds': `mymaster ${WATCHED.downAfterMs}`,
    'sentinel failover-timeout': `mymaster ${WATCHED.failoverTimeoutMs}`,
  };
  const sentinels = Array.from({ length: WATCHED.sentinels }, () => bed.add(config, 'sentinel'));
  for (const { process } of bed.nodes.slice(1)) await process.start();
  for (const { client } of sentinels)
    await until('a Sentinel did not discover all nodes', 100, () => knowsMaster(client, port));
  await sleepUpTo(10_000);
  return sentinels;
}

/** The server that a Sentinel names as the master. */
async function masterNamedBy(
  bed: Testbed,
  sentinel?: TestbedNode,
): Promise<TestbedNode | undefined> {
  const announced = sentinel && (await announcedPort(sentinel.client));
  return bed.nodes.find(({ port }) => port === announced);
}

export async function recordSentinelKill(bed: Testbed): Promise<Phases> {
  const sentinels = await warmSentinels(bed);
  const old = bed.node(MASTER);
  const faultMs = bed.signal(MASTER, 'SIGKILL');
  let turn = 0;
  await until('no write succeeded', POLL_MS, async () => {
    const master = await masterNamedBy(bed, sentinels[turn++ % sentinels.length]);
    return master !== old && (await master?.client.ask('SET', 'key', 1)) === 'OK';
  });
  const writtenMs = Date.now() - faultMs;
  await bed.awaitLogged(/\+switch-master/, faultMs, { count: sentinels.length });
  await sleep(3_500);
  const restartMs = Date.now();
  await old.process.start();
  const reattached = await bed.awaitLogged(/REPLICAOF \S+ enabled/, restartMs, { nodes: [old] });
  return { write_ok: writtenMs, old_master_reattached_after_restart: reattached };
}

export async function recordOrderedFailover(
  bed: Testbed,
  option: '' | 'COORDINATED',
): Promise<Phases> {
  const [sentinel] = await warmSentinels(bed);
  const writer = new PacedWriter(bed, { ...TO_MASTER, periodMs: 10 });
  await sleep(500);
  const fromMs = Date.now();
  await bed.order(WATCHED.replicas + 1, `SENTINEL FAILOVER mymaster ${option}`.trim());
  await bed.awaitLogged(/Before turning into a replica/, fromMs, { nodes: [bed.node(MASTER)] });
  await writer.stop();
  await bed.awaitLogged(/\+switch-master/, fromMs, { count: WATCHED.sentinels });
  const lost = await writer.lostAt((await masterNamedBy(bed, sentinel)) ?? bed.node(MASTER));
  const lastMs = (writer.acks.at(-1)?.atMs ?? fromMs) - fromMs;
  return { last_ack_by_old: lastMs, lost_acked: lost, is_lossless: Number(lost === 0) };
}
