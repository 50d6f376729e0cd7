/** Reads the state of elections and failure detection from the servers' logs and replies. */
import type { TraceEvent } from '../../../src/model/protocol/Trace.ts';
import type { Deployment } from './Deployment.ts';
import type { RecordedRun } from './RecordedRun.ts';
import { hasFlag } from './replies.ts';
import type { SentinelReport } from './Servers.ts';

export interface Election {
  readonly epoch: number;
  readonly have: number;
  readonly need: number;
}

export function lastLogged(
  run: RecordedRun,
  node: number,
  ...kinds: readonly string[]
): TraceEvent | undefined {
  return run.logged(...kinds).findLast((event) => event.node === node);
}

/**
 * Returns the candidate for which a node has last voted, among those that compete with `shown`. A
 * master also votes in the elections of other shards, which the picture does not follow.
 */
export function lastVoteBeside(run: RecordedRun, node: number, shown: number): unknown {
  const failedOf = (candidate: unknown): unknown =>
    lastLogged(run, Number(candidate), 'failover.scheduled')?.facts['master'];
  return run
    .logged('failover.voted', '+vote-for-leader')
    .findLast((vote) => vote.node === node && failedOf(vote.facts['candidate']) === failedOf(shown))
    ?.facts['candidate'];
}

/** Whether a replica has synced since it started or got another master. */
export function hasSynced(run: RecordedRun, node: number): boolean {
  const last = lastLogged(
    run,
    node,
    'repl.loaded',
    'repl.continue',
    'fault.restart',
    'fault.powerOn',
  );
  // With a password, even a settled replica must connect first.
  return last === undefined
    ? run.setup.settled === true && run.at(0).isLinkUp(node)
    : last.kind.startsWith('repl.');
}

/** The Sentinels can promote a node that is still a master, which then logs no change of role. */
export function promotionsOf(run: RecordedRun, node: number): readonly TraceEvent[] {
  return run
    .logged('role.master', '+promoted-slave')
    .filter((event) => (event.facts['subject'] ?? event.node) === node);
}

export function wasPromoted(run: RecordedRun, node: number, sinceUs = 0): boolean {
  return promotionsOf(run, node).some(({ atUs }) => atUs >= sinceUs);
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** A master that restarted without its nodes.conf still counts in the other nodes' cluster_size. */
export function clusterMajority(now: Deployment): number {
  const sizes = now.dataNodes.map((node) => Number(now.clusterInfo(node)['cluster_size'] ?? 0));
  return majorityOf(Math.max(now.owners().length, ...sizes));
}

/** Whether SENTINEL FAILOVER has made a Sentinel the leader, which needs no votes. */
export function isForced(report: SentinelReport | null): boolean {
  return hasFlag(report?.master.fields, 'force_failover');
}

/** The election in which a Cluster replica is collecting votes, or null. */
export function clusterElection(run: RecordedRun, node: number): Election | null {
  const start = lastLogged(run, node, 'failover.started', 'failover.won', 'node.started');
  if (start?.kind !== 'failover.started' || run.now.isMaster(node)) return null;
  const votes = run
    .logged('failover.voteCounted')
    .filter((event) => event.node === node && event.seq > start.seq);
  const need = majorityOf(Number(run.now.clusterInfo(node)['cluster_size']));
  return { epoch: Number(start.facts['epoch']), have: votes.length, need };
}

/** The election in which a Sentinel is collecting votes, or null. */
export function sentinelElection(run: RecordedRun, node: number, shard = 0): Election | null {
  const report = run.now.sentinel(node, shard);
  if (report?.master.fields['failover-state'] !== 'wait_start') return null;
  if (isForced(report)) return null;
  const id = run.now.ask(node, 'SENTINEL', 'MYID');
  const { facts } = lastLogged(run, node, '+vote-for-leader') ?? {};
  const epoch = Number(lastLogged(run, node, '+new-epoch')?.facts['text']);
  const votes = report.peers.filter(
    ({ fields }) => fields['voted-leader'] === id && Number(fields['voted-leader-epoch']) === epoch,
  );
  const hasOwn = facts?.['candidate'] === node && facts['epoch'] === epoch;
  return { epoch, have: votes.length + Number(hasOwn), need: votesNeeded(report) };
}

export function votesNeeded({ master, peers }: Pick<SentinelReport, 'master' | 'peers'>): number {
  return Math.max(majorityOf(peers.length + 1), Number(master.fields['quorum']));
}

/** The Sentinels that see the master as down, as far as one Sentinel knows. */
export function agreeing({ master, peers }: SentinelReport): number {
  const others = peers.filter(({ fields }) => hasFlag(fields, 'master_down'));
  return others.length + Number(hasFlag(master.fields, 's_down'));
}

/** The nodes that vote in a failover: the masters that own slots, or the Sentinels. */
export function votersOf(now: Deployment): readonly number[] {
  return now.isCluster ? now.owners() : now.sentinels;
}

/**
 * The running voters with which a node can exchange packets. A replaced master still votes for the nodes
 * that take it for the owner of its slots.
 */
export function votersReachedBy(now: Deployment, node: number): readonly number[] {
  const hasSlots = (one: number): boolean =>
    (now.myself(one)?.slots.length ?? 0) > 0 &&
    now.clusterNodes(node).some((listed) => listed.node === one && listed.slots.length > 0);
  const voters = new Set([
    ...votersOf(now),
    ...(now.isCluster ? now.dataNodes.filter(hasSlots) : []),
  ]);
  return [...voters].filter((one) => now.isRunning(one) && now.areConnected(node, one));
}

/** Whether a Sentinel's reply about a replica shows the reason for which it is not promoted. */
export function isIneligible(report: SentinelReport, node: number, reason: string): boolean {
  const fields = report.replicas.find((one) => one.node === node)?.fields;
  if (fields === undefined) return reason === 'notKnown';
  const { 's-down-time': downMs = 0, 'down-after-milliseconds': afterMs } = report.master.fields;
  const holds: Readonly<Record<string, boolean>> = {
    down: hasFlag(fields, 's_down'),
    disconnected: hasFlag(fields, 'disconnected'),
    silent: Number(fields['last-ok-ping-reply']) > 5_000,
    priorityZero: fields['slave-priority'] === '0',
    // info-refresh is 0 both just after a reply to INFO and before the first one, which has the run ID.
    oldInfo:
      Number(fields['info-refresh']) > 5_000 ||
      (fields['info-refresh'] === '0' && !fields['runid']),
    longWithoutMaster:
      Number(fields['master-link-down-time']) > Number(downMs) + 10 * Number(afterMs),
  };
  return holds[reason] === true;
}

export const INELIGIBLE = [
  'down',
  'disconnected',
  'silent',
  'priorityZero',
  'oldInfo',
  'longWithoutMaster',
] as const;
