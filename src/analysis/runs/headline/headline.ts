/**
 * Chooses the headline and its suggested actions from the present state and the latest incident. The
 * result holds statements, which `sentences/headline` turns into text.
 */
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import type { OutageReason } from '../../../model/protocol/Availability.ts';
import type { Hazard } from '../../../model/protocol/Hazard.ts';
import type { FailoverPhases } from '../../../model/protocol/failover/Failover.ts';
import { isObstacle } from '../../../model/protocol/failover/Obstacle.ts';
import { failoverToReport } from './currentFailover.ts';
import { downtimeOf, type Downtime } from './downtime.ts';
import { explainOutage } from './explainOutage.ts';
import { formingHeadline } from './formingHeadline.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import { changedAtUs } from './Incident.ts';
import { describeLatestIncident } from './latestIncident.ts';
import { outageStatement } from './outageStatement.ts';
import { describePendingFailover, pendingFailovers } from './pendingFailover.ts';
import { clusterWideProblem } from './problemStatements.ts';
import { reportRollout, type RolloutReport } from './rolloutReport.ts';
import { splitBrainStatements } from './splitBrain.ts';
import { isTimeoutStep, type Statement, type StatementPair } from './Statement.ts';
import { chooseSuggestions, type Suggestion } from './suggestions.ts';
import { versionWarnings, type VersionWarning } from './versionWarnings.ts';
import { unsafeWritesStatement } from './writesStatement.ts';
import { isAboutLoad } from './isAboutLoad.ts';
import { labHeadline } from '../lab/labHeadline.ts';
import { withoutRepeatedShard } from './withoutRepeatedShard.ts';

export interface Headline {
  /** The main statement, or null if nothing has happened and nothing is wrong. */
  readonly lead: Statement | null;
  readonly support: Statement | null;
  readonly offers: readonly Suggestion[];
  // The fields below select the headline's other buttons.
  /** The pending failover, or else the last one if its result still holds. */
  readonly failover: FailoverPhases | null;
  readonly rollout: RolloutReport | null;
  readonly hazards: readonly Hazard[];
  readonly versionWarnings: readonly VersionWarning[];
}

export const NO_HEADLINE: Headline = {
  lead: null,
  support: null,
  offers: [],
  failover: null,
  rollout: null,
  hazards: [],
  versionWarnings: [],
};

const OWN_LIMITS: ReadonlySet<OutageReason> = new Set([
  'outOfMemory',
  'diskError',
  'tooFewReplicas',
]);

export function chooseHeadline(facts: HeadlineFacts): Headline {
  const { summary, nodes } = facts;
  const statements = withoutRepeatedShard(facts, withoutRepeatedReason(chooseStatements(facts)));
  const failover = failoverToReport(failoversOf(summary), nodes);
  const ordinary = {
    ...NO_HEADLINE,
    ...statements,
    offers: chooseSuggestions(facts, failover),
    ...formingHeadline(facts, statements?.lead),
    failover,
    rollout: reportRollout(facts),
    hazards: summary.hazards ?? [],
    versionWarnings: versionWarnings(facts),
  };
  return { ...ordinary, ...labHeadline(facts, ordinary) };
}

function chooseStatements(facts: HeadlineFacts): StatementPair | null {
  // An outage that the workload causes comes and goes, so the headline states its cause instead.
  const downtime = isAboutLoad(facts.summary) ? null : downtimeOf(facts.summary);
  const split = splitBrainStatements(facts);
  if (downtime !== null && downtime.kind !== 'starting')
    return describeOutage(facts, downtime, split);
  const problem = clusterWideProblem(facts);
  return (
    split ??
    (problem && { lead: problem, support: null }) ??
    (downtime === null
      ? (describePendingFailover(facts) ?? describeLatestIncident(facts))
      : describeStartup(facts, downtime))
  );
}

function describeOutage(
  facts: HeadlineFacts,
  downtime: Downtime,
  split: StatementPair | null,
): StatementPair {
  const lead = outageStatement(facts, downtime);
  const support = withSplitBrain(explainOutage(facts, downtime), split?.lead);
  const loss = lossByDemotion(facts, downtime);
  if (loss !== null && split === null) return { lead: loss, support };
  // Neither a master's own limit nor an undetected failure can explain CLUSTERDOWN.
  const isUnrelated =
    OWN_LIMITS.has(downtime.reason) || (support.kind === 'wait' && isTimeoutStep(support.step));
  return {
    lead: isUnrelated && lead.kind === 'outage' ? { ...lead, isClusterDown: false } : lead,
    support,
  };
}

/** If clients fail only because their master was demoted, the writes that it lost matter more. */
function lossByDemotion(facts: HeadlineFacts, { cause, slots }: Downtime): Statement | null {
  if (cause?.id !== 'writtenReplica' || slots > 0 || cause.nodes.length !== 1) return null;
  const writes = unsafeWritesStatement(facts, changedAtUs(facts, cause.nodes[0] ?? -1));
  return writes?.kind === 'lost' ? writes : null;
}

/** A split brain replaces the explanation of an outage, but must not hide a blocked failover. */
function withSplitBrain(explanation: Statement, split: Statement | undefined): Statement {
  if (split?.kind !== 'splitBrain') return explanation;
  if (explanation.kind !== 'wait' || !isObstacle(explanation.step)) return split;
  return { ...split, blocked: { ...explanation, step: explanation.step } };
}

/** The sentence about wiped replicas already says that their master restarted empty. */
function withoutRepeatedReason(pair: StatementPair | null): StatementPair | null {
  if (pair?.lead.kind !== 'hazard' || pair.support?.kind !== 'lost') return pair;
  const { lead, support } = pair;
  const isRepeated = lead.hazard.id === 'wipedReplicas' && support.reason === 'emptyRestart';
  return isRepeated ? { lead, support: { ...support, reason: null } } : pair;
}

/** Nodes without slots never finish their startup, and a failed master can hold it up. */
function describeStartup(facts: HeadlineFacts, downtime: Downtime): StatementPair {
  const isHeldUp = downtime.reason === 'noOwner' || pendingFailovers(facts.summary).length > 0;
  const support = isHeldUp ? explainOutage(facts, downtime) : null;
  return { lead: { kind: 'starting', access: downtime.access }, support };
}
