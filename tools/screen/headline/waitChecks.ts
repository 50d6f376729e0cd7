/** Checks for the statements about what a pending failover is waiting for. */
import { listUnended } from '../evidence/operations.ts';
import type { WaitStatement, WaitStep } from '../../../src/analysis/runs/headline/Statement.ts';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import { findFailoverCause } from '../../../src/text/sentences/headline/failoverWords.ts';
import { wrongCause } from '../causeChecks.ts';
import type { Deployment } from '../evidence/Deployment.ts';
import { clusterElection, isForced, lastLogged, sentinelElection } from '../evidence/elections.ts';
import { hasFlag } from '../evidence/replies.ts';
import { futureWithoutRestarts, successorOf } from '../evidence/successorOf.ts';
import {
  canReachMajority,
  hasRunningReplica,
  isAlone,
  lacksMajority,
  waitsAlone,
  wrongTimeout,
} from '../failoverChecks.ts';
import { differs, firstOf, unless, type Verdict } from '../Judgement.ts';
import type { Evidence } from './StatementClaim.ts';

interface WaitClaim extends Evidence, WaitStatement {
  readonly master: number;
  readonly candidate: number;
  /** The Sentinel that the statement names, or -1. */
  readonly sentinel: number;
  readonly shard: number;
}

type Check = (claim: WaitClaim) => Verdict;

const all =
  (...checks: readonly Check[]): Check =>
  (claim) =>
    checks.reduce<Verdict>((why, check) => why ?? check(claim), null);

const masterIs =
  (state: string): Check =>
  ({ now, masters }) =>
    firstOf(masters.map((master) => differs(state, now.stateOf(master), now.nameOf(master))));

/** A node that had flagged the master before this fault, because it is isolated itself, does not count. */
const isUnnoticed: Check = ({ run, now, master, failover }) => {
  const flags = run
    .logged('node.pfail', '+sdown')
    .filter(({ atUs, facts }) => atUs >= failover.faultAtUs && facts['subject'] === master);
  const witness = now
    .nodesFlagging(master, 'suspected')
    .find((one) => flags.some(({ node }) => node === one));
  const timeoutMs = failover.by === 'cluster' ? failover.nodeTimeoutMs : failover.downAfterMs;
  return (
    unless(witness === undefined, `${now.nameOf(witness ?? -1)} has noticed`) ??
    wrongTimeout(now, master, `${timeoutMs} ms`)
  );
};

const isFlagged =
  (level: 'suspected' | 'failed'): Check =>
  ({ now, master }) =>
    unless(
      now.nodesFlagging(master, level).length > 0,
      `no running node has marked it as ${level}`,
    );

const candidateFollows: Check = ({ now, candidate, master }) =>
  unless(
    now.isRunning(candidate) && now.masterOf(candidate) === master,
    'the candidate is not its running replica',
  );

const isCollectingVotes: Check = ({ run, now, candidate, sentinel, shard }) =>
  unless(
    (now.isCluster ? clusterElection(run, candidate) : sentinelElection(run, sentinel, shard)) !==
      null,
    'it is not collecting votes',
  );

export const hasObstacle = ({
  run,
  now,
  failover,
}: Pick<WaitClaim, 'run' | 'now' | 'failover'>): Verdict => {
  const obstacle = findFailoverCause(failover, (node) => now.nameOf(node));
  return obstacle === null
    ? 'it has no reason'
    : wrongCause(run, obstacle.id, { ...obstacle.facts });
};

/** Whether a Cluster node claims slots, all of which a running node claims in a later epoch. */
function isOverruled(now: Deployment, master: number): boolean {
  const claimed = now.isCluster ? now.claims().filter((one) => one.claimants.includes(master)) : [];
  return (
    claimed.length > 0 &&
    claimed.every(({ newest = master }) => newest !== master && now.isRunning(newest))
  );
}

/** Whether a master serves its slots, and every running node could hear from it. */
function hasRejoined(now: Deployment, master: number): boolean {
  const isHeard = (node: number): boolean =>
    !now.drops(master, node, 'bus') && !now.drops(node, master, 'bus');
  return (
    now.isRunning(master) &&
    now.writeOwn(master) === 'OK' &&
    now.faults.every(({ kind }) => kind === 'cut') &&
    now.dataNodes.every((node) => node === master || isHeard(node))
  );
}

/** A wait with a known end does not claim that no failover follows. */
const isNeverReplaced: Check = ({ run, now, masters, failover }) =>
  firstOf(
    masters.map((master) => {
      // An operation that is still to give the master a replica is an action.
      const getsReplica = listUnended(run).some(
        (one) => one.kind === 'replicate' && one.source === master,
      );
      const hasEnd = (failover.waitingFor?.untilUs ?? -1) >= 0;
      const successor = hasEnd || getsReplica ? -1 : successorOf(run, master);
      return unless(successor < 0, `${now.nameOf(successor)} replaces it without any action`);
    }),
  );

/** The candidate must stay unable to take over, for ever or until the time that the statement has. */
const staysBarred: Check = ({ run, now, master, candidate, failover }) => {
  const { block, untilUs = -1 } = failover.waitingFor ?? {};
  // A FAIL message can arrive at any time and end this block, so only the present counts.
  if (block === 'masterNotFail') return null;
  // A replica's data counts as fresh again once it closes its unresponsive link to the master
  // (cluster.c, clusterHandleSlaveFailover: repl_down_since).
  const unlink = run.future.find(({ kind, node }) => kind === 'repl.lost' && node === candidate);
  const endUs =
    block === 'dataTooOld' && now.isLinkUp(candidate)
      ? (unlink?.atUs ?? Infinity)
      : untilUs < 0
        ? Infinity
        : untilUs;
  // A master that has restarted can still complete the replica's first sync.
  const sync = run.future.find(
    ({ kind, node }) => node === candidate && (kind === 'repl.loaded' || kind === 'repl.continue'),
  );
  const syncUs = block === 'neverInSync' && now.isRunning(master) ? sync?.atUs : undefined;
  return unless(
    successorOf(run, master, syncUs ?? endUs) !== candidate,
    `${now.nameOf(candidate)} does replace it`,
  );
};

const isLeading: Check = ({ now, sentinel, shard }) => {
  const state = now.sentinel(sentinel, shard)?.master.fields['failover-state'] ?? 'none';
  return unless(
    now.isRunning(sentinel) &&
      state !== 'none' &&
      (state !== 'wait_start' || isForced(now.sentinel(sentinel, shard))),
    `its failover-state is ${state}`,
  );
};

/** The named Sentinel must not begin an attempt well before the time that the statement has. */
const mustWait: Check = ({ run, now, shard, sentinel, failover }) => {
  const waitUs = (failover.waitingFor?.untilUs ?? 0) - now.nowUs - SECOND_US;
  const hasVoted = now.sentinels.some(
    (node) => lastLogged(run, node, '+vote-for-leader', '+try-failover') !== undefined,
  );
  const attempt = futureWithoutRestarts(run).find(
    ({ node, atUs, facts }) =>
      node === sentinel &&
      facts['event'] === '+elected-leader' &&
      atUs < now.nowUs + waitUs &&
      facts['master'] === now.groupOf(shard),
  );
  return (
    unless(hasVoted, 'no Sentinel has voted') ??
    unless(attempt === undefined, `${now.nameOf(attempt?.node ?? -1)} is elected earlier`)
  );
};

const CHECKS: Readonly<Record<WaitStep, Check>> = {
  timeoutDown: all(masterIs('dead'), isUnnoticed),
  timeoutPaused: all(masterIs('paused'), isUnnoticed),
  timeoutSilent: isUnnoticed,
  agreement: isFlagged('suspected'),
  agreementBusy: all(isFlagged('suspected'), ({ run, master }) =>
    unless(lastLogged(run, master, 'node.busy') !== undefined, 'no command blocked it'),
  ),
  schedule: isFlagged('failed'),
  delay: all(isFlagged('failed'), candidateFollows),
  votes: all(candidateFollows, isCollectingVotes),
  votesRefused: all(candidateFollows, isCollectingVotes, hasObstacle),
  blocked: all(candidateFollows, hasObstacle, staysBarred),
  neverSynced: all(candidateFollows, staysBarred),
  noMajority: all(
    candidateFollows,
    ({ now, master, candidate, failover }) =>
      lacksMajority(now, master, candidate, failover.waitingFor ?? {}),
    isNeverReplaced,
  ),
  apart: all(
    ({ now, candidate, master }) =>
      unless(!canReachMajority(now, candidate, master), 'it reaches a majority'),
    isNeverReplaced,
  ),
  noReplica: all(
    (claim) =>
      claim.failover.by === 'cluster' && claim.failover.waitingFor?.isMasterUp
        ? masterIs('running')(claim)
        : unless(
            !claim.masters.some((one) => hasRejoined(claim.now, one)),
            'it is running, and the others reach it',
          ),
    ({ now, masters }) =>
      unless(!masters.some((one) => hasRunningReplica(now, one)), 'it has a running replica'),
    ({ now, masters }) =>
      unless(!masters.some((one) => isOverruled(now, one)), 'running nodes have all of its slots'),
    isNeverReplaced,
  ),
  alone: all(({ now, master }) => isAlone(now, master), isNeverReplaced),
  quorum: ({ now, sentinel, shard, master, failover }) => {
    const view = now.sentinel(sentinel, shard)?.master;
    return (
      unless(
        view?.node === master && hasFlag(view.fields, 's_down'),
        `${now.nameOf(sentinel)} has not marked it as down`,
      ) ?? differs(failover.waitingFor?.need, view?.fields['quorum'], 'the quorum')
    );
  },
  electing: isCollectingVotes,
  promoting: isLeading,
  retrying: all(({ run, sentinel, shard }) => waitsAlone(run, sentinel, shard), mustWait),
  emptyReplica: all(hasObstacle, isNeverReplaced),
  fewSentinels: all(hasObstacle, isNeverReplaced),
  unfinished: all(hasObstacle, isNeverReplaced),
  barred: all(hasObstacle, isNeverReplaced),
  noEligibleReplica: all(hasObstacle, isNeverReplaced),
  wronglyDown: all(masterIs('running'), isFlagged('suspected'), hasObstacle),
};

export function wrongWait(statement: WaitStatement, evidence: Evidence): Verdict {
  const { failover, step } = statement;
  const { master, shard, waitingFor } = failover;
  const sentinel =
    failover.by === 'sentinels' ? (failover.waitingFor?.sentinel ?? failover.leader) : -1;
  return CHECKS[step]({
    ...evidence,
    ...statement,
    master,
    shard,
    sentinel,
    candidate: waitingFor?.candidate ?? -1,
  });
}
