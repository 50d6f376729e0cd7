/** The trials of the steps that change the roles and members of a cluster. */
import assert from 'node:assert/strict';
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import { keepsKeys, type Trial } from './Trial.ts';
import type { TrialDeployment } from './TrialDeployment.ts';

/** Promotes the replica of a cluster with three masters, and waits until the other masters know it. */
export async function promoteInCluster(real: TrialDeployment, command: string): Promise<void> {
  await real.perform(3, command);
  for (const node of [1, 2]) await real.until(node, 'CLUSTER NODES', `${real.idOf(3)} \\S+ master`);
}

function replacesDeadMaster(command: string): Trial {
  return keepsKeys(3, async (real) => {
    await real.startCluster(3, 1);
    await real.kill(0);
    await promoteInCluster(real, command);
    await real.start(0);
    await real.until(0, 'ROLE', /^slave/);
  });
}

/** Resets a replica, sends the commands, and returns the number of slots that it has after a restart. */
export async function resetReplicaWithAof(
  real: TrialDeployment,
  commands: readonly string[],
): Promise<string | undefined> {
  const isRewritten = 'aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0';
  await real.startCluster(1, 1, undefined, 'appendonly yes');
  await real.until(1, 'INFO persistence', isRewritten);
  await real.perform(1, COMMANDS.clusterReset.reset);
  for (const command of commands) await real.ask(1, command);
  await real.until(1, 'INFO persistence', isRewritten);
  await assert.rejects(real.ask(1, 'SHUTDOWN'), /closed/);
  await real.kill(1);
  await real.start(1);
  await real.until(1, 'INFO persistence', 'loading:0\r\nasync');
  return /slots_assigned:(\d+)/.exec(await real.ask(1, 'CLUSTER INFO'))?.[1];
}

export const MEMBER_TRIALS = {
  takeover: [replacesDeadMaster(COMMANDS.takeover.takeOver)],
  forcedFailover: [replacesDeadMaster(COMMANDS.forcedFailover.force)],
  clusterFailover: [
    keepsKeys(3, async (real) => {
      await real.startCluster(3, 1);
      await promoteInCluster(real, COMMANDS.clusterFailover.failOver);
      await real.until(0, 'ROLE', /^slave/);
    }),
  ],
  replicate: [
    keepsKeys(1, async (real) => {
      await real.startServers(0);
      await real.perform(await real.addServer(), COMMANDS.replicate.plain, {
        port: real.portOf(0),
      });
      await real.until(1, 'DBSIZE', /^100$/);
    }),
    keepsKeys(2, async (real) => {
      await real.startCluster(2, 2);
      await real.perform(3, COMMANDS.replicate.inCluster, { id: real.idOf(0) });
      await real.until(3, 'DBSIZE', /^100$/);
    }),
  ],
  clusterMeet: [
    keepsKeys(2, async (real) => {
      await real.startCluster(1);
      const added = await real.addServer('cluster-enabled yes');
      const id = await real.perform(added, COMMANDS.clusterMeet.identify);
      await real.perform(0, COMMANDS.clusterMeet.meet, { port: real.portOf(added) });
      await real.until(0, 'CLUSTER NODES', id);
    }),
  ],
  clusterForget: [
    keepsKeys(2, async (real) => {
      const id = real.idOf(2);
      await real.startCluster(2, 1);
      await real.kill(2);
      // A newer server also spreads the command by gossip, and then accepts it again.
      for (const node of [0, 1]) await real.perform(node, COMMANDS.clusterForget.forget, { id });
      for (const node of [0, 1])
        assert.doesNotMatch(await real.ask(node, 'CLUSTER NODES'), new RegExp(id));
    }),
  ],
  clusterReset: [
    keepsKeys(2, async (real) => {
      assert.equal(await resetReplicaWithAof(real, ['SAVE', 'BGREWRITEAOF']), '0');
    }),
    // The reset replica becomes an empty master outside the cluster.
    keepsKeys(2, async (real) => {
      await real.startCluster(1, 1);
      await real.perform(1, COMMANDS.clusterReset.reset);
      assert.equal(await real.ask(1, 'DBSIZE'), '0');
    }),
  ],
} satisfies Record<string, readonly Trial[]>;
