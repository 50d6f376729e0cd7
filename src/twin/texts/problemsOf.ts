/** Lists what the gathered texts show to be wrong: causes in logs, INFO values and bad directives. */
import { confProblems } from './confProblems.ts';
import type { Gathered } from './gather.ts';
import { stateProblems } from './stateProblems.ts';
import type { Fact } from './TextReading.ts';

export interface Problem extends Fact {
  readonly severity: NonNullable<Fact['severity']>;
  /** The file or server that shows the problem. */
  readonly source: string;
}

/** These facts all say that a replica is not in sync. The most informative one comes first. */
const UNSYNCED = [
  'versionSyncFails',
  'infoReplicaDown',
  'infoReplicaNever',
  'infoSyncing',
  'replyLinkDown',
  'infoUnlisted',
  'infoLinkDown',
  'infoLinkNever',
];

/** Returns the facts that have a severity, errors first. */
export function problemsOf(gathered: Gathered): readonly Problem[] {
  const { feedback, settings, sentinelConfs } = gathered;
  const confs = [...settings, ...sentinelConfs];
  const texts = [
    ...feedback,
    ...confs.map(({ source, conf }) => ({ source, facts: confProblems(conf) })),
    ...stateProblems(gathered),
  ];
  const all = texts.flatMap(({ source, facts }) =>
    facts.flatMap(({ severity, ...fact }) => (severity ? [{ ...fact, severity, source }] : [])),
  );
  const problems = oneForEachReplica(all);
  return ['error', 'warning'].flatMap((wanted) =>
    problems.filter(({ severity }) => severity === wanted),
  );
}

/** A replica, its master and each Sentinel may all report the same broken link. */
function oneForEachReplica(problems: readonly Problem[]): readonly Problem[] {
  const rankOf = ({ code }: Problem): number => UNSYNCED.indexOf(code);
  const reports = problems
    .filter((one) => rankOf(one) >= 0)
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  return problems.flatMap((problem): Problem[] => {
    if (rankOf(problem) < 0) return [problem];
    // A pasted INFO reply does not name its replica.
    if (problem.subject === undefined) return reports[0]?.code === UNSYNCED[0] ? [] : [problem];
    const same = reports.filter(({ subject }) => subject === problem.subject);
    const isError = same.some(({ severity }) => severity === 'error');
    return same[0] === problem ? [{ ...problem, severity: isError ? 'error' : 'warning' }] : [];
  });
}
