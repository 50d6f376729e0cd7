/** Checks for the statements about outages, their explanations, and split brains. */
import { SLOT_COUNT } from '../../../src/model/base/slotCount.ts';
import { hasSynced, lastLogged, wasPromoted } from '../evidence/elections.ts';
import { wrongReason } from '../evidence/outages.ts';
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import { countSlots } from '../evidence/replies.ts';
import { successorOf } from '../evidence/successorOf.ts';
import { differs, firstOf, seconds, unless, type Verdict } from '../Judgement.ts';
import type { Evidence, StatementChecks, StatementOf } from './StatementClaim.ts';
import { wrongWait } from './waitChecks.ts';

type Kinds =
  | 'starting'
  | 'outage'
  | 'wait'
  | 'reason'
  | 'fixedAddress'
  | 'needsOperator'
  | 'spreading'
  | 'dissolved'
  | 'slotsLost'
  | 'splitBrain'
  | 'splitUntil'
  | 'partitionedMaster';

function wrongOutage(statement: StatementOf<'outage'>, evidence: Evidence): Verdict {
  const { affected, lengthUs, otherShards, isClusterDown } = statement;
  const { now, summary, isFailing, isServed } = evidence;
  const named = [affected.shard, ...otherShards];
  const own = summary.availability.outages.find(
    ({ shard, isOver }) => shard === affected.shard && !isOver,
  );
  const served =
    affected.access === 'writes' ? named.find((shard) => !isFailing(shard)) : undefined;
  const omitted = now.shards.find(
    (shard) =>
      !named.includes(shard) && !isServed(shard) && summary.availability.startupEndUs[shard] !== -1,
  );
  // A master that is blocked, as by a slow disk, would accept a write, but does not get to read it.
  const isBlocked = (shard: number): boolean =>
    isFailing(shard) && now.currentMasters(shard).every((node) => now.isBusy(node));
  const unserved = now.shards.flatMap((shard) =>
    isBlocked(shard) ? now.rangesOf(shard) : now.unwritableRanges(shard),
  );
  const isDown =
    countSlots(unserved) === SLOT_COUNT &&
    now.dataNodes.some((node) => now.writeOwn(node) === 'CLUSTERDOWN');
  const slots = countSlots(now.unwritableRanges(affected.shard));
  return (
    unless(served === undefined, `writes to shard ${served} succeed`) ??
    unless(
      omitted === undefined || affected.access === 'reads',
      `writes to shard ${omitted} fail too`,
    ) ??
    unless(
      lengthUs === null || lengthUs === now.nowUs - (own?.fromUs ?? NaN),
      `the outage began at ${seconds(own?.fromUs ?? NaN)}`,
    ) ??
    unless(
      statement.masterless.every((shard) =>
        now
          .rangesOf(shard)
          .some((range) => now.targets(shard, range).some((node) => !now.isRunning(node))),
      ),
      'one of those shards has a running master',
    ) ??
    unless(!isClusterDown || isDown, 'some slots are served') ??
    (affected.scope === 'slots' && slots > 0
      ? differs(affected.slots, slots, 'the number of slots')
      : null)
  );
}

/** Whether an operator's REPLICAOF NO ONE is still on its way to a node. */
function isPromotionOrdered(run: RecordedRun, node: number): boolean {
  const promotedUs = lastLogged(run, node, 'role.master')?.atUs ?? -1;
  return run.inputs.some(
    ({ input, atUs }) =>
      atUs > promotedUs &&
      input.type === 'console.command' &&
      input.node === node &&
      input.argv.join(' ') === 'REPLICAOF NO ONE',
  );
}

function needsOperator(
  { master, isPaused, replica }: StatementOf<'needsOperator'>,
  { run, now }: Evidence,
): Verdict {
  const replicas = now.replicasOf(master).filter((node) => now.isRunning(node));
  const actual = replicas.some((node) => hasSynced(run, node))
    ? 'usable'
    : replicas.length > 0
      ? 'unsynced'
      : 'none';
  const returns = run.later(run.aheadUs).now.isRunning(master);
  const successor = successorOf(run, master);
  return (
    differs(isPaused ? 'paused' : 'dead', now.stateOf(master), now.nameOf(master)) ??
    differs(replica, actual, 'its best replica') ??
    unless(
      (successor < 0 || isPromotionOrdered(run, successor)) && !returns,
      'service returns without an operator',
    )
  );
}

export function wrongSuccession(winner: number, { run, now }: Evidence): Verdict {
  return (
    unless(wasPromoted(run, winner), `${now.nameOf(winner)} was never promoted`) ??
    unless(
      now.isRunning(winner) && now.isMaster(winner),
      `${now.nameOf(winner)} is not a running master`,
    ) ??
    unless(now.isCurrentMaster(winner), `${now.nameOf(winner)} is no longer the current master`)
  );
}

function isSplit({ master, rivals }: StatementOf<'splitBrain'>, { now }: Evidence): Verdict {
  const masters = [...(master < 0 ? [] : [master]), ...rivals];
  const rejecting = masters.find(
    (node) => !now.isRunning(node) || !now.isMaster(node) || now.writeOwn(node) !== 'OK',
  );
  return (
    unless(
      masters.length > 1 && rejecting === undefined,
      `${now.nameOf(rejecting ?? -1)} accepts no writes`,
    ) ??
    unless(
      master < 0 || now.isCurrentMaster(master),
      `${now.nameOf(master)} is not the current master`,
    )
  );
}

function lastsUntil(
  { until, rivals, atRisk }: StatementOf<'splitUntil'>,
  evidence: Evidence,
): Verdict {
  const { run, now } = evidence;
  const lasts = until === 'heal' || until === 'operator';
  const future = lasts ? run.future : [];
  const demoted = future.filter(
    ({ kind, node }) => kind === 'role.replica' && rivals.includes(node),
  );
  const hasSupervisor = future.some(({ kind }) => kind === 'fault.restart');
  return (
    wrongAtRisk(atRisk, evidence) ??
    unless(until !== 'heal' || now.faults.length > 0, 'there is no partition') ??
    unless(
      demoted.length < rivals.length || hasSupervisor,
      `it is demoted at ${seconds(demoted[0]?.atUs ?? NaN)} without that`,
    )
  );
}

export function wrongAtRisk(count: number, { countWrites }: Evidence): Verdict {
  const { least, most } = countWrites('atRisk');
  return unless(count >= least && count <= most, `${least} to ${most} writes are at risk`);
}

export const OUTAGE_CHECKS: StatementChecks<Kinds> = {
  starting: (_, { now, isFailing }) =>
    unless(now.shards.some(isFailing), 'every shard accepts writes'),
  outage: wrongOutage,
  wait: wrongWait,
  reason: ({ reason, nodes }, { run, now }) =>
    firstOf(
      (nodes.length > 0 ? nodes : [-1]).map((node) => {
        const verdicts = now.shards.map((shard) =>
          wrongReason(run, { shard, reason, node, atUs: now.nowUs }),
        );
        return verdicts.includes(null) ? null : firstOf(verdicts);
      }),
    ),
  fixedAddress: (_, { now }) =>
    unless(now.setup.workload.fixedAddress === true, 'the clients look up the master'),
  needsOperator,
  spreading: ({ to, winner }, evidence) => {
    const { run, now } = evidence;
    // The Sentinels can promote an old master that they have not demoted yet.
    const promotedUs =
      run
        .logged('role.master', '+promoted-slave')
        .findLast(({ kind, node }) => kind !== 'role.master' || node === winner)?.atUs ?? 0;
    const isKnown = (node: number): boolean =>
      now.isDead(node) ||
      now
        .clusterNodes(node)
        .some(({ id, slots }) => id === now.myself(winner)?.id && slots.length > 0);
    const isUsed = run.acknowledged.some(({ node, atUs }) => node === winner && atUs > promotedUs);
    return (
      wrongSuccession(winner, evidence) ??
      (to === 'nodes'
        ? unless(!now.dataNodes.every(isKnown), 'every node knows it')
        : unless(!isUsed, 'it has acknowledged a write'))
    );
  },
  dissolved: (_, { now }) =>
    unless(!now.owners().some((node) => !now.isDead(node)), 'a node has slots'),
  slotsLost: ({ node, hasReplica }, { run, now }) =>
    differs(0, now.myself(node)?.slots.length, 'the number of its slot ranges') ??
    unless(
      now.claims().some(({ claimants }) => claimants.length === 0),
      'every slot has an owner',
    ) ??
    unless(
      hasReplica ||
        run
          .later(run.aheadUs)
          .now.claims()
          .some(({ claimants }) => claimants.length === 0),
      'a replica takes the slots without an operator',
    ),
  splitBrain: (statement, evidence) =>
    isSplit(statement, evidence) ??
    (statement.blocked ? wrongWait(statement.blocked, evidence) : null),
  splitUntil: lastsUntil,
  partitionedMaster: ({ master }, { now }) =>
    unless(
      now.all.some((other) => !now.areConnected(master, other)),
      'no partition affects it',
    ) ?? differs('OK', now.isRunning(master) && now.writeOwn(master), 'its reply to a write'),
};
