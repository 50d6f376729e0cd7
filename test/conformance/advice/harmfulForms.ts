/** The obvious forms of steps, which lose keys or leave two masters. No text may advise them. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import { resetReplicaWithAof } from './memberTrials.ts';
import {
  addRivalMaster,
  ASK_MASTER,
  failOver,
  failOverBesideEmptyReplica,
  monitor,
  replicaOf,
  SENTINEL,
} from './serverTrials.ts';
import { interruptMigration, MOVED_KEYS, TARGET } from './slotTrials.ts';
import { keepsKeys, type Trial } from './Trial.ts';
import { HOST, SLOT, type TrialDeployment } from './TrialDeployment.ts';

/**
 * redis-cli gives the slot to the master with more keys, and then sends DELSLOTS to the source. If the
 * source hears of the new owner first, it deletes its keys. A proxy delays that command until it has.
 */
async function fixWithDelay(real: TrialDeployment): Promise<void> {
  const newOwner = `${real.idOf(TARGET)} .* connected ${SLOT} `;
  const forward = async (client: Socket): Promise<void> => {
    const source = connect(real.portOf(0), HOST).on('error', () => {});
    source.pipe(client);
    try {
      for await (const bytes of client) {
        if (String(bytes).includes('DELSLOTS')) await real.until(0, 'CLUSTER NODES', newOwner);
        source.write(bytes);
      }
    } finally {
      source.destroy();
    }
  };
  const proxy = createServer((client) => void forward(client).catch(() => {})).listen(0, HOST);
  await once(proxy, 'listening');
  const address = `${HOST}:${(proxy.address() as AddressInfo).port}`;
  const status = await real.runProgram(COMMANDS.clusterFix.fix, { address });
  proxy.close();
  assert.equal(status, 0);
}

export const HARMFUL_FORMS: Readonly<Record<string, Trial>> = {
  '--cluster fix on an interrupted migration loses the keys of the source': {
    expected: { keys: MOVED_KEYS, masters: 3 },
    async run(real) {
      await real.startCluster(3);
      await interruptMigration(real, MOVED_KEYS);
      await fixWithDelay(real);
    },
  },
  'SENTINEL FAILOVER promotes an empty replica with a better priority': {
    expected: { keys: 0, masters: 1 },
    async run(real) {
      await failOverBesideEmptyReplica(real, 10);
      await real.until(1, 'DBSIZE', /^0$/);
    },
  },
  'SENTINEL REMOVE and MONITOR on one Sentinel at a time erase the chosen master': {
    expected: { keys: 0, masters: 1 },
    async run(real) {
      const { chosen } = await addRivalMaster(real);
      await real.perform(SENTINEL, COMMANDS.monitorAgain.remove);
      await monitor(real, SENTINEL, chosen);
      // A replica of the chosen master lets the Sentinel hear its peer, which restores the old address.
      await real.ask(0, replicaOf(real, chosen));
      await real.until(chosen, 'DBSIZE', /^0$/);
      await real.until(0, 'DBSIZE', /^0$/);
    },
  },
  'REPLICAOF NO ONE without CONFIG REWRITE is undone by a restart': {
    expected: { keys: 0, masters: 1 },
    async run(real) {
      await real.startServers(1);
      await real.kill(0);
      await real.perform(1, COMMANDS.promoteReplica.promote);
      await real.start(0);
      await real.until(1, 'SAVE', 'OK');
      await real.kill(1);
      await real.start(1);
    },
  },
  'a replica that restarts with its old AOF after CLUSTER RESET claims a slot': keepsKeys(
    2,
    async (real) => {
      assert.equal(await resetReplicaWithAof(real, []), '1');
      await real.ask(1, 'FLUSHALL');
      await real.ask(1, 'CLUSTER RESET');
    },
  ),
  'a restart that turns appendonly on empties the master and its replica': {
    expected: { keys: 0, masters: 1 },
    async run(real) {
      await real.startServers(1);
      // The child process of the replica's full sync may still be running.
      await real.until(0, 'SAVE', 'OK');
      await real.kill(0);
      await real.start(0, 'appendonly yes');
      await real.until(1, 'DBSIZE', /^0$/);
    },
  },
  'SENTINEL RESET while the old master is down leaves two masters': keepsKeys(2, async (real) => {
    await failOver(real);
    await real.perform(SENTINEL, COMMANDS.sentinelReset.reset);
    await real.start(0);
    // The Sentinel has read the master's INFO again, which is its only source of replicas.
    await real.until(SENTINEL, ASK_MASTER, 'runid\n\\w{40}\n[^]*num-slaves\n0');
  }),
};
