/** The trials of the steps for plain replication, Sentinel and data files. */
import assert from 'node:assert/strict';
import { appendFileSync, rmSync } from 'node:fs';
import { vi } from 'vitest';
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import { english } from '../../../src/text/i18n/dangers/english.ts';
import { keepsKeys, type Trial } from './Trial.ts';
import { HOST, KEYS, MASTER_NAME, POLL, type TrialDeployment } from './TrialDeployment.ts';

export const SENTINEL = 2;
export const ASK_MASTER = `SENTINEL MASTER ${MASTER_NAME}`;

export function replicaOf(real: TrialDeployment, master: number): string {
  return `replicaof ${HOST} ${real.portOf(master)}`;
}

const AOF_FIELDS = english.enableAofCheck.match(/\w+:\w+/g)!;

async function checkAof(real: TrialDeployment, fields: readonly string[]): Promise<void> {
  const lines = (await real.perform(0, COMMANDS.enableAof.check)).split('\r\n');
  for (const wanted of fields) assert.ok(lines.includes(wanted), wanted);
}

async function restartWithAof(real: TrialDeployment, command: string, fields: readonly string[]) {
  await real.perform(0, command);
  await vi.waitFor(() => checkAof(real, fields), POLL);
  await real.kill(0);
  await real.start(0, 'appendonly yes');
}

/** Leaves node 0 down, after its Sentinel has promoted node 1. */
export async function failOver(real: TrialDeployment): Promise<void> {
  await real.startServers(1);
  await real.addSentinel(0);
  await real.until(SENTINEL, `SENTINEL REPLICAS ${MASTER_NAME}`, 'master-link-status\nok');
  await real.kill(0);
  // A Sentinel refuses while the replica's last INFO is too old.
  await vi.waitFor(() => real.perform(SENTINEL, COMMANDS.sentinelFailover.failOver), POLL);
  await real.until(SENTINEL, ASK_MASTER, `port\n${real.portOf(1)}\n[^]*flags\nmaster\n`);
}

async function bringOldMasterBack(real: TrialDeployment): Promise<void> {
  await real.start(0);
  await real.until(1, 'INFO replication', 'state=online');
}

/** Fails over a dead master whose node 1 has the keys, and whose node 2 has restarted empty. */
export async function failOverBesideEmptyReplica(
  real: TrialDeployment,
  priority: number,
): Promise<void> {
  await real.startServers(2);
  const sentinel = await real.addSentinel(0);
  const askReplicas = `SENTINEL REPLICAS ${MASTER_NAME}`;
  await real.until(sentinel, askReplicas, '(master-link-status\nok[^]*){2}');
  for (const node of [0, 2]) await real.kill(node);
  rmSync(real.pathOf(2, 'dump.rdb'), { force: true });
  await real.start(2, `replica-priority ${priority}`);
  const isSeen = `flags\nslave\n(?:(?!flags)[^])*slave-priority\n${priority}\n`;
  await real.until(sentinel, askReplicas, isSeen);
  await vi.waitFor(() => real.perform(sentinel, COMMANDS.sentinelFailover.failOver), POLL);
}

/** After a failover to node 1, the keys are only on a further master, which no Sentinel knows. */
export async function addRivalMaster(real: TrialDeployment) {
  await failOver(real);
  await bringOldMasterBack(real);
  const sentinels = [SENTINEL, await real.addSentinel(1)];
  for (const node of sentinels) await real.until(node, ASK_MASTER, 'config-epoch\n1');
  await real.ask(1, 'FLUSHALL');
  const chosen = await real.addServer();
  await real.ask(chosen, `MSET ${KEYS.map((key) => `${key} ${key}`).join(' ')}`);
  return { chosen, sentinels };
}

export function monitor(real: TrialDeployment, sentinel: number, master: number): Promise<string> {
  const values = { port: real.portOf(master), quorum: 1 };
  return real.perform(sentinel, COMMANDS.monitorAgain.monitor, values);
}

export const SERVER_TRIALS = {
  sentinelFailover: [
    keepsKeys(1, async (real) => {
      await failOverBesideEmptyReplica(real, 0);
      await real.until(2, 'DBSIZE', /^100$/);
    }),
    keepsKeys(1, async (real) => {
      await failOver(real);
      await bringOldMasterBack(real);
    }),
  ],
  sentinelReset: [
    keepsKeys(1, async (real) => {
      await failOver(real);
      await bringOldMasterBack(real);
      await real.perform(SENTINEL, COMMANDS.sentinelReset.reset);
      await real.until(SENTINEL, ASK_MASTER, 'num-slaves\n1');
    }),
    keepsKeys(1, async (real) => {
      await failOver(real);
      await real.perform(SENTINEL, COMMANDS.sentinelReset.reset);
      await real.start(0, replicaOf(real, 1));
      await real.until(SENTINEL, ASK_MASTER, 'num-slaves\n1');
    }),
  ],
  monitorAgain: [
    keepsKeys(1, async (real) => {
      const { chosen, sentinels } = await addRivalMaster(real);
      for (const node of sentinels) await real.perform(node, COMMANDS.monitorAgain.remove);
      for (const node of [0, 1]) await real.ask(node, replicaOf(real, chosen));
      for (const node of sentinels) await monitor(real, node, chosen);
      for (const node of sentinels)
        await real.until(node, ASK_MASTER, `port\n${real.portOf(chosen)}\n[^]*other-sentinels\n1`);
    }),
    keepsKeys(1, async (real) => {
      await real.startServers(0);
      await real.addSentinel(await real.addServer());
      await real.perform(SENTINEL, COMMANDS.monitorAgain.remove);
      await real.ask(1, replicaOf(real, 0));
      await real.perform(SENTINEL, COMMANDS.monitorAgain.monitor, {
        port: real.portOf(0),
        quorum: 1,
      });
      await real.until(SENTINEL, ASK_MASTER, 'num-slaves\n1');
    }),
  ],
  promoteReplica: [
    keepsKeys(1, async (real) => {
      await real.startServers(1);
      await real.kill(0);
      await real.perform(1, COMMANDS.promoteReplica.promote);
      await real.ask(1, 'CONFIG REWRITE');
      await real.start(0, replicaOf(real, 1));
      await real.until(1, 'SAVE', 'OK');
      await real.kill(1);
      await real.start(1);
    }),
  ],
  enableAof: [
    keepsKeys(1, async (real) => {
      await real.startServers(1);
      await restartWithAof(real, COMMANDS.enableAof.enable, AOF_FIELDS);
      await real.until(0, 'INFO replication', 'state=online');
    }),
    // The server starts from a snapshot with appendonly no, as after a restore.
    keepsKeys(1, async (real) => {
      await real.startServers(0);
      await real.ask(0, 'SAVE');
      await real.kill(0);
      await real.start(0, 'appendonly no');
      await assert.rejects(checkAof(real, AOF_FIELDS));
      await restartWithAof(real, COMMANDS.enableAof.enable, AOF_FIELDS);
    }),
    keepsKeys(1, async (real) => {
      await real.startServers(0, 'rename-command CONFIG ""');
      const fields = AOF_FIELDS.map((field) => field.replace('enabled:1', 'enabled:0'));
      await restartWithAof(real, COMMANDS.enableAof.rewrite, fields);
    }),
  ],
  repairAof: [
    keepsKeys(1, async (real) => {
      await real.startServers(0, 'appendonly yes', 'appendfsync always');
      await real.kill(0);
      const prefix = real.pathOf(0, 'appendonlydir/appendonly.aof');
      appendFileSync(`${prefix}.1.incr.aof`, '*3\r\ndamaged\r\n');
      await assert.rejects(real.start(0), /Bad file format/);
      const repair = (file: string) => real.runProgram(COMMANDS.repairAof.repair, { file }, 'y\n');
      if ((await repair(`${prefix}.manifest`)) !== 0) await repair(`${prefix}.1.incr.aof`);
      await real.start(0);
    }),
  ],
  shutdownNoSave: [
    keepsKeys(1, async (real) => {
      await real.startServers(1);
      await assert.rejects(real.perform(0, COMMANDS.shutdownNoSave.shutDown), /closed/);
      await real.kill(0);
      await real.ask(1, COMMANDS.promoteReplica.promote);
      await real.start(0, replicaOf(real, 1));
    }),
  ],
  flush: [
    {
      expected: { keys: 0, masters: 1 },
      async run(real) {
        await real.startServers(1);
        await real.perform(0, COMMANDS.flush.flush);
        await real.until(1, 'DBSIZE', /^0$/);
      },
    },
  ],
  restartWithoutData: [
    keepsKeys(1, async (real) => {
      await real.startServers(1);
      await real.kill(1);
      rmSync(real.pathOf(1, 'dump.rdb'), { force: true });
      await real.start(1);
      await real.until(1, 'DBSIZE', /^100$/);
    }),
  ],
  safeguardOff: [
    keepsKeys(1, async (real) => {
      const directive = 'min-replicas-to-write';
      await real.startServers(0);
      await real.ask(0, `CONFIG SET ${directive} 1`);
      await assert.rejects(real.ask(0, 'SET other 1'), /NOREPLICAS/);
      const [, value = ''] = (
        await real.perform(0, COMMANDS.safeguardOff.read, { directive })
      ).split('\n');
      await real.perform(0, COMMANDS.safeguardOff.set, { directive, value: 0 });
      await real.ask(0, 'SET other 1');
      await real.perform(0, COMMANDS.safeguardOff.set, { directive, value });
    }),
  ],
} satisfies Record<string, readonly Trial[]>;
