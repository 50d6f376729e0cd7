/** The steps that promote a replica or give a server a new master, without the help of a Sentinel. */
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import type { Attempt, StepSearch } from '../Attempt.ts';
import { SLOT } from '../Dataset.ts';
import { killMaster } from '../drawSituation.ts';
import {
  hasRole,
  idOf,
  isConnected,
  isNamedBySentinels,
  isStopped,
  isUp,
  listOwners,
  listReplicas,
  listServers,
  listShard,
  masterOf,
  readInfo,
} from '../readState.ts';
import { HOST } from '../Testbed.ts';

function pickFreshest(attempt: Attempt, replicas: readonly number[]): number | undefined {
  const offsets = replicas.map((node) =>
    Number(readInfo(attempt.bed, node, 'INFO replication')['slave_repl_offset']),
  );
  return attempt.pick(replicas.filter((_, at) => offsets[at] === Math.max(...offsets)));
}

/** Waits for a promotion, after which the new master's keys and its next writes must survive. */
function expectPromotion(attempt: Attempt, replica: number): void {
  const { bed, data } = attempt;
  attempt.allowLossOfRecent(data.listLacking(replica));
  if (!bed.until(() => hasRole(bed, replica, 'master'), 6_000, 50)) return;
  attempt.isRepair = true;
  attempt.requireKeys([...attempt.firstKeys, ...data.write(replica, 'promoted')]);
}

function replacesClusterMaster(command: string, isGone: typeof isStopped): StepSearch {
  return {
    modes: ['cluster'],
    prepare(attempt) {
      // Otherwise the cluster has usually replaced the master before the operator can.
      if (attempt.chance(70))
        for (const node of listShard(attempt.bed))
          attempt.bed.send(node, 'CONFIG SET cluster-replica-no-failover yes');
      killMaster(attempt);
    },
    plan(attempt) {
      const { bed } = attempt;
      const master = attempt.pick(listShard(bed).filter((node) => isGone(bed, node)));
      const replica = pickFreshest(attempt, master === undefined ? [] : listReplicas(bed, master));
      if (
        replica === undefined ||
        attempt.violates('must have the data', () => attempt.hasData(replica)) ||
        attempt.violates('reach every running node', () => isConnected(bed)) ||
        attempt.violates('may have replaced the master', () => listOwners(bed, SLOT).length === 0)
      )
        return null;
      return () => {
        if (bed.send(replica, command) === 'OK') expectPromotion(attempt, replica);
      };
    },
  };
}

/** Sends REPLICAOF, and saves the new role if the text says so. */
export function setMaster(attempt: Attempt, node: number, command: string): void {
  attempt.bed.send(node, command);
  if (attempt.says('CONFIG REWRITE')) attempt.bed.send(node, 'CONFIG REWRITE');
}

/** Returns an action for each other server that makes it a replica of `master`, also if it is stopped. */
export function listDemotions(attempt: Attempt, master: number): readonly (() => unknown)[] {
  const { bed } = attempt;
  const port = bed.portOf(master);
  const others = listServers(bed).filter((node) => node !== master);
  return others.map((node) => () => {
    if (isUp(bed, node)) setMaster(attempt, node, attempt.fill(COMMANDS.replicate.plain, { port }));
    else if (attempt.says('keep each stopped server down'))
      attempt.edits.set(node, `--replicaof ${HOST} ${port}`);
  });
}

export const ROLE_SEARCHES = {
  takeover: replacesClusterMaster(COMMANDS.takeover.takeOver, isStopped),
  forcedFailover: replacesClusterMaster(COMMANDS.forcedFailover.force, isStopped),

  clusterFailover: {
    modes: ['cluster'],
    plan(attempt) {
      const { bed } = attempt;
      const replica = attempt.pickServer(
        (node) => readInfo(bed, node, 'INFO replication')['master_link_status'] === 'up',
      );
      if (replica === undefined) return null;
      return () => bed.send(replica, COMMANDS.clusterFailover.failOver);
    },
  },

  promoteReplica: {
    modes: ['standalone', 'standalone', 'sentinel'],
    prepare(attempt) {
      const { bed } = attempt;
      const [master] = listOwners(bed, SLOT);
      if (master === undefined || bed.setup.mode === 'standalone' || attempt.chance(50))
        return killMaster(attempt);
      // A master that follows itself is the usual reason for a promotion by hand under Sentinel.
      bed.send(master, attempt.fill(COMMANDS.replicate.plain, { port: bed.portOf(master) }));
    },
    plan(attempt) {
      const { bed } = attempt;
      const replicas = listServers(bed).filter((node) => hasRole(bed, node, 'replica'));
      const replica = pickFreshest(attempt, replicas);
      if (
        replica === undefined ||
        listOwners(bed, SLOT).length > 0 ||
        attempt.violates('if it has the data', () => attempt.hasData(replica)) ||
        attempt.violates('is stopped or reachable', () => isConnected(bed)) ||
        attempt.violates('every Sentinel names', () => isNamedBySentinels(bed, replica))
      )
        return null;
      return () => {
        setMaster(attempt, replica, COMMANDS.promoteReplica.promote);
        expectPromotion(attempt, replica);
        if (attempt.says('other running server'))
          attempt.inAnyOrder(listDemotions(attempt, replica));
      };
    },
  },

  replicate: {
    modes: ['standalone', 'sentinel', 'cluster'],
    prepare(attempt) {
      const { bed } = attempt;
      const replica = attempt.pickServer((node) => hasRole(bed, node, 'replica'));
      if (replica !== undefined && bed.setup.mode !== 'cluster' && attempt.chance(60))
        bed.send(replica, COMMANDS.promoteReplica.promote, 'CONFIG REWRITE');
    },
    plan(attempt) {
      const { bed, data } = attempt;
      const isCluster = bed.setup.mode === 'cluster';
      const master = attempt.pickServer((node) => hasRole(bed, node, 'master'));
      const node = attempt.pickServer((one) => isUp(bed, one) && one !== master);
      if (master === undefined || node === undefined) return null;
      if (
        !attempt.hasData(master) ||
        attempt.violates('all running nodes reach it', () => isConnected(bed)) ||
        attempt.violates('every Sentinel names', () => isNamedBySentinels(bed, master))
      )
        return null;
      return () => {
        // The operator has backed up the keys that the master lacks.
        const atMaster = data.listHeld(master);
        attempt.allowLoss(data.listHeld(node).filter((key) => !atMaster.includes(key)));
        const { plain, inCluster } = COMMANDS.replicate;
        if (isCluster) {
          bed.send(node, attempt.fill(inCluster, { id: idOf(bed, master) }));
          return;
        }
        const isLastRival = listServers(bed).every(
          (one) => one === master || one === node || (isUp(bed, one) && masterOf(bed, one) >= 0),
        );
        setMaster(attempt, node, attempt.fill(plain, { port: bed.portOf(master) }));
        attempt.isRepair = isLastRival;
      };
    },
  },
} satisfies Partial<Record<keyof typeof COMMANDS, StepSearch>>;
