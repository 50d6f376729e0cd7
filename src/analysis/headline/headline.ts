/**
 * Chooses the UI's status headline, which describes what is happening, and suggests next actions.
 * The result holds message identifiers and numbers, which the UI turns into text. The headline
 * depends only on events, never on elapsed time.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import type {
  ClusterFailover,
  FailoverPhases,
  Merger,
  ActiveCause,
} from '../../protocol/Summary.ts';
import type { LinkFault, NodeIndex } from '../../protocol/WorldInput.ts';
import { failoverToReport } from './currentFailover.ts';
import type { FormStep } from './formCommands.ts';
import { migrationTopic, type SlotMove } from './moveHeadline.ts';
import type { Suggestion } from './suggestions.ts';
import { suggestionsOf } from './nextActions.ts';
import { sentinelCode } from './sentinelHeadline.ts';
import { hasUnservedKeys, isAnyClientRejected, isServing, silenceOf } from './service.ts';
import type { HeadlineCode } from './HeadlineCode.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import {
  hasMajorityOfSentinels,
  syncedReplicaOf,
  isMasterUp,
  isOut,
  isUp,
  replicaOf,
  type HeadlineNode,
} from './headlineNodes.ts';
import { outageDuringUs } from '../outcome.ts';

export interface Headline {
  readonly code: HeadlineCode | null;
  /** The failover that the headline describes. */
  readonly failover: FailoverPhases | null;
  /**
   * Duration of the client outage during the described failover, or null if the outage is ongoing.
   */
  readonly outageUs: number | null;
  /**
   * The node that the headline is about when it describes no failover. As a special case, when the
   * headline says that an old master has rejoined as a replica, this is the master that it now
   * replicates from.
   */
  readonly node: NodeIndex;
  /** The link fault that the headline is about if no node is down. */
  readonly fault: LinkFault | null;
  /** Why replicas are out of sync or masters reject writes, although no node is down. */
  readonly cause: ActiveCause | null;
  /** The slot migration in progress. */
  readonly move: SlotMove | null;
  readonly merger: Merger | null;
  /** Whether every master rejects commands during the failover, even for keys in its own slots. */
  readonly areAllMastersRejecting: boolean;
  /**
   * Whether some keys cannot be written even though the headline reports a recovery or a harmless
   * event.
   */
  readonly isPartlyUnserved: boolean;
  readonly offers: readonly Suggestion[];
}

export const NO_HEADLINE: Headline = {
  code: null,
  failover: null,
  outageUs: null,
  node: -1,
  fault: null,
  cause: null,
  move: null,
  merger: null,
  areAllMastersRejecting: false,
  isPartlyUnserved: false,
  offers: [],
};

const LINK_CODES = { cut: 'linkCut', slow: 'linkSlow', lossy: 'linkLossy' } as const;

/** Headlines that imply that every key is served. */
const REASSURING: ReadonlySet<HeadlineCode | null | undefined> = new Set<HeadlineCode>([
  'returned',
  'replaced',
  'promoted',
  'rejoined',
  'replicaDown',
  'sentinelDown',
  'slotless',
  'slotlessDown',
  'moving',
]);

export function chooseHeadline(facts: HeadlineFacts): Headline {
  const { failovers } = facts.summary;
  const step = failovers.length === 0 ? nextFormStep(facts) : null;
  if (step !== null) return formingHeadline(step, facts);
  const last = failoverToReport(failovers, facts.nodes);
  const isWaiting = last !== null && last.waitingFor !== null;
  const topic =
    clusterWideTopic(facts) ??
    (isWaiting
      ? null
      : (merging(facts, last) ??
        minorEventTopic(facts, last) ??
        activeCauseTopic(facts, last) ??
        moving(facts) ??
        timedOutHandover(facts, last))) ??
    aboutFailover(facts, last);
  // The `neverSynced` headline is too long to be followed by the extra "cluster is down" sentence.
  const isLong = topic.code === 'neverSynced';
  const isCurrentTopic = isWaiting && topic.failover === last;
  const areAllMastersRejecting = isCurrentTopic && !isLong && isClusterDown(facts.nodes);
  const isPartlyUnserved = REASSURING.has(topic.code) && hasUnservedKeys(facts);
  return {
    ...NO_HEADLINE,
    ...topic,
    areAllMastersRejecting,
    isPartlyUnserved,
    offers: suggestionsOf(facts, last),
  };
}

/**
 * Whether every master reports the cluster as down. By default, a single uncovered slot causes this
 * (cluster-require-full-coverage).
 */
function isClusterDown(nodes: readonly HeadlineNode[]): boolean {
  const owners = nodes.filter((node) => isMasterUp(node) && node.slots > 0);
  return owners.length > 0 && owners.every(({ isClusterOk }) => !isClusterOk);
}

const CLUSTER_WIDE: ReadonlySet<ActiveCause['stops']> = new Set([
  'trust',
  'replication',
  'agreement',
]);

/**
 * Returns the headline topic for a cluster-wide problem, such as a timeout that is too short. It
 * takes priority over failovers, because it explains why they happen.
 */
function clusterWideTopic({ summary, nodes }: HeadlineFacts): Topic | null {
  const cause = summary.causes.find(({ stops }) => CLUSTER_WIDE.has(stops));
  if (cause !== undefined) return topicOfCause(cause);
  const isGone = summary.causes.some(({ id }) => id === 'filesGone');
  return isGone && nodes.every(({ slots }) => slots === 0) ? { code: 'dissolved' } : null;
}

type Topic = Partial<
  Pick<Headline, 'code' | 'failover' | 'outageUs' | 'node' | 'fault' | 'cause' | 'move' | 'merger'>
>;

function aboutFailover(facts: HeadlineFacts, failover: FailoverPhases | null): Topic {
  if (failover !== null) {
    const cause = writeRejectionOf(facts, failover.master);
    const code = codeOf(failover, facts, cause !== null);
    // Look up the rejoined node's current master, because the replica that was promoted in this
    // failover may itself have been replaced since.
    const node = code === 'rejoined' ? (facts.nodes[failover.master]?.master ?? -1) : -1;
    const outageUs = outageDuringUs(facts.summary, failover);
    return { failover, outageUs, code, node, cause: code === 'replacedRefusing' ? cause : null };
  }
  const node = slotlessMaster(facts);
  if (node >= 0) return { node, code: isServed(facts.nodes) ? 'slotless' : 'slotsLost' };
  const isWhole = facts.nodes.every(({ state }) => isUp(state));
  if (!facts.wasBroken || !isWhole) return {};
  if (isAnyClientRejected(facts)) return { code: 'unsettled' };
  return { code: hasUnservedKeys(facts) ? 'unserved' : 'whole' };
}

/** Returns why a running node rejects writes, or null if it accepts them. */
function writeRejectionOf({ summary }: HeadlineFacts, node: NodeIndex): ActiveCause | null {
  const { causes } = summary;
  return causes.find(({ stops, nodes }) => stops === 'write' && nodes.includes(node)) ?? null;
}

/** Returns a master that joined a running cluster and has no slots yet, or -1. */
function slotlessMaster({ nodes, isCluster, formation }: HeadlineFacts): NodeIndex {
  if (!isCluster || formation !== null || nodes.every(({ slots }) => slots === 0)) return -1;
  return nodes.findIndex((node) => isMasterUp(node) && node.slots === 0);
}

/**
 * Whether running masters cover all slots. A master restarted without its files is a new node, so
 * its old slots are unserved although no node is suspected.
 */
function isServed(nodes: readonly HeadlineNode[]): boolean {
  const served = nodes.reduce((sum, node) => sum + (isMasterUp(node) ? node.slots : 0), 0);
  return served >= SLOT_COUNT;
}

/**
 * Returns the headline topic for a minor event, such as a replica going down, or null if there is
 * nothing to report. A minor event is one that triggers no failover. A link fault counts only if it
 * began after the fault that caused the last failover.
 */
function minorEventTopic(facts: HeadlineFacts, last: FailoverPhases | null): Topic | null {
  const { nodes, summary, isCluster } = facts;
  const fault = summary.faults.findLast(({ sinceUs }) => sinceUs > (last?.faultAtUs ?? -1));
  if (fault !== undefined) return { fault, code: LINK_CODES[fault.kind] };
  if (last !== null && isOut(nodes[last.master]?.state ?? ProcessState.up)) return null;
  // Skip cluster masters with slots. Their failure is always reported as a failover, even if no
  // replica is ever promoted.
  const node = nodes.findIndex(
    ({ state, isMaster, slots }) => isOut(state) && !(isMaster && isCluster && slots > 0),
  );
  if (node < 0) return null;
  if (nodes[node]?.isSentinel === true) return withoutSentinel(facts, last, node);
  if (nodes[node]?.isMaster !== true) {
    const master = nodes[node]?.master ?? -1;
    if (writeRejectionOf(facts, master) !== null) return null;
    if (isServing(facts, master)) return saturation(facts) ?? { node, code: 'replicaDown' };
    return activeCauseTopic(facts, last) ?? { node, code: 'replicaGone' };
  }
  if (isCluster) return saturation(facts) ?? { node, code: 'slotlessDown' };
  if (replicaOf(nodes, node) < 0) return { node, code: 'serverDown' };
  return {
    node,
    code: syncedReplicaOf(nodes, node) < 0 ? 'downWithoutReplica' : 'downWithReplica',
  };
}

/** A saturated server affects clients, so it matters more than a node that they do not use. */
function saturation({ summary }: HeadlineFacts): Topic | null {
  const cause = summary.causes.find(({ stops }) => stops === 'responsiveness');
  return cause === undefined ? null : topicOfCause(cause);
}

function withoutSentinel(
  facts: HeadlineFacts,
  last: FailoverPhases | null,
  node: NodeIndex,
): Topic {
  if (!hasMajorityOfSentinels(facts.nodes)) return { node, code: 'sentinelsFew' };
  return (
    activeCauseTopic(facts, last) ?? {
      node,
      code: isAnyClientRejected(facts) ? 'sentinelGone' : 'sentinelDown',
    }
  );
}

/**
 * Returns the headline topic for two clusters that have merged. It is shown until the next fault.
 */
function merging({ summary }: HeadlineFacts, last: FailoverPhases | null): Topic | null {
  const merger = summary.mergers.at(-1);
  const sinceUs = Math.max(last?.faultAtUs ?? -1, ...summary.faults.map((fault) => fault.sinceUs));
  return merger === undefined || sinceUs > merger.atUs ? null : { merger, code: 'merged' };
}

function moving({ summary }: HeadlineFacts): Topic | null {
  return migrationTopic(summary.operators, summary.openSlots);
}

/**
 * Returns a headline topic for a current problem that causes client errors. Problems on a replaced
 * master are skipped, because the failover headline better explains why that node rejects writes.
 */
function activeCauseTopic({ summary }: HeadlineFacts, last: FailoverPhases | null): Topic | null {
  // Until the failover's result has reached every node, some nodes still consider the slots
  // uncovered.
  const isPropagating = last?.by === 'cluster' && last.outcome === 'won' && last.spreadAtUs < 0;
  const replaced = last?.outcome === 'won' ? last.master : -1;
  const cause = summary.causes.find(
    ({ id, stops, nodes }) =>
      stops !== 'handover' &&
      (stops === 'program' || stops === 'link' || nodes.some((node) => node !== replaced)) &&
      !(isPropagating && (id === 'slotsUncovered' || id === 'inMinority')),
  );
  if (cause === undefined) return null;
  if (cause.id === 'filesGone') return { node: cause.nodes[0] ?? -1, code: 'slotsLost' };
  return topicOfCause(cause);
}

/** A manual failover that timed out is in the past, so any later failover replaces its headline. */
function timedOutHandover({ summary }: HeadlineFacts, last: FailoverPhases | null): Topic | null {
  const cause = summary.causes.find(({ stops }) => stops === 'handover');
  const orderedAtUs = summary.handovers.at(-1)?.orderedAtUs ?? -1;
  return cause === undefined || (last?.faultAtUs ?? -1) > orderedAtUs ? null : topicOfCause(cause);
}

/** Returns the headline that states a current problem. */
export function topicOfCause(cause: ActiveCause): Pick<Headline, 'code' | 'cause'> {
  // If the response time exceeds down-after-milliseconds, a Sentinel always times out. If it is
  // below that value, the Sentinel times out only occasionally, when it happens to be reconnecting.
  const isOccasional = cause.id === 'downAfterTooShort' && cause.have <= cause.need;
  return { cause, code: isOccasional ? 'timeoutTooShort' : CAUSE_CODES[cause.stops] };
}

const CAUSE_CODES = {
  trust: 'wronglyFailed',
  write: 'refusesWrites',
  redirect: 'misdirected',
  program: 'notServed',
  sync: 'outOfSync',
  replication: 'replicationCycle',
  agreement: 'sentinelsDisagree',
  responsiveness: 'saturated',
  link: 'linkDropping',
  busLink: 'busLinkDropping',
  handover: 'handoverTimedOut',
} as const;

const FORMING = { meet: 'notJoined', slots: 'noSlotsYet', replicas: 'unreplicated' } as const;

/**
 * CLUSTER REPLICATE fails until a node has learned of its master through gossip, so check whether
 * it is too early for that step. Once a node sees all slots as served, it knows all masters.
 */
function formingHeadline(step: FormStep, { nodes }: HeadlineFacts): Headline {
  const isEarly =
    step === 'replicas' && nodes.some(({ state, isClusterOk }) => !isOut(state) && !isClusterOk);
  return {
    ...NO_HEADLINE,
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

function codeOf(
  failover: FailoverPhases,
  { nodes, summary }: HeadlineFacts,
  isRefusing: boolean,
): HeadlineCode {
  if (failover.by === 'sentinels') {
    const known = sentinelCode(failover, nodes[failover.master], isRefusing);
    if (known !== null) return known;
  } else if (failover.waitingFor !== null) {
    const { kind } = failover.waitingFor;
    return kind === 'pfail'
      ? UNNOTICED[silenceOf(failover, nodes, summary.faults)]
      : codeOfWait(failover, kind);
  }
  if (failover.outcome !== 'won') return 'returned';
  const master = nodes[failover.master];
  if (master !== undefined && !isOut(master.state)) return codeOfReturned(master);
  return outageDuringUs(summary, failover) === null ? 'won' : 'replaced';
}

/**
 * Returns the headline for an old master that has been replaced but is running. If it is
 * partitioned, it has normally stopped serving clients by now, because it does so at about the time
 * that the other nodes mark it PFAIL.
 */
function codeOfReturned({ isMaster, isClusterOk, slots }: HeadlineNode): HeadlineCode {
  if (!isMaster) return 'rejoined';
  // A replaced master without slots must have restarted without its files. With its files, it would
  // still claim its slots until it learned of the failover.
  if (slots === 0) return 'emptied';
  return isClusterOk ? 'split' : 'minority';
}

type WaitKind = NonNullable<ClusterFailover['waitingFor']>['kind'];

const UNNOTICED = {
  dead: 'deadUnnoticed',
  cut: 'cutUnnoticed',
  silent: 'silentUnnoticed',
} as const;

function codeOfWait(
  { faultKind, waitingFor }: ClusterFailover,
  kind: Exclude<WaitKind, 'pfail'>,
): HeadlineCode {
  const isRefused = waitingFor !== null && waitingFor.denial !== null;
  if (kind === 'agreement') return faultKind === 'node.busy' ? 'suspectedBusy' : 'suspected';
  if (kind === 'schedule') return 'failed';
  if (kind === 'votes' && isRefused) return 'votesRefused';
  if (kind === 'blocked' && waitingFor?.syncProblem) return 'neverSynced';
  return kind;
}
