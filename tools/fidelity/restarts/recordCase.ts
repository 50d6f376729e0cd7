/**
 * Plays a case on real servers, and takes the steps of a supervisor itself. It shares no code with
 * the engine's supervisor.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  earlyKeys,
  hasSnapshots,
  LEAD_MS,
  READINESS,
  type RestartCase,
  type RestartResult,
} from './cases.ts';
import { announcedPort, order } from './Client.ts';
import { RealDeployment, until, type RealNode } from './RealDeployment.ts';
import { Writer } from './Writer.ts';

const HOOK_POLL_MS = 200;
const PAUSE_MS = 20_000;
/** A failover that the last step has caused begins within this time after the timeout. */
const AFTERMATH_MS = 2_000;

export async function recordCase(one: RestartCase): Promise<RestartResult> {
  const real = await RealDeployment.create(one);
  const writers: Writer[] = [];
  const stopWriters = (): Promise<unknown> => Promise.all(writers.map((each) => each.stop()));
  try {
    await real.start();
    for (const [shard, { client }] of (await real.converge()).entries()) {
      await order(client, 'MSET', ...earlyKeys(shard).flatMap((key) => [key, 1]));
      if (hasSnapshots(one)) await order(client, 'SAVE');
      writers.push(new Writer(real, shard));
    }
    await sleep(LEAD_MS);
    await (one.fault === 'kill A' ? crash(real, one) : rollOut(real, one));
    await sleep(one.timeoutMs + AFTERMATH_MS);
    const masters = await real.converge();
    await stopWriters();
    return { roles: (await real.roles()).join(' '), ...(await inspect(masters, writers)) };
  } finally {
    await stopWriters();
    await real.stop();
  }
}

async function inspect(
  masters: readonly RealNode[],
  writers: readonly Writer[],
): Promise<Omit<RestartResult, 'roles'>> {
  const keys: number[] = [];
  let losesWrites = false;
  for (const [shard, { client }] of masters.entries()) {
    keys.push(Number(await order(client, 'EXISTS', ...earlyKeys(shard))));
    const written = [...earlyKeys(shard), ...(writers[shard]?.acknowledged ?? [])];
    losesWrites ||= (await order(client, 'EXISTS', ...written)) !== written.length;
  }
  const gapMs = Math.max(...writers.map(({ longestGapMs }) => longestGapMs));
  return { keys, losesWrites, outageS: Math.round(gapMs / 10) / 100 };
}

function crash({ nodes }: RealDeployment, { downMs }: RestartCase): Promise<void> {
  return restart(nodes[0] as RealNode, 'SIGKILL', downMs);
}

async function restart(node: RealNode, signal: NodeJS.Signals, downMs: number): Promise<void> {
  await node.process.kill(signal);
  await sleep(downMs);
  await node.process.start();
}

async function rollOut(real: RealDeployment, { fault, downMs }: RestartCase): Promise<void> {
  for (const node of real.nodes.toReversed()) {
    if (fault === 'rolling restart with failover') await preStop(real, node);
    await restart(node, 'SIGTERM', downMs);
    await sleep(READINESS.initialDelayMs);
    await until(`${node.name} was not ready`, READINESS.periodMs, () => isReady(real, node));
  }
}

async function isReady(real: RealDeployment, { client, isSentinel }: RealNode): Promise<boolean> {
  if (isSentinel) return (await client.ask('PING')) === 'PONG';
  const info = await client.fields('INFO', 'persistence', 'replication');
  if (info['loading'] !== '0') return false;
  if (info['role'] !== 'master' && info['master_link_status'] !== 'up') return false;
  return !real.isCluster || (await client.fields('CLUSTER', 'INFO'))['cluster_state'] === 'ok';
}

/** Hands a master's role to a replica, and waits until that is done. */
async function preStop(real: RealDeployment, node: RealNode): Promise<void> {
  const { client, name } = node;
  const isMaster = async (): Promise<boolean> =>
    (await client.fields('INFO', 'replication'))['role'] === 'master';
  if (node.isSentinel || !(await isMaster())) return;
  const sentinel = real.sentinels[0]?.client;
  if (sentinel === undefined) {
    const shard = real.shards.find((members) => members.includes(node));
    const replica = shard?.find((member) => member !== node) as RealNode;
    await order(replica.client, 'CLUSTER', 'FAILOVER');
  } else {
    await order(client, 'CLIENT', 'PAUSE', PAUSE_MS, 'WRITE');
    await order(sentinel, 'SENTINEL', 'FAILOVER', 'mymaster');
  }
  await sleep(HOOK_POLL_MS);
  await until(`${name} did not hand over its role`, HOOK_POLL_MS, async () =>
    sentinel === undefined
      ? !(await isMaster())
      : ((await announcedPort(sentinel)) ?? client.port) !== client.port,
  );
}
