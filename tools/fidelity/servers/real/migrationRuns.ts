/** The slot migration experiments on real servers. Each takes the same steps as its simulated trial. */
import { execFile } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { keyOfSlot } from '../../../clients/MixedClients.ts';
import { serverProgram } from '../../../realServers/serverPrograms.ts';
import type { Phases } from '../../Recorded.ts';
import { until } from '../../restarts/RealDeployment.ts';
import {
  atomicCommand,
  halfMoveCommands,
  KEYS,
  KEYS_PER_SLOT,
  reshardLine,
  SLOT,
  SLOTS,
  SLOW_SNAPSHOT,
  SOURCE,
  TARGET,
  WITNESS,
  type MigrationKind,
} from '../migrationTrials.ts';
import { errorCode, repeat, Router } from './clients.ts';
import { WON } from './clusterRuns.ts';
import type { Testbed } from './Testbed.ts';

const VALUE = 'x'.repeat(100);
const THINK_MS = 3;

async function fill(bed: Testbed, slot: number, count: number): Promise<string[]> {
  const keys = Array.from({ length: count }, (_, number) => keyOfSlot(slot, number));
  await bed.order(SOURCE, `MSET ${keys.map((key) => `${key} ${VALUE}`).join(' ')}`);
  return keys;
}

/** Draws 50 % GET, 30 % SET, and 10 % each MGET and MSET of two keys, as the engine's clients do. */
function drawCommand(slot: number): [string, ...string[]] {
  const draw = randomInt(10);
  const first = randomInt(KEYS_PER_SLOT);
  const key = keyOfSlot(slot, first);
  const other = keyOfSlot(slot, (first + randomInt(1, KEYS_PER_SLOT)) % KEYS_PER_SLOT);
  if (draw < 8) return draw < 5 ? ['GET', key] : ['SET', key, VALUE];
  return draw === 8 ? ['MGET', key, other] : ['MSET', key, VALUE, other, VALUE];
}

export async function recordLoadedReshard(bed: Testbed, kind: MigrationKind): Promise<Phases> {
  await bed.warmCluster();
  const source = bed.node(SOURCE);
  const target = bed.node(TARGET);
  for (let slot = 0; slot < SLOTS; slot++) await fill(bed, slot, KEYS_PER_SLOT);
  const routers = Array.from({ length: 4 }, () => new Router(bed));
  let slowestMs = 0;
  for (const router of routers) {
    const owners = new Map<number, number>();
    repeat(bed, async () => {
      const slot = randomInt(SLOTS);
      const fromMs = performance.now();
      const command = drawCommand(slot);
      const owner = owners.get(slot) ?? source.port;
      while (errorCode(await router.send(owner, ...command)) === 'TRYAGAIN') await sleep(1);
      owners.set(slot, router.port);
      slowestMs = Math.max(slowestMs, performance.now() - fromMs);
      await sleep(THINK_MS);
    });
  }
  const fromMs = Date.now();
  if (kind === 'atomic') await bed.order(...atomicCommand(bed.server, target.id, 0, SLOTS - 1));
  else {
    const line = reshardLine(`${source.ip}:${source.port}`, source.id, target.id);
    await promisify(execFile)(serverProgram(bed.server, 'cli'), ['--cluster', ...line.split(' ')]);
  }
  const isMoved = async (): Promise<boolean> =>
    errorCode(await source.client.ask('GET', keyOfSlot(SLOTS - 1, 0))) === 'MOVED';
  await until('the slots did not move', 20, isMoved);
  const duration = Date.now() - fromMs;
  await sleep(500);
  const count = (code: string): number =>
    routers.reduce((sum, { errors }) => sum + (errors[code] ?? 0), 0);
  const ASK = count('ASK');
  const TRYAGAIN = count('TRYAGAIN');
  const isWithoutAsk = Number(ASK + TRYAGAIN === 0);
  return { duration, ASK, TRYAGAIN, lat_max: Math.ceil(slowestMs), is_without_ask: isWithoutAsk };
}

export async function recordMigrationCrash(
  bed: Testbed,
  kind: MigrationKind,
  victim: 'source' | 'target',
): Promise<Phases> {
  await bed.warmCluster({ nodeTimeoutMs: 1_000, config: kind === 'atomic' ? SLOW_SNAPSHOT : {} });
  const source = bed.node(SOURCE);
  const target = bed.node(TARGET);
  const keys = await fill(bed, SLOT, KEYS);
  await sleep(500);
  const commands =
    kind === 'atomic'
      ? [atomicCommand(bed.server, target.id, SLOT, SLOT)]
      : halfMoveCommands(source.id, target.id, `${target.ip}:${target.port}`, keys);
  for (const command of commands) await bed.order(...command);
  await sleep(300);
  await bed.awaitLogged(WON, bed.signal(victim === 'source' ? SOURCE : TARGET, 'SIGKILL'));
  await sleep(3_000);
  const infos = await Promise.all(bed.nodes.map(({ client }) => client.fields('CLUSTER', 'INFO')));
  const router = new Router(bed);
  const replies = await Array.fromAsync(keys, (key) =>
    router.send(bed.node(WITNESS).port, 'GET', key),
  );
  return {
    keys_read: replies.filter((reply) => reply === VALUE).length,
    keys_nil: replies.filter((reply) => reply === null).length,
    nodes_down: infos.filter((info) => info['cluster_state'] === 'fail').length,
  };
}
