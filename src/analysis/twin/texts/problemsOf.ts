/** Lists what the gathered texts show to be wrong: causes in logs, INFO values and bad directives. */
import { BUS_PROTECTION, findBusRefusal } from '../../../model/protocol/servers/busProtection.ts';
import { withoutConsequences } from './answers/replication/withoutConsequences.ts';
import { confProblems } from './confProblems.ts';
import type { Gathered, NamedConf } from './gather.ts';
import { failedProbes } from './reachability/failedProbes.ts';
import { collectAddressFacts } from './reachability/AddressFacts.ts';
import { withQuestions } from './reachability/withQuestions.ts';
import { withReachability } from './reachability/withReachability.ts';
import { withSelfDemotions } from './reachability/withSelfDemotions.ts';
import { findOwnListings } from './sentinelConf/ownListings.ts';
import { stateProblems } from './stateProblems.ts';
import { about, fact, type Fact, type SourceFacts } from './TextReading.ts';
import { addressText } from './topology/ReportedAddress.ts';
import { distinctSeries, releaseText, type NodeRelease } from './versions/NodeRelease.ts';

export interface TextProblem extends Fact {
  readonly severity: NonNullable<Fact['severity']>;
  /** The file or server that shows the problem. */
  readonly source: string;
}

/** These facts all say that a replica is not in sync. The most informative one comes first. */
const UNSYNCED = [
  'versionSyncFails',
  'infoOwnReplica',
  'infoSnapshotWait',
  'infoReplicaDown',
  'infoReplicaNever',
  'infoSyncing',
  'replyLinkDown',
  'infoUnlisted',
  'infoLinkDown',
  'infoLinkNever',
];

/** Returns the facts that have a severity, errors first. */
export function problemsOf(gathered: Gathered): readonly TextProblem[] {
  const { feedback, settings, sentinelConfs } = gathered;
  const confs = [...settings, ...sentinelConfs];
  const texts = [
    ...feedback,
    ...confs.map(({ source, kind, conf }) => ({
      source,
      facts: confProblems(
        conf,
        // The plan of deployment files has already compared each line with its own image.
        kind === 'deployment' ? undefined : onlyRelease(gathered),
        confs.map((one) => one.source).filter((one) => one !== source),
      ),
    })),
    ...settings.flatMap((one) => openClusterBus(one, onlyRelease(gathered))),
    ...sharedSentinelIds(sentinelConfs),
    ...sentinelConfs.flatMap(({ kind, source, conf }) =>
      kind === 'conf' ? [{ source, facts: findOwnListings(conf) }] : [],
    ),
    ...stateProblems(gathered),
  ];
  const facts = collectAddressFacts(gathered);
  const found = withoutConsequences(oneForEachReplica(problemsIn(texts)), gathered.parts);
  const stated = withSelfDemotions(found, gathered, facts);
  const all = [...stated, ...problemsIn(failedProbes(stated, gathered, facts))];
  const problems = withQuestions(withReachability(all, gathered, facts), gathered, facts);
  return ['error', 'warning'].flatMap((wanted) =>
    problems.filter(({ severity }) => severity === wanted),
  );
}

function problemsIn(texts: readonly SourceFacts[]): readonly TextProblem[] {
  return texts.flatMap(({ source, facts }) =>
    facts.flatMap(({ severity, ...found }) => (severity ? [{ ...found, severity, source }] : [])),
  );
}

/** With mixed versions, the texts do not show which release reads a configuration file. */
function onlyRelease({ origin, parts }: Gathered): NodeRelease | undefined {
  const stated = parts.flatMap(({ releases = [] }) => releases);
  const [only, other] = distinctSeries([origin?.release, ...stated]);
  return other === undefined ? only : undefined;
}

/** The command line or another file may set what this file lacks, so the finding is a warning. */
function openClusterBus(
  { kind, source, conf }: NamedConf,
  release: NodeRelease | undefined,
): readonly SourceFacts[] {
  if (kind === 'deployment' || conf.isReply) return [];
  const lineOf = (name: string) => conf.directives.find((one) => one.name === name);
  const refusal = findBusRefusal(release, (name) => lineOf(name)?.value);
  if (refusal === null) return [];
  const variant = refusal === 'stated' ? refusal : 'possible';
  const params = { name: source, version: release ? releaseText(release) : '', variant };
  const { line } = lineOf(BUS_PROTECTION) ?? lineOf('cluster-enabled') ?? {};
  return [{ source, facts: [about(fact('openClusterBus', params, 'warning'), undefined, line)] }];
}

/** Two files with one address are copies of the same Sentinel's file. */
function sharedSentinelIds(confs: readonly NamedConf[]): readonly SourceFacts[] {
  const stated = confs.flatMap(({ kind, source, conf }) => {
    const { id, address } = conf.sentinels ?? {};
    const line = conf.directives.find(({ name }) => name.startsWith('sentinel myid'))?.line;
    return kind === 'conf' && id && address
      ? [{ id, source, line, owner: addressText(address) ?? conf }]
      : [];
  });
  return stated.flatMap((one) => {
    const same = stated.filter(({ id }) => id === one.id);
    const count = new Set(same.map(({ owner }) => owner)).size;
    const found = about(
      fact('sentinelSameId', { count, id: one.id }, 'error'),
      undefined,
      one.line,
    );
    return count > 1 && same[0] === one ? [{ source: one.source, facts: [found] }] : [];
  });
}

/** A replica, its master and each Sentinel may all report the same broken link. */
function oneForEachReplica(problems: readonly TextProblem[]): readonly TextProblem[] {
  const rankOf = ({ code }: TextProblem): number => UNSYNCED.indexOf(code);
  const reports = problems
    .filter((one) => rankOf(one) >= 0)
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  return problems.flatMap((problem): TextProblem[] => {
    if (rankOf(problem) < 0) return [problem];
    // A pasted INFO reply does not name its replica.
    if (problem.subject === undefined) return reports[0]?.code === UNSYNCED[0] ? [] : [problem];
    const same = reports.filter(({ subject }) => subject === problem.subject);
    const isError = same.some(({ severity }) => severity === 'error');
    return same[0] === problem ? [{ ...problem, severity: isError ? 'error' : 'warning' }] : [];
  });
}
