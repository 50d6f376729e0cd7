/** Answers the questions from the servers' replies and stored keys, and never from the picture's data. */
import type { Deployment } from '../../screen/evidence/Deployment.ts';
import { agreeing } from '../../screen/evidence/elections.ts';
import type { RecordedRun } from '../../screen/evidence/RecordedRun.ts';
import { hasFlag } from '../../screen/evidence/replies.ts';
import { holds } from '../../screen/evidence/StoredWrites.ts';
import type { Answer } from './questions.ts';

export interface Truth extends Answer {
  readonly hasSuspicion: boolean;
  readonly hasPartition: boolean;
  readonly hasSeveralReplicas: boolean;
}

/** The replica that is furthest behind lacks at least this many writes, and twice as many as any other. */
const BEHIND_MIN = 5;
/** For this long after an election, it is unclear whether its failover counts as finished. */
const RECENT_US = 2_000_000;

/** Returns null if a question has no clear answer at this moment. */
export function readTruth(run: RecordedRun): Truth | null {
  const { now } = run;
  const agreement = now.isCluster ? clusterAgreement(run) : sentinelAgreement(now);
  if (agreement === 'unclear' || now.all.length < now.world.processes.length) return null;
  const lost = run.writes.count('lost');
  const behind = findFurthestBehind(run);
  if (behind === undefined || (lost.least === 0 && lost.most > 0)) return null;
  const sources = now.dataNodes.map((node) => now.masterOf(node)).filter((node) => node >= 0);
  return {
    down: now.all.filter((node) => !now.isRunning(node)).map((node) => now.nameOf(node)),
    behind,
    lost: lost.least > 0,
    quorum: agreement === 'reached',
    hasSuspicion: agreement === 'suspected',
    hasPartition: now.faults.some(({ kind }) => kind === 'cut'),
    hasSeveralReplicas: new Set(sources).size < sources.length,
  };
}

function findFurthestBehind(run: RecordedRun): string | null | undefined {
  const { now, writes } = run;
  const lags = now.dataNodes.flatMap((node) => {
    const source = now.masterOf(node);
    if (source < 0) return [];
    const server = run.lastServer(source);
    const lacked = writes.all.filter((write) => holds(server, write) && !writes.isOn(node, write));
    const all = { least: lacked.length, most: lacked.length };
    return { node, ...(now.isDead(source) ? writes.count('safe', lacked) : all) };
  });
  const [first, second] = lags.toSorted((a, b) => b.most - a.most);
  if (first === undefined || first.most === 0) return null;
  const isClear = first.least >= Math.max(BEHIND_MIN, 2 * (second?.most ?? 0));
  return isClear ? now.nameOf(first.node) : undefined;
}

type Agreement = 'none' | 'suspected' | 'reached' | 'unclear';

/** A FAIL flag for a replica or for a replaced master also took a quorum, so it leaves the answer unclear. */
function clusterAgreement(run: RecordedRun): Agreement {
  const { now } = run;
  const listed = now.dataNodes
    .filter((node) => now.isRunning(node))
    .flatMap((viewer) => now.clusterNodes(viewer).map((one) => ({ ...one, viewer })));
  const failed = listed.filter(({ flags }) => flags.includes('fail'));
  if (failed.some(({ slots }) => slots.length > 0)) return 'reached';
  const suspects = listed.filter(({ flags, slots }) => flags.includes('fail?') && slots.length > 0);
  const hasEnoughReports = suspects.some(({ viewer, id }) => {
    const reports = Number(now.ask(viewer, 'CLUSTER', 'COUNT-FAILURE-REPORTS', id));
    return (
      2 * (reports + Number(now.isMaster(viewer))) > Number(now.clusterInfo(viewer)['cluster_size'])
    );
  });
  const hasElected = run.logged('failover.won').some(({ atUs }) => run.nowUs - atUs < RECENT_US);
  if (failed.length > 0 || hasEnoughReports || hasElected) return 'unclear';
  return suspects.length > 0 ? 'suspected' : 'none';
}

function sentinelAgreement(now: Deployment): Agreement {
  const reports = now.sentinelReports();
  const isFlagged = (flag: string): boolean =>
    reports.some(({ master }) => hasFlag(master.fields, flag));
  if (isFlagged('o_down')) return 'reached';
  const hasEnough = reports.some((one) => agreeing(one) >= Number(one.master.fields['quorum']));
  if (hasEnough || isFlagged('failover_in_progress')) return 'unclear';
  return isFlagged('s_down') ? 'suspected' : 'none';
}
