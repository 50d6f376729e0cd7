/** The cluster experiments on real servers. Each takes the same steps as its simulated trial. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Phases } from '../../Recorded.ts';
import { HASH_TAGS } from '../../restarts/cases.ts';
import { PacedWriter } from './clients.ts';
import type { Config, Testbed } from './Testbed.ts';

/** The first master and its replica in a cluster of three masters. */
const MASTER = 0;
const REPLICA = 3;
export const OWN_SLOTS = [[MASTER, HASH_TAGS[0]]] as const;
export const OTHER_SLOTS = [
  [1, HASH_TAGS[1]],
  [2, HASH_TAGS[2]],
] as const;

export const WON = /Failover election won/;
export const STARTED = /Starting a failover election/;
export const FAILED = /as failing \(quorum reached\)/;
/** The time for which a client writes before the fault, and after the promotion. */
const LEAD_MS = 1_000;
const AFTERWARDS_MS = 500;

export async function recordFailover(
  bed: Testbed,
  fault: 'kill' | 'drop',
  replicas: number,
  nodeTimeoutMs: number,
): Promise<Phases> {
  await bed.warmCluster({ replicas, nodeTimeoutMs });
  const affected = new PacedWriter(bed, { targets: OWN_SLOTS });
  await sleep(LEAD_MS);
  const faultMs = fault === 'kill' ? bed.signal(MASTER, 'SIGKILL') : await bed.partition(MASTER);
  await affected.stop();
  // The other slots cannot fail before the node timeout, so their writer starts late to save CPU.
  await sleep(nodeTimeoutMs - AFTERWARDS_MS);
  const hasGap = fault === 'kill' && replicas === 1;
  const other = hasGap ? new PacedWriter(bed, { targets: OTHER_SLOTS }) : null;
  const promoted = await bed.awaitLogged(WON, faultMs, { limitMs: nodeTimeoutMs * 3 + 15_000 });
  await sleep(AFTERWARDS_MS);
  const [failed = null] = bed.logged(FAILED, faultMs);
  return {
    fail_first: failed,
    promoted,
    d_fail_to_promoted: promoted === null || failed === null ? null : promoted - failed,
    ...(other && { other_slots_gap: other.greatestGapMs(faultMs) }),
    elections: bed.logged(STARTED, faultMs).length,
  };
}

export async function recordShutdown(bed: Testbed, config: Config): Promise<Phases> {
  await bed.warmCluster({ config });
  const writer = new PacedWriter(bed, { targets: OWN_SLOTS, isBound: true });
  await sleep(LEAD_MS);
  const faultMs = bed.signal(MASTER, 'SIGTERM');
  await bed.awaitLogged(/ready to exit/, faultMs, { limitMs: 20_000 });
  await writer.stop();
  const promoted = await bed.awaitLogged(WON, faultMs, { limitMs: 20_000 });
  await sleep(AFTERWARDS_MS);
  return { promoted, is_lossless: Number((await writer.lostAt(bed.node(REPLICA))) === 0) };
}

export async function recordMinority(bed: Testbed): Promise<Phases> {
  await bed.warmCluster();
  const writer = new PacedWriter(bed, { targets: OWN_SLOTS, isBound: true });
  await sleep(LEAD_MS);
  const cutMs = await bed.partition(MASTER);
  const promoted = await bed.awaitLogged(WON, cutMs, { limitMs: 6_000 });
  while (writer.firstRefusalMs === null && Date.now() < cutMs + 6_000) await sleep(100);
  const refusedMs = writer.firstRefusalMs;
  return { promoted, first_refusal: refusedMs === null ? null : refusedMs - cutMs };
}

export async function recordManual(bed: Testbed, mode: 'plain' | 'FORCE'): Promise<Phases> {
  await bed.warmCluster();
  const writer = new PacedWriter(bed, { targets: OWN_SLOTS, periodMs: 0.6 });
  await sleep(LEAD_MS / 2);
  const fromMs = Date.now();
  await bed.order(REPLICA, mode === 'plain' ? 'CLUSTER FAILOVER' : 'CLUSTER FAILOVER FORCE');
  const promoted = await bed.awaitLogged(WON, fromMs, { limitMs: 10_000 });
  await sleep(AFTERWARDS_MS / 2);
  const lost = await writer.lostAt(bed.node(REPLICA));
  const gap = writer.greatestGapMs(fromMs);
  return { promoted, client_gap: gap, lost_acked: lost, is_lossless: Number(lost === 0) };
}

export async function recordBackAndForth(bed: Testbed): Promise<Phases> {
  await bed.warmCluster({ nodeTimeoutMs: 5_000 });
  let done = 0;
  for (const node of [REPLICA, MASTER, REPLICA]) {
    await bed.node(node).client.ask('CLUSTER', 'FAILOVER');
    await sleep(800);
    if ((await bed.replication(node))['role'] === 'master') done++;
  }
  return { is_done_thrice: Number(done === 3) };
}

export async function recordNewId(bed: Testbed): Promise<Phases> {
  await bed.warmCluster({ nodeTimeoutMs: 3_000, config: { 'repl-diskless-sync-delay': '5' } });
  await bed.order(MASTER, 'SET {b} kept');
  await sleep(500);
  const faultMs = bed.signal(MASTER, 'SIGKILL');
  await sleep(300);
  rmSync(join(bed.node(MASTER).folder, 'nodes.conf'));
  await bed.node(MASTER).process.start();
  await sleep(12_000);
  const [promoted = null] = bed.logged(WON, faultMs);
  const keys = await bed.order(REPLICA, 'DBSIZE');
  return { promoted, is_promoted: Number(promoted !== null), is_lossless: Number(keys === 1) };
}

export async function recordManyKilled(bed: Testbed): Promise<Phases> {
  await bed.warmCluster({ masters: 9 });
  const victims = [0, 1, 2, 3];
  const faultMs = Math.min(...victims.map((node) => bed.signal(node, 'SIGKILL')));
  const last = await bed.awaitLogged(WON, faultMs, { limitMs: 30_000, count: victims.length });
  return { promoted_last: last, elections: bed.logged(STARTED, faultMs).length };
}
