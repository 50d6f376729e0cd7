/** Reads from the availability observer what clients cannot do now, and why. */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import {
  UNAVAILABLE_ERRORS,
  type Access,
  type Availability,
  type Outage,
  type OutageReason,
  type UnavailableShard,
} from '../../protocol/Availability.ts';
import type { ActiveCause, RunSummary } from '../../protocol/Summary.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { longestOutage, unavailableNow } from '../outcome.ts';

export interface Downtime {
  /**
   * `unmeasured` means that shards are unavailable, but no outage is counted, as for the writes of
   * a workload that only reads.
   */
  readonly kind: 'outage' | 'starting' | 'unmeasured';
  readonly access: Access;
  /** The most specific reason, the nodes to which it applies, and the error that clients get. */
  readonly reason: OutageReason;
  readonly nodes: readonly NodeIndex[];
  readonly error: string;
  /** The affected shards, without those that are down only as a consequence (CLUSTERDOWN). */
  readonly shards: readonly number[];
  /** The number of unavailable slots in those shards. It is 0 if only the clients are at fault. */
  readonly slots: number;
  /** The setting or state behind the reason, if one is known. */
  readonly cause: ActiveCause | null;
}

type Facts = Pick<RunSummary, 'availability' | 'causes' | 'nodes'>;
type Failing = Pick<Downtime, 'reason' | 'error' | 'slots'> &
  Pick<UnavailableShard, 'shard' | 'node'>;

/** Returns the ongoing outage that began first, or null if no outage is ongoing. */
export function ongoingOutage({ outages }: Availability): Outage | null {
  return longestOutage(outages.filter(({ isOver }) => !isOver));
}

/** Whether every shard has started and would serve a client, and no outage is ongoing. */
export function isFullyAvailable(availability: Availability): boolean {
  const { writes, reads, startupEndUs } = availability;
  return (
    writes.length + reads.length === 0 &&
    startupEndUs.every((endUs) => endUs >= 0) &&
    ongoingOutage(availability) === null
  );
}

/** Whether no slot can be used, and at least one master replies with CLUSTERDOWN. */
export function isClusterDown(availability: Availability): boolean {
  const shards = unavailableNow(availability);
  return slotsIn(shards) >= SLOT_COUNT && shards.some(({ reason }) => reason === 'clusterDown');
}

export function downtimeOf(summary: Facts): Downtime | null {
  const { availability } = summary;
  if (isFullyAvailable(availability)) return null;
  const inOutage = availability.outages.flatMap((outage) => failingIn(outage, availability));
  if (inOutage.length > 0) return describe('outage', availability.judgedBy, inOutage, summary);
  const { judgedBy, writes, reads } = availability;
  const isOther = unavailableNow(availability).length === 0 && writes.length + reads.length > 0;
  const access = isOther ? (writes.length > 0 ? 'writes' : 'reads') : judgedBy;
  const failing = availability[access].map((one) => ({
    ...one,
    error: UNAVAILABLE_ERRORS[one.reason],
  }));
  const isStarting = availability.startupEndUs.some((endUs) => endUs < 0);
  return describe(isStarting ? 'starting' : 'unmeasured', access, failing, summary);
}

function failingIn({ isOver, shard, phases }: Outage, availability: Availability): Failing[] {
  const phase = phases.at(-1);
  if (isOver || phase === undefined) return [];
  const slots = unavailableNow(availability).find((one) => one.shard === shard)?.slots ?? 0;
  return [{ ...phase, shard, slots }];
}

/** These reasons are usually the consequence of another shard's reason. */
const SECONDARY: readonly OutageReason[] = ['clusterDown', 'clientErrors', 'slowReplies'];

function describe(
  kind: Downtime['kind'],
  access: Access,
  all: readonly Failing[],
  summary: Facts,
): Downtime {
  const rankOf = ({ reason }: Failing): number => SECONDARY.indexOf(reason);
  const best = Math.min(...all.map(rankOf));
  const failing = all.filter((one) => rankOf(one) === best);
  const { reason = 'loading', error = '' } = failing[0] ?? {};
  const alike = failing.filter((one) => one.reason === reason && one.node >= 0);
  const nodes = [...new Set(alike.map(({ node }) => node))];
  const shards = failing.map(({ shard }) => shard);
  const cause = causeOf(reason, nodes, shards, summary);
  return { kind, access, reason, nodes, error, shards, slots: slotsIn(failing), cause };
}

function slotsIn(shards: readonly Pick<Failing, 'slots'>[]): number {
  return shards.reduce((sum, { slots }) => sum + slots, 0);
}

/** The causes that explain a reason in more detail. */
const CAUSES: Partial<Record<OutageReason, readonly ActiveCause['id'][]>> = {
  busy: ['busy', 'slowCommands', 'manyCommands'],
  notMaster: ['writtenReplica'],
  clusterDown: ['ownersForgotten', 'peersMoved', 'inMinority'],
  outOfMemory: ['outOfMemory'],
  diskError: ['misconfigured', 'aofStuck'],
  tooFewReplicas: ['tooFewReplicas'],
  wrongAddress: ['wrongAddress'],
  clientErrors: ['writtenReplica'],
  slowReplies: ['slowCommands', 'manyCommands'],
};

function causeOf(
  reason: OutageReason,
  nodes: readonly NodeIndex[],
  shards: readonly number[],
  summary: Facts,
): ActiveCause | null {
  const isAffected = (node: NodeIndex): boolean =>
    nodes.length > 0 ? nodes.includes(node) : shards.includes(summary.nodes[node]?.shard ?? -1);
  const ids = CAUSES[reason] ?? [];
  return summary.causes.find((one) => ids.includes(one.id) && one.nodes.some(isAffected)) ?? null;
}
