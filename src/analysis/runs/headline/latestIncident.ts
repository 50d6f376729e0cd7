/** Describes a deployment whose shards are all available, by the outcome of its latest incident. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { outagesOf } from '../outcome.ts';
import { longestOutage } from '../../../model/protocol/failover/outages.ts';
import { failoverIncidents } from './failoverIncidents.ts';
import { faultIncidents } from './faultIncidents.ts';
import { isWhole, type HeadlineFacts } from './HeadlineFacts.ts';
import type { Incident } from './Incident.ts';
import { latestResync } from './latestResync.ts';
import { longFullSync } from './longFullSync.ts';
import { unfinishedJob } from './moveHeadline.ts';
import { operationIncidents } from './operationIncidents.ts';
import {
  activeProblem,
  dataWarning,
  failedHandover,
  slotlessMaster,
  greatestDanger,
} from './problemStatements.ts';
import type { Statement, StatementPair } from './Statement.ts';
import { hasUnsafeState } from './toneOf.ts';
import { noLossStatement, unsafeWritesStatement } from './writesStatement.ts';
import { listHotspots, stallDuring } from './loadStatements.ts';
import type { LoadProblem } from '../../../model/protocol/Load.ts';
import { listPendingOperations } from './operationReport.ts';
import { pastOutage } from './pastOutage.ts';

/** A lasting problem has no known start, so it becomes the lead once the latest incident is this old. */
const RECENT_US = 15 * SECOND_US;
/** Clients can fail briefly after an incident's last step, for example when they are redirected. */
const AFTERMATH_US = SECOND_US;
/** An incident that is over precedes a problem of the workload for this long. */
const BEFORE_LOAD_US = 5 * SECOND_US;

export function describeLatestIncident(facts: HeadlineFacts): StatementPair | null {
  const latest = latestIncident(facts);
  const [problem] = facts.summary.load.problems;
  if (problem !== undefined) return describeLoad(facts, problem, latest);
  const atUs = latest?.atUs ?? -Infinity;
  return describeIncident(facts, laterOutage(facts, atUs) ?? laterRepair(facts, atUs) ?? latest);
}

/** A fault, an operation or a danger to the data keeps the lead, and the load then supports it. */
function describeLoad(
  facts: HeadlineFacts,
  problem: LoadProblem,
  latest: Incident | null,
): StatementPair {
  // The slots are uneven for as long as an operation is moving them.
  const isMoving =
    'imbalance' in problem &&
    problem.imbalance?.kind === 'slots' &&
    listPendingOperations(facts.summary).length > 0;
  const load: Statement = {
    kind: 'load',
    problem: isMoving ? { ...problem, imbalance: null } : problem,
  };
  const isRecent = latest !== null && facts.summary.nowUs - latest.atUs < BEFORE_LOAD_US;
  const incident = isRecent || !isWhole(facts) ? describeIncident(facts, latest) : null;
  const isUnsafe = incident?.support?.kind === 'lost' || incident?.support?.kind === 'atRisk';
  if (incident !== null && isRecent && isUnsafe) return incident;
  const lead = incident?.lead ?? activeProblem(facts) ?? dataWarning(facts);
  const isScaleModel = facts.summary.load.serverSize === 'small';
  return lead === null
    ? { lead: load, support: { kind: 'loadReason', problem, isScaleModel } }
    : { lead, support: load };
}

function describeIncident(facts: HeadlineFacts, incident: Incident | null): StatementPair | null {
  const problem = activeProblem(facts);
  const isRecent = incident !== null && facts.summary.nowUs - incident.atUs < RECENT_US;
  const unsafeWrites = unsafeWritesStatement(facts, incident?.sinceUs ?? 0);
  if (incident === null || (problem !== null && !isRecent)) {
    const lead = problem ?? dataWarning(facts) ?? describeQuietRun(facts);
    if (lead !== null) return { lead, support: unsafeWrites };
    return unsafeWrites && { lead: unsafeWrites, support: null };
  }
  const { lead, support, detail } = incident;
  const warning = dataWarning(facts);
  if (warning !== null && isWipe(lead, warning, unsafeWrites))
    return { lead: warning, support: unsafeWrites };
  const candidates = [support, unsafeWrites, problem, warning];
  const isNew = (one: Statement | null | undefined): boolean =>
    Boolean(one) && one?.kind !== lead.kind;
  const urgent = candidates.find(isNew);
  // The fault has caused no outage yet, so what a further failure would cause matters more.
  const danger = !urgent && detail?.kind === 'available' ? greatestDanger(facts) : null;
  if (danger !== null) return { lead: danger, support: lead };
  // These statements only say that nothing is wrong, so a replica's resync says more.
  const isPlain = detail?.kind === 'available' || (lead.kind === 'allUp' && !detail);
  const resync = isPlain ? latestResync(facts.summary, incident.atUs) : null;
  return { lead, support: urgent ?? resync ?? [detail].find(isNew) ?? null };
}

/** Describes a deployment that has no incident and no problem. */
function describeQuietRun(facts: HeadlineFacts): Statement | null {
  return (
    unfinishedJob(facts) ?? slotlessMaster(facts) ?? allUp(facts) ?? listHotspots(facts)[0] ?? null
  );
}

/** If a master came back empty and wiped its replicas, that matters more than the length of the outage. */
function isWipe(lead: Statement, warning: Statement, writes: Statement | null): boolean {
  return (
    (lead.kind === 'returned' || lead.kind === 'recovered') &&
    warning.kind === 'hazard' &&
    warning.hazard.id === 'wipedReplicas' &&
    writes?.kind === 'lost' &&
    writes.reason === 'emptyRestart'
  );
}

/** If several incidents have the same time, the first in the list is chosen. */
export function latestIncident(facts: HeadlineFacts): Incident | null {
  const [latest = null] = [
    ...operationIncidents(facts),
    ...failoverIncidents(facts),
    ...faultIncidents(facts),
  ].toSorted((a, b) => b.atUs - a.atUs);
  return latest;
}

/** An outage that ended without a failover: after a restart, a heal or a change of configuration. */
function laterOutage(facts: HeadlineFacts, afterUs: number): Incident | null {
  const { summary } = facts;
  const outages = outagesOf(summary);
  const last = outages.toSorted((a, b) => a.toUs - b.toUs).at(-1);
  // Shards that were down together had one outage.
  const outage = longestOutage(outages.filter(({ toUs }) => toUs >= (last?.fromUs ?? 0)));
  if (last === undefined || last.endsInShutdown || outage === null) return null;
  const { repairedAtUs } = summary.recent;
  const isRepaired = repairedAtUs > afterUs && repairedAtUs >= outage.fromUs;
  // Clients that send few commands may learn of a failover only after many seconds.
  const isOfClients = outage.phases.every(({ reason }) => reason === 'clientErrors');
  const isOwn = isRepaired || outage.fromUs > afterUs + (isOfClients ? RECENT_US : AFTERMATH_US);
  if (!isOwn || last.toUs < Math.max(afterUs, repairedAtUs)) return null;
  const blocked = outage.phases.find(({ reason }) => reason === 'busy')?.node ?? -1;
  const access = summary.availability.judgedBy;
  return {
    lead: { kind: 'recovered', access, ...pastOutage(outage) },
    atUs: last.toUs,
    sinceUs: outage.fromUs,
    detail:
      stallDuring(facts, blocked, outage.fromUs, outage.toUs) ??
      noLossStatement(facts, outage.fromUs),
  };
}

/** The repair of the last fault, if that fault caused neither an outage nor a failover. */
function laterRepair(facts: HeadlineFacts, afterUs: number): Incident | null {
  const atUs = facts.summary.recent.repairedAtUs;
  if (atUs < 0 || atUs <= afterUs || !isWhole(facts)) return null;
  const lead = activeProblem(facts) ?? failedHandover(facts) ?? dataWarning(facts) ?? allUp(facts);
  return lead && { lead, atUs, sinceUs: atUs, detail: fullSyncAfter(facts, lead) };
}

function fullSyncAfter({ summary }: HeadlineFacts, lead: Statement): Statement | null {
  const sync = longFullSync(summary);
  if (sync === null) return null;
  const cause = lead.kind === 'cause' ? lead.cause : null;
  const followsFailure = cause?.id === 'outputOverflow' && cause.nodes[0] === sync.node;
  return { kind: 'fullSync', sync, ...(followsFailure && { followsFailure }) };
}

function allUp(facts: HeadlineFacts): Statement | null {
  const isSafe = facts.wasBroken && isWhole(facts) && !hasUnsafeState(facts.summary);
  return isSafe ? { kind: 'allUp' } : null;
}
