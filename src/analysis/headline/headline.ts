/**
 * Chooses the UI's status headline and its suggested actions. The headline states the present
 * first: an ongoing outage, then writes that are lost or at risk, then unsafe states, and only then
 * the last event. The result holds identifiers and numbers, which `sentences/headline` turns into
 * text.
 */
import type { Outage } from '../../protocol/Availability.ts';
import type { Hazard, LaggingReplica } from '../../protocol/Hazard.ts';
import type { ServerName } from '../../protocol/servers/serverNames.ts';
import type { ExposedMaster } from '../../protocol/Summary.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { failoverToReport } from './currentFailover.ts';
import { downtimeOf, isClusterDown, ongoingOutage, type Downtime } from './downtime.ts';
import { exposedMasters } from './exposedMasters.ts';
import type { FormStep } from './formCommands.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import { isOut } from './headlineNodes.ts';
import { longFullSync, type LongFullSync } from './longFullSync.ts';
import { suggestionsOf } from './nextActions.ts';
import { lastOutage, outageOfFailover, type PastOutage } from './pastOutage.ts';
import type { RestartNote } from './restartNotes.ts';
import type { RolloutReport } from './rolloutReport.ts';
import type { Suggestion } from './suggestions.ts';
import { chooseTopic, type HeadlineTopic } from './topics.ts';
import { versionWarnings, type VersionWarning } from './versionWarnings.ts';
import { withSupervisor } from './withSupervisor.ts';

export interface Headline extends HeadlineTopic, PastOutage {
  /** The ongoing outage that began first, or null if no outage is ongoing. */
  readonly outage: Outage | null;
  /** The failing commands and the reason, or null if every shard has started and is available. */
  readonly downtime: Downtime | null;
  /** Whether every master rejects commands, even for keys in its own slots. */
  readonly areAllMastersRejecting: boolean;
  /** The numbers of acknowledged writes that are lost and at risk. */
  readonly lost: number;
  readonly atRisk: number;
  readonly hazards: readonly Hazard[];
  readonly versionWarnings: readonly VersionWarning[];
  /** The earlier server to which a rollback is no longer possible, or null. */
  readonly noRollbackTo: ServerName | null;
  readonly exposed: readonly ExposedMaster[];
  /** The nodes that are down or paused, apart from those that the topic or the downtime names. */
  readonly alsoOut: readonly NodeIndex[];
  readonly lagging: LaggingReplica | null;
  readonly fullSync: LongFullSync | null;
  readonly rollout: RolloutReport | null;
  readonly restarts: readonly RestartNote[];
  readonly offers: readonly Suggestion[];
}

export const NO_HEADLINE: Headline = {
  code: null,
  failover: null,
  node: -1,
  fault: null,
  cause: null,
  move: null,
  merger: null,
  outageUs: null,
  clusterDownUs: 0,
  outage: null,
  downtime: null,
  areAllMastersRejecting: false,
  lost: 0,
  atRisk: 0,
  hazards: [],
  versionWarnings: [],
  noRollbackTo: null,
  exposed: [],
  alsoOut: [],
  lagging: null,
  fullSync: null,
  rollout: null,
  restarts: [],
  offers: [],
};

export function chooseHeadline(facts: HeadlineFacts): Headline {
  const { summary, nodes } = facts;
  const present = {
    ...NO_HEADLINE,
    ...presentOf(summary),
    versionWarnings: versionWarnings(facts),
  };
  const step = summary.failovers.length === 0 ? nextFormStep(facts) : null;
  if (step !== null) return { ...present, exposed: [], ...formingHeadline(step, facts) };
  const last = failoverToReport(summary.failovers, nodes);
  const headline = { ...present, ...chooseTopic(facts, last) };
  const complete = {
    ...headline,
    ...pastOutageOf(headline, summary),
    alsoOut: unnamedOutNodes(headline, facts),
    offers: suggestionsOf(facts, last),
  };
  return withSupervisor(complete, facts);
}

function presentOf(summary: HeadlineFacts['summary']): Partial<Headline> {
  const { availability, ledger, hazards = [], lagging = null } = summary;
  const rollback = summary.versions?.rollback;
  return {
    outage: ongoingOutage(availability),
    downtime: downtimeOf(summary),
    areAllMastersRejecting: isClusterDown(availability),
    lost: ledger.lost,
    atRisk: ledger.atRisk,
    hazards,
    noRollbackTo: rollback?.blockedBy.length ? rollback.to : null,
    exposed: exposedMasters(summary),
    lagging,
    fullSync: longFullSync(summary),
  };
}

function pastOutageOf(
  { failover, outage, code }: Headline,
  summary: HeadlineFacts['summary'],
): PastOutage | null {
  if (outage !== null) return null;
  if (failover !== null)
    return failover.waitingFor === null ? outageOfFailover(summary, failover) : null;
  return code === null || code === 'whole' || code === 'slotless' ? lastOutage(summary) : null;
}

function unnamedOutNodes(
  { node, failover, downtime, code }: Headline,
  { nodes }: HeadlineFacts,
): readonly NodeIndex[] {
  const subject = code === 'sentinelsFew' ? -1 : node;
  const named = new Set([subject, failover?.master, ...(downtime?.nodes ?? [])]);
  return nodes.flatMap(({ state }, at) => (isOut(state) && !named.has(at) ? [at] : []));
}

/**
 * Returns the headline without the measurements that change from one moment to the next. Its text
 * changes only when something new has happened.
 */
export function withoutMeasurements(headline: Headline): Headline {
  const { outage, lost, atRisk, lagging, fullSync, rollout, restarts } = headline;
  return {
    ...headline,
    outage: outage && { ...outage, toUs: outage.fromUs },
    lost: Math.sign(lost),
    atRisk: Math.sign(atRisk),
    lagging: lagging && { ...lagging, bytes: 0, us: 0 },
    fullSync: fullSync?.isOver === false ? { ...fullSync, lengthUs: 0 } : fullSync,
    rollout: rollout && { ...rollout, stalledUs: rollout.stalledUs && 0 },
    restarts: restarts.map((note) => ({ ...note, inUs: note.inUs && 0 })),
  };
}

const FORMING = { meet: 'notJoined', slots: 'noSlotsYet', replicas: 'unreplicated' } as const;

/**
 * CLUSTER REPLICATE fails until a node has learned of its master through gossip, so check whether
 * it is too early for that step. Once a node sees all slots as served, it knows all masters.
 */
function formingHeadline(step: FormStep, { nodes }: HeadlineFacts): Partial<Headline> {
  const isEarly =
    step === 'replicas' && nodes.some(({ state, isClusterOk }) => !isOut(state) && !isClusterOk);
  return {
    code: FORMING[step],
    offers: isEarly ? [] : [{ action: step, node: -1 }],
  };
}

function nextFormStep({ formation, nodes }: HeadlineFacts): FormStep | null {
  if (formation === null) return null;
  if (!formation.haveMet) return 'meet';
  if (nodes.every(({ slots }) => slots === 0)) return 'slots';
  return formation.wantReplicas && nodes.every(({ isMaster }) => isMaster) ? 'replicas' : null;
}
