/** Chooses the event or the problem that the headline describes after the present state. */
import { ProcessState } from '../../protocol/Frame.ts';
import { nodesAtRisk } from '../../protocol/servers/nodesAtRisk.ts';
import type { ActiveCause, FailoverPhases, Merger } from '../../protocol/Summary.ts';
import type { LinkFault, NodeIndex } from '../../protocol/WorldInput.ts';
import { isFullyAvailable } from './downtime.ts';
import { codeOfFailover } from './failoverCode.ts';
import type { HeadlineCode } from './HeadlineCode.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import {
  hasMajorityOfSentinels,
  syncedReplicaOf,
  isMasterUp,
  isOut,
  isUp,
  replicaOf,
} from './headlineNodes.ts';
import { migrationTopic, type SlotMove } from './moveHeadline.ts';
import { hasUnsafeState } from './toneOf.ts';

export interface HeadlineTopic {
  readonly code: HeadlineCode | null;
  /** The failover that the headline describes. */
  readonly failover: FailoverPhases | null;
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
}

type Topic = Partial<HeadlineTopic>;

const LINK_CODES = { cut: 'linkCut', slow: 'linkSlow', lossy: 'linkLossy' } as const;

/** @param last the failover to report, if any */
export function chooseTopic(facts: HeadlineFacts, last: FailoverPhases | null): Topic {
  const isWaiting = last !== null && last.waitingFor !== null;
  return (
    clusterWideTopic(facts) ??
    (isWaiting
      ? null
      : (merging(facts, last) ??
        minorEventTopic(facts, last) ??
        activeCauseTopic(facts, last) ??
        moving(facts) ??
        timedOutHandover(facts, last))) ??
    aboutFailover(facts, last)
  );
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

function aboutFailover(facts: HeadlineFacts, failover: FailoverPhases | null): Topic {
  const { availability } = facts.summary;
  if (failover !== null) {
    const cause = writeRejectionOf(facts, failover.master);
    const code = codeOfFailover(failover, facts, cause !== null);
    // Look up the rejoined node's current master, because the replica that was promoted in this
    // failover may itself have been replaced since.
    const node = code === 'rejoined' ? (facts.nodes[failover.master]?.master ?? -1) : -1;
    return { failover, code, node, cause: code === 'replacedRefusing' ? cause : null };
  }
  const node = slotlessMaster(facts);
  // A master restarted without its files is a new node, so its old slots have no owner.
  const hasLostSlots = availability.writes.some(({ reason }) => reason === 'noOwner');
  if (node >= 0) return { node, code: hasLostSlots ? 'slotsLost' : 'slotless' };
  const isWhole =
    facts.nodes.every(({ state }) => isUp(state)) && facts.summary.faults.length === 0;
  const isSafe = isFullyAvailable(availability) && !hasUnsafeState(facts.summary);
  return facts.wasBroken && isWhole && isSafe ? { code: 'whole' } : {};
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
 * Returns the headline topic for a minor event, such as a replica going down, or null if there is
 * nothing to report. A minor event is one that triggers no failover. A link fault counts only if it
 * began after the fault that caused the last failover. A node that is down matters more than a slow
 * or lossy link.
 */
function minorEventTopic(facts: HeadlineFacts, last: FailoverPhases | null): Topic | null {
  const faults = facts.summary.faults.filter(({ sinceUs }) => sinceUs > (last?.faultAtUs ?? -1));
  const fault = faults.at(-1);
  const ofLink = fault === undefined ? null : { fault, code: LINK_CODES[fault.kind] };
  return fault?.kind === 'cut' ? ofLink : (nodeDownTopic(facts, last) ?? ofLink);
}

function nodeDownTopic(facts: HeadlineFacts, last: FailoverPhases | null): Topic | null {
  const { nodes, isCluster, summary } = facts;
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
    if (isMasterUp(nodes[master]) && isFullyAvailable(summary.availability))
      return saturation(facts) ?? { node, code: 'replicaDown' };
    return activeCauseTopic(facts, last) ?? { node, code: 'replicaGone' };
  }
  if (isCluster) return saturation(facts) ?? { node, code: 'slotlessDown' };
  // The other topics suggest promoting a replica, or say that it has never synced.
  const emptied = nodesAtRisk(summary.versions, 'emptiedReplicas');
  if (replicaOf(nodes, node) < 0 || emptied.some((one) => nodes[one]?.master === node))
    return { node, code: 'serverDown' };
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
      code: isFullyAvailable(facts.summary.availability) ? 'sentinelDown' : 'sentinelGone',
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
export function topicOfCause(cause: ActiveCause): Pick<HeadlineTopic, 'code' | 'cause'> {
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
