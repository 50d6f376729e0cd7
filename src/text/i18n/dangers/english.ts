/**
 * The one text of each step that changes a running deployment: its risk, the condition for taking
 * it, the commands of a procedure, and a read-only check.
 *
 * Source: redis, cluster_legacy.c, clusterReset and CLUSTER FAILOVER; redis-cli.c,
 * clusterManagerFixOpenSlot; sentinel.c, sentinelResetMaster; server.c, loadDataFromDisk.
 */
import { STEP_COMMANDS } from '../../../model/protocol/DangerousStep.ts';
import type { RemovedSafeguard } from '../../../model/protocol/Diagnosis.ts';
import { definitionsOf } from './definitionsOf.ts';

const {
  closeSlot,
  clusterMeet,
  dropOldKeys: drop,
  enableAof,
  finishMigration: finish,
  monitorAgain,
} = STEP_COMMANDS;

/** This part of a reset's condition also holds when all Sentinels must be reset at once. */
export const RETURNING_SERVERS =
  'Every server that may return must be a connected replica, or have this master as replicaof in its configuration, because a forgotten old master returns as a second master.';

const FIT_REPLICA =
  'That replica must have the data and reach every running node, and no other replica may have replaced the master.';
const SENTINELS_AGREE =
  'If Sentinels monitor the servers, continue only if every Sentinel names that server as the master.';
const FOLLOW_MASTER =
  'Send REPLICAOF with its address and CONFIG REWRITE to each other running server, and keep each stopped server down until its configuration file has that replicaof line.';
const RETURN_AS_REPLICA =
  'Start a node beside another master only when all running nodes reach each other, and no replica or Sentinel still names this node as its master. Outside a cluster, first give its configuration file a replicaof line for that master.';
const HEALTHY_CLUSTER = 'every node is running and none flags another as failing';

export const english = {
  takeoverRisk:
    'A takeover needs no votes, and loses every write that the replica has not received, including those that an unreachable master still accepts.',
  takeoverCondition: `Take over only if the master is stopped and stays stopped, and only on its most up-to-date replica. ${FIT_REPLICA}`,
  takeoverCheck:
    'On the master’s own machine, check that its process or container has ended, and that no supervisor will restart it. PING must be refused at the address and port that CLUSTER NODES shows for it, and INFO replication shows each replica’s offset.',

  forcedFailoverRisk:
    'FORCE does not wait for the master, so the writes that the replica has not received are lost.',
  forcedFailoverCondition: `Force a failover only if the master is down, and only on its most up-to-date replica. ${FIT_REPLICA}`,

  clusterFailoverRisk:
    'A manual failover pauses the master’s writes until the replica has caught up.',
  clusterFailoverCondition: 'Start it only on a replica that is in sync.',

  sentinelFailoverRisk:
    'SENTINEL FAILOVER needs no vote, and lets the Sentinel choose the replica, even an empty one. It loses the writes that this replica has not received, and those that the old master accepts until it is demoted.',
  sentinelFailoverCondition:
    'Run it only if the master is down or gets no writes, the Sentinels reach every running server, and every running replica has the data or has replica-priority 0.',
  sentinelFailoverSteps:
    'The failover can still be aborted after the reply OK, so keep a stopped master down until INFO on a replica shows role:master.',
  sentinelFailoverCheck:
    'SENTINEL REPLICAS lists the replicas with their priorities, and INFO keyspace on each replica counts its keys.',

  promoteReplicaRisk:
    'A promotion by hand loses the writes that the replica has not received, and does not stop the old master.',
  promoteReplicaCondition: `Promote only the most up-to-date replica, and only if it has the data, every other server is stopped or reachable, and no other master is running. ${SENTINELS_AGREE}`,
  promoteReplicaSteps: `Run CONFIG REWRITE after the promotion. ${FOLLOW_MASTER}`,

  replicateRisk: 'A server that gets a new master replaces its keys with those of that master.',
  replicateCondition: `First check that the master has the data and that all running nodes reach it, and back up any keys that it lacks. ${SENTINELS_AGREE}`,
  replicateSteps:
    'Outside a cluster, run CONFIG REWRITE afterwards, or the server returns to its old role when it restarts.',

  monitorAgainRisk:
    'SENTINEL REMOVE discards the master’s settings and its configuration epoch, so a Sentinel that still has the old entry can restore it and erase the chosen master’s keys. The keys that only the other servers have are lost.',
  monitorAgainCondition:
    'Begin only if the chosen master has the data, and every Sentinel is running and reaches every running server. Note the settings first, such as auth-pass and the timeouts.',
  monitorAgainSteps: `Run ${monitorAgain.remove} on every Sentinel before any other step. If a Sentinel has demoted the chosen server meanwhile, choose again among the servers that have the data. Run REPLICAOF NO ONE and CONFIG REWRITE on the chosen server. ${FOLLOW_MASTER} Last, run ${monitorAgain.monitor} on each Sentinel, and restore the settings with SENTINEL SET.`,

  finishMigrationRisk:
    'Do not run redis-cli --cluster fix on an open slot, because it can delete the keys that are still on the source.',
  finishMigrationCondition: `Finish the migration by hand, if ${HEALTHY_CLUSTER}, no resharding is running, and the target has not loaded the keys from an old data file.`,
  finishMigrationSteps: `If CLUSTER NODES shows that the target owns the slot, skip to the last step. If the source has failed over, send ${finish.inform} to the target, with the new master’s ID. Send ${finish.importing} to the target, and ${finish.migrating} to the source. For each database in the source’s INFO keyspace, run ${finish.select} there, and on that connection repeat ${finish.listKeys} and ${finish.migrate} (with AUTH or AUTH2 for a password) until no key is left. Last, send ${finish.assign} to the target and then to the source.`,

  replaceKeysRisk:
    'MIGRATE with REPLACE overwrites the target’s copy of a key that both masters have.',
  replaceKeysCondition:
    'Add it only after a BUSYKEY error, and only if the source has the current value.',

  closeSlotRisk: 'STABLE leaves the keys that have already moved where no client finds them.',
  closeSlotCondition: `Use it only if ${HEALTHY_CLUSTER}, redis-cli --cluster check shows no node as migrating the slot, and ${closeSlot.count} returns 0 on the importing node for each database in its INFO keyspace, after ${closeSlot.select} on the same connection.`,

  dropOldKeysRisk:
    'Do not run redis-cli --cluster fix, which can give the old keys to the clients. If they stay, they reopen the slot at every restart of the node.',
  dropOldKeysCondition:
    'Delete them only if the slot’s owner has the current keys, and back up the data file first.',
  dropOldKeysSteps: `On the node with the old keys, run ${drop.select} for each database in INFO keyspace. On that connection, list the keys with ${drop.listKeys}, and delete each with ${drop.asking} and ${drop.remove} until none is left. After the last database, run ${drop.close} and ${drop.save} there.`,

  rebalanceRisk:
    'A rebalance blocks two masters while a large key moves, and leaves a slot open if it is interrupted.',
  rebalanceCondition: `Start it only if ${HEALTHY_CLUSTER}, and redis-cli --cluster check reports no problem.`,
  rebalanceVariants:
    'If a Valkey cluster uses databases other than 0, use valkey-cli, because Redis’s redis-cli moves only database 0 and loses the other keys.',

  clusterMeetRisk:
    'Meeting a node of another cluster merges the two, and a master that loses its slots discards its keys.',
  clusterMeetCondition: `Meet a node only if this cluster’s CLUSTER NODES lists its ${clusterMeet.identify}, or if its CLUSTER INFO shows cluster_slots_assigned:0.`,

  clusterForgetRisk: 'CLUSTER FORGET leaves the forgotten node’s slots without an owner.',
  clusterForgetCondition:
    'Forget only a node that is gone for good and owns no slots, and do so on every node within 60 s.',

  enableAofRisk:
    'A server that starts with appendonly yes and no AOF can ignore its snapshot and start empty.',
  enableAofCondition: `Change its configuration or restart it only after ${enableAof.enable} has written the first AOF on the running server.`,
  enableAofCheck: `${enableAof.check} must show aof_enabled:1, aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok.`,
  enableAofVariants: `If CONFIG is disabled, stop all writes and run ${enableAof.rewrite} instead, which leaves aof_enabled at 0. To restore a snapshot from a backup, start the server with appendonly no, and then take these steps.`,

  repairAofRisk:
    'The command redis-check-aof --fix discards every write after the damage, and a master then overwrites its replicas.',
  repairAofCondition: `Back up the file first. Repair it only if no other server has the data, or if another node is the master and has the data. ${RETURN_AS_REPLICA}`,
  repairAofSteps:
    'Give the command the manifest, or on Valkey 9.1, where that fails, the last incr.aof file.',

  shutdownNoSaveRisk:
    'SHUTDOWN NOSAVE loses every write that no replica has, or without a replica, every write that is not on disk.',
  shutdownNoSaveCondition: `Use it only if every running replica is in sync, and let a replica replace the node before it restarts. ${RETURN_AS_REPLICA}`,

  clusterFixRisk:
    'The command redis-cli --cluster fix can delete the keys of an open slot, bring back old values and deleted keys, and assign a missing master’s slots without their keys.',
  clusterFixCondition:
    'Use it only to assign slots that have no owner, and only if every node that may return is running and reachable, so that no master returns with their keys.',
  clusterFixCheck:
    'The output of redis-cli --cluster check must show no open slot that has an owner.',

  clusterResetRisk:
    'CLUSTER RESET makes a node forget its slots and all other nodes, and erases the data of a replica.',
  clusterResetCondition:
    'Reset a node only if no cluster that is in use needs its slots or its data.',
  clusterResetSteps:
    'Afterwards, run SAVE on the node, and BGREWRITEAOF if it has an AOF. Otherwise it loads its old keys at the next restart, and claims their slots.',
  clusterResetCheck: 'CLUSTER NODES shows its role and its slots, and DBSIZE counts its keys.',

  sentinelResetRisk:
    'SENTINEL RESET makes a Sentinel forget the replicas and the other Sentinels, so it cannot fail over until it has found them again through the master.',
  sentinelResetCondition: `Reset only while the master is up, and wait at least 30 s between Sentinels. ${RETURNING_SERVERS}`,
  sentinelResetCheck:
    'Before each reset, SENTINEL MASTER must show no flag other than master, and INFO replication on the master lists the connected replicas.',

  flushRisk: 'FLUSHALL and FLUSHDB delete the keys of a master and of all its replicas.',
  flushCondition:
    'Flush only if those keys are not needed, or are backed up outside the data directory.',
  flushCheck: 'INFO keyspace counts the keys in each database.',

  restartWithoutDataRisk:
    'A master that restarts with old data or none overwrites the data of its replicas.',
  restartWithoutDataCondition: `Restart a node without a current AOF or snapshot only while another node is the master and has the data. ${RETURN_AS_REPLICA}`,
  restartWithoutDataCheck: 'On that other node, INFO must show role:master and the expected keys.',

  safeguardOffRisk:
    'Turning off a safeguard removes the error but not its cause, and allows the harm that the safeguard prevented.',
  safeguardOffCondition:
    'Turn a safeguard off only if you know why it acted and accept that risk until the cause is repaired.',
  safeguardOffCheck:
    'INFO shows the server’s state, and CONFIG GET shows the value to restore afterwards.',
  unguarded_memory:
    'Without {{name}}, memory use can grow until the operating system kills the process.',
  unguarded_replication:
    'Without {{name}}, a master accepts writes that no replica has, and a failover loses them.',
  unguarded_election: 'Without {{name}}, a replica with outdated data can be elected.',
  unguarded_persistence: 'Without {{name}}, a crash loses the writes that could not be saved.',
  unguarded_access: 'This removes an access restriction ({{name}}).',
  protectedModeOff:
    'Use protected-mode no only on a trusted network, because every client that reaches the port then has full access.',
} as const;

export const definitions = definitionsOf(english, ' ');

/** The definition of `safeguardOff`, with the risk of one safeguard. */
export function withoutSafeguard(name: string, protects: RemovedSafeguard['protects']): string {
  const risk = english[`unguarded_${protects}`].replace('{{name}}', name);
  return definitions.safeguardOff.replace(english.safeguardOffRisk, risk);
}

declare module '../translate.ts' {
  interface PageWords {
    readonly dangers: typeof english;
  }
}
