/** The steps that are sent to Sentinels. */
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import type { Attempt, StepSearch } from '../Attempt.ts';
import { failOverOnce, isolate, killMaster } from '../drawSituation.ts';
import {
  hasRole,
  isConnected,
  isNamedBySentinels,
  isUp,
  listSentinels,
  listServers,
  masterOf,
  readListedReplicas,
  readMonitored,
} from '../readState.ts';
import { FAILOVER_TIMEOUT_MS, MASTER_NAME, TIMEOUT_MS } from '../Testbed.ts';
import { listDemotions, setMaster } from './roleSearches.ts';

const RESET_PAUSE_MS = 30_000;

/** Whether a Sentinel's master is up, and every other server is its connected replica. */
function canReset({ bed }: Attempt, sentinel: number): boolean {
  const { flags, port = '' } = readMonitored(bed, sentinel);
  const master = bed.nodeAt(port);
  const isConnectedReplica = (node: number): boolean =>
    masterOf(bed, node) === master && bed.statusOf(node).copy?.link === 'up';
  return (
    flags === 'master' &&
    hasRole(bed, master, 'master') &&
    listServers(bed).every((node) => node === master || isConnectedReplica(node))
  );
}

function monitor(attempt: Attempt, sentinel: number, master: number): void {
  const { bed } = attempt;
  const { quorum, config } = bed.setup;
  const password = 'requirepass' in config ? ` auth-pass ${config['requirepass']}` : '';
  const settings = `down-after-milliseconds ${TIMEOUT_MS} failover-timeout ${FAILOVER_TIMEOUT_MS}`;
  const port = bed.portOf(master);
  bed.send(sentinel, attempt.fill(COMMANDS.monitorAgain.monitor, { port, quorum }));
  attempt.pause();
  bed.send(sentinel, `SENTINEL SET ${MASTER_NAME} ${settings}${password}`);
}

function remove(attempt: Attempt, sentinel: number): void {
  attempt.bed.send(sentinel, attempt.fill(COMMANDS.monitorAgain.remove));
}

function removeAllFirst(attempt: Attempt, first: number): void {
  const { bed, data } = attempt;
  const sentinels = listSentinels(bed);
  attempt.inAnyOrder(sentinels.map((node) => () => remove(attempt, node)));
  // Until the last removal, a Sentinel can still demote the chosen master.
  const choosesAgain = attempt.says('choose again') && !hasRole(bed, first, 'master');
  const master = (choosesAgain ? attempt.pickServer((one) => attempt.hasData(one)) : null) ?? first;
  attempt.allowLossOfRecent(data.listLacking(master));
  attempt.requireKeys(data.listHeld(master));
  if (attempt.says('REPLICAOF NO ONE')) setMaster(attempt, master, COMMANDS.promoteReplica.promote);
  attempt.inAnyOrder(listDemotions(attempt, master));
  attempt.inAnyOrder(sentinels.map((node) => () => monitor(attempt, node, master)));
}

export const SENTINEL_SEARCHES = {
  sentinelFailover: {
    modes: ['sentinel'],
    prepare(attempt) {
      const { bed } = attempt;
      if (attempt.chance(25)) return;
      // Without a quorum, the Sentinels leave the failover to the operator.
      for (const node of attempt.shuffle(listSentinels(bed)).slice(0, attempt.pick([0, 2, 2])))
        bed.give({ type: 'node.kill', node });
      killMaster(attempt);
      const replica = attempt.pickServer((node) => hasRole(bed, node, 'replica'));
      if (replica === undefined || attempt.chance(40)) return;
      if (attempt.chance(50)) bed.send(replica, 'CONFIG SET replica-priority 10', 'CONFIG REWRITE');
      attempt.start(replica, 'dataLost');
      if (attempt.chance(50)) return;
      // A Sentinel that starts late excludes the replicas whose links have long been down.
      bed.wait(15 * TIMEOUT_MS);
      for (const node of listSentinels(bed).filter((one) => isUp(bed, one))) attempt.start(node);
    },
    plan(attempt) {
      const { bed, data } = attempt;
      const sentinel = attempt.pick(listSentinels(bed).filter((node) => isUp(bed, node)));
      if (sentinel === undefined) return null;
      const listed = readListedReplicas(bed, sentinel);
      const candidates = listed
        .filter((fields) => fields['slave-priority'] !== '0')
        .map(({ port = '' }) => bed.nodeAt(port))
        .filter((node) => isUp(bed, node));
      const hasData = (node: number): boolean => attempt.hasData(node);
      if (
        !candidates.some(hasData) ||
        attempt.violates('every running replica', () => candidates.every(hasData)) ||
        attempt.violates('reach every running server', () => isConnected(bed))
      )
        return null;
      return () => {
        // The testbed has no workload, so a running master gets no writes.
        if (attempt.says('has not received'))
          for (const node of candidates) attempt.allowLossOfRecent(data.listLacking(node));
        if (bed.send(sentinel, attempt.fill(COMMANDS.sentinelFailover.failOver)) !== 'OK') return;
        if (attempt.says('keep a stopped master down')) {
          // The Sentinel may not have seen a new priority yet. An aborted failover repairs nothing.
          const isPromoted = (): boolean => candidates.some((node) => hasRole(bed, node, 'master'));
          bed.until(isPromoted, 2 * FAILOVER_TIMEOUT_MS, 100);
          if (!isPromoted()) return;
        }
        attempt.isRepair = true;
        attempt.requireKeys(attempt.firstKeys);
      };
    },
  },

  sentinelReset: {
    modes: ['sentinel'],
    plan(attempt) {
      const { bed } = attempt;
      const order = attempt.shuffle(listSentinels(bed));
      if (!canReset(attempt, order[0] as number)) return null;
      return () => {
        for (const sentinel of order) {
          if (!canReset(attempt, sentinel)) continue;
          bed.send(sentinel, attempt.fill(COMMANDS.sentinelReset.reset));
          bed.wait(RESET_PAUSE_MS);
        }
      };
    },
  },

  monitorAgain: {
    modes: ['sentinel'],
    prepare(attempt) {
      const { bed } = attempt;
      if (attempt.chance(60)) failOverOnce(attempt);
      const replica = attempt.pickServer((node) => hasRole(bed, node, 'replica'));
      if (replica === undefined) return;
      // A Sentinel would demote a second master that it can reach, after some seconds.
      if (attempt.chance(30)) isolate(attempt, [replica]);
      bed.send(replica, COMMANDS.promoteReplica.promote);
      attempt.data.write(replica, 'rival');
    },
    plan(attempt) {
      const { bed, data } = attempt;
      const sentinels = listSentinels(bed);
      const master = attempt.pickServer((node) => hasRole(bed, node, 'master'));
      if (
        master === undefined ||
        isNamedBySentinels(bed, master) ||
        attempt.violates('has the data', () => attempt.hasData(master)) ||
        attempt.violates(
          'every Sentinel is running',
          () => isConnected(bed) && sentinels.every((node) => isUp(bed, node)),
        )
      )
        return null;
      return () => {
        attempt.allowLoss(data.listLacking(master));
        attempt.isRepair = true;
        if (attempt.says('on every Sentinel before')) return removeAllFirst(attempt, master);
        attempt.requireKeys(data.listHeld(master));
        attempt.inAnyOrder(
          sentinels.map((node) => () => [remove(attempt, node), monitor(attempt, node, master)]),
        );
      };
    },
  },
} satisfies Partial<Record<keyof typeof COMMANDS, StepSearch>>;
