/** Lists the finished failovers whose results still hold. */
import { failoversOf, handoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { UNAVAILABLE_ERRORS } from '../../../model/protocol/Availability.ts';
import type { FailoverPhases, ManualFailover } from '../../../model/protocol/failover/Failover.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { outagesOf } from '../outcome.ts';
import { outageDuring } from '../../../model/protocol/failover/failoverOutcome.ts';
import { pastOutage, withOtherShards } from './pastOutage.ts';
import { hasAutomaticFailover, isClusterOkAt, type HeadlineFacts } from './HeadlineFacts.ts';
import { isMasterUp, isOut, isUp } from './headlineNodes.ts';
import { changedAtUs, type Incident } from './Incident.ts';
import { failedHandover } from './problemStatements.ts';
import { acceptsWrites, claimantOf } from '../ownership.ts';
import type { PastOutage, Statement } from './Statement.ts';
import { noLossStatement, writesAtRiskBeside } from './writesStatement.ts';
import { stallBefore } from './loadStatements.ts';

type Outcome = Omit<Incident, 'sinceUs'>;

export function failoverIncidents(facts: HeadlineFacts): readonly Incident[] {
  const failovers = failoversOf(facts.summary);
  const handovers = handoversOf(facts.summary);
  // A node that was promoted again since its failover is no longer the old master of that failover.
  const lastOf = new Map<NodeIndex, FailoverPhases>();
  for (const failover of failovers)
    lastOf.set(failover.master, failover).set(failover.winner, failover);
  const incidents = [
    ...failovers.flatMap((failover) => {
      const outcome = lastOf.get(failover.master) === failover ? outcomeOf(facts, failover) : null;
      if (outcome === null) return [];
      const stall = stallBefore(facts, failover);
      return {
        ...outcome,
        ...(stall && { detail: stall }),
        sinceUs: startOf(facts, failover, outcome),
      };
    }),
    ...handovers.slice(-1).flatMap((handover) => handedOver(facts, handover)),
    ...promotionsByHand(facts),
  ];
  return incidents.map((one) => ({ detail: noLossStatement(facts, one.sinceUs), ...one }));
}

/** If an old master comes back after another failover, the losses until then belong to other incidents. */
function startOf({ summary }: HeadlineFacts, failover: FailoverPhases, { atUs }: Outcome): number {
  const { wonAtUs, faultAtUs } = failover;
  const isInterrupted = failoversOf(summary).some(
    (other) => wonAtUs >= 0 && other.faultAtUs > wonAtUs && other.faultAtUs < atUs,
  );
  return isInterrupted ? atUs : faultAtUs;
}

function outcomeOf(facts: HeadlineFacts, failover: FailoverPhases): Outcome | null {
  if (failover.outcome === 'won') return outcomeOfPromotion(facts, failover);
  const { master: node, faultKind, faultAtUs } = failover;
  if (failover.outcome !== 'returned' || !isMasterUp(facts.nodes[node])) return null;
  const outage = withOtherShards(
    outageDuring(facts.summary, failover),
    facts.summary.availability.outages,
  );
  const { faults, recent } = facts.summary;
  const healedAtUs = faultKind === 'fault.cut' && faults.length === 0 ? recent.repairedAtUs : -1;
  const atUs = Math.max(faultAtUs, changedAtUs(facts, node), healedAtUs);
  const lead = { kind: 'returned', node, ...outage } as const;
  const hasFailed = faultKind !== 'sentinel.event' || outage.outageUs !== null;
  if (hasFailed || failover.by !== 'sentinels') return { lead, atUs };
  // The master did not come back, because only a Sentinel's suspicion or a command began this failover.
  const abort = failover.isForced ? failover.lastAbort : null;
  return abort === null ? null : { lead: { ...lead, abort }, atUs };
}

/** The outcome depends on the old master's current state and role. */
function outcomeOfPromotion(facts: HeadlineFacts, failover: FailoverPhases): Outcome | null {
  const { master: node, winner, wonAtUs, isForced } = failover;
  const old = facts.nodes[node];
  if (old === undefined) return null;
  if (failover.by === 'sentinels' && failover.needlessCause !== null && isUp(old.state))
    return { lead: { kind: 'needless', failover }, atUs: wonAtUs, detail: null };
  const outage = pastOutage(outageDuring(facts.summary, failover));
  const lead: Statement = { kind: 'replaced', master: node, winner, isManual: isForced, ...outage };
  const replaced = isLeading(facts, winner) ? { lead, atUs: wonAtUs } : null;
  if (!isUp(old.state)) return replaced;
  const atUs = Math.max(wonAtUs, changedAtUs(facts, node));
  if (!old.isMaster) {
    if (old.master < 0) return replaced;
    const isHandover = isForced && !failover.hasMasterEnded && old.master === winner;
    if (isHandover && replaced !== null) return { ...replaced, atUs };
    return { lead: { kind: 'rejoined', node, master: old.master }, atUs };
  }
  // With its files, a replaced master would still claim its slots until it learned of the failover.
  if (facts.isCluster && old.slots === 0) return { lead: { kind: 'emptied', node }, atUs };
  // An old master that has since been given other slots is no longer replaced.
  if (facts.isCluster && isLeading(facts, node)) return null;
  if (replaced === null || acceptsWrites(facts.summary, node)) return replaced;
  return { ...replaced, atUs, support: rejectionOf(facts, node) };
}

function isLeading({ nodes, summary }: HeadlineFacts, winner: NodeIndex): boolean {
  return isMasterUp(nodes[winner]) && claimantOf(summary, winner)?.standing === 'current';
}

/** A reason such as a full disk also explains the failover, unlike the cluster's own state. */
function rejectionOf(facts: HeadlineFacts, node: NodeIndex): Statement | null {
  const { summary } = facts;
  const risk = writesAtRiskBeside(facts, [node]);
  const cause = summary.causes.find((one) => one.stops === 'write' && one.nodes[0] === node);
  if (cause !== undefined && isClusterOkAt(facts, node) && risk.atRisk === 0)
    return { kind: 'cause', cause, isOfOldMaster: true };
  // A blocked master rejects nothing, and executes the writes later.
  const refusal = claimantOf(summary, node)?.refusal;
  return refusal && UNAVAILABLE_ERRORS[refusal]
    ? { kind: 'oldMasterRejects', node, ...risk }
    : null;
}

/** A manual failover of a running master has no other record. */
function handedOver(facts: HeadlineFacts, handover: ManualFailover): readonly Incident[] {
  const {
    master,
    replica: winner,
    orderedAtUs: sinceUs,
    wonAtUs,
    releasedAtUs,
    timedOut,
  } = handover;
  const failure = failedHandover(facts);
  if (timedOut !== undefined && failure !== null)
    return [{ lead: failure, atUs: timedOut.atUs, sinceUs, detail: null }];
  if (wonAtUs < 0 || !isLeading(facts, winner)) return [];
  const outage = outageAround(facts, winner, wonAtUs);
  const lead = { kind: 'replaced', master, winner, isManual: true, ...outage } as const;
  return [{ lead, atUs: Math.max(wonAtUs, releasedAtUs), sinceUs }];
}

/** Returns the outage that a node's shard had at the time of its promotion, if any. */
function outageAround({ summary }: HeadlineFacts, node: NodeIndex, atUs: number): PastOutage {
  const outage = outagesOf(summary).findLast(
    ({ shard, fromUs, toUs }) =>
      shard === summary.nodes[node]?.presentShard && fromUs <= atUs && toUs >= atUs,
  );
  return pastOutage(outage);
}

/** In plain replication, a replica that an operator has promoted replaces a master that is down. */
function promotionsByHand(facts: HeadlineFacts): readonly Incident[] {
  if (hasAutomaticFailover(facts)) return [];
  const { summary, nodes } = facts;
  return summary.ownership.flatMap(({ claimants }) =>
    claimants.flatMap(({ node: winner, promotion }) => {
      const master = promotion?.wasMasterOut ? promotion.replaced : -1;
      if (!isOut(nodes[master]?.state ?? -1) || !isLeading(facts, winner)) return [];
      const atUs = changedAtUs(facts, winner);
      const outage = outageAround(facts, winner, atUs);
      const lead = { kind: 'replaced', master, winner, isManual: false, ...outage } as const;
      const sinceUs = changedAtUs(facts, master);
      return atUs < sinceUs ? [] : { lead, atUs, sinceUs };
    }),
  );
}
