/**
 * The record of the availability observer (`observers/availability`), to which the workload's clients
 * add their failures (`interruptions.ts`). No simulated process reads it.
 */
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import type {
  Access,
  OutagePhase,
  UnavailableReason,
} from '../../../model/protocol/Availability.ts';
import type { WorkloadSetup } from '../../../model/protocol/RunSetup.ts';

/** The state of a node at the observer's last review. */
export interface NodeRecord {
  /** Why the node would not serve the kind of command that decides about outages, or null. */
  refusal: UnavailableReason | null;
  /** The slots that the node claims, as pairs of the first slot and the slot after the last. */
  claims: readonly number[];
  // The values with which the claims and the address were last checked, and a checksum of the
  // open slots.
  incarnation: number;
  slotCount: number;
  slotSet: number;
  address: number;
  endpointType: string;
  openSlots: number;
}

/** Consecutive slots that the same nodes claim. */
export interface ClaimedSegment {
  readonly first: number;
  readonly last: number;
  /** The shard of the node that last served these slots. It does not change during an outage. */
  shard: number;
  /** The nodes that claim the slots, with the greatest config epoch first. */
  readonly nodes: readonly number[];
}

/** Why one instance of the clients cannot use a shard, or null if it can. */
export type InstanceView = { readonly reason: UnavailableReason; readonly node: number } | null;

export interface ShardPhase extends OutagePhase {
  /** The view of each instance of the clients. Absent if they all have the phase's own reason. */
  readonly views?: readonly InstanceView[];
}

/** A period with one reason. The periods of one instance that overlap or touch form an outage. */
export interface OutagePeriod extends ShardPhase {
  readonly shard: number;
  /** The instance whose commands failed or waited. Absent unless there were several instances. */
  readonly instance?: number;
  readonly toUs: number;
  /** Whether a simulated command got an error reply, or its client gave up on it. */
  readonly hasFailedCommand?: boolean;
}

export interface ShardRecord {
  /** The current reason why the shard is unavailable, or null if it is available or starting. */
  open: ShardPhase | null;
  /** The end and the start of the latest period in which the shard was unavailable, or 0. */
  availableSinceUs: number;
  unavailableSinceUs: number;
  /** The end of the startup, or -1 while the shard is starting. */
  startupEndUs: number;
  /** Until this time, the errors of clients that are still looking for the master extend the startup. */
  graceEndUs: number;
  /** The reasons for which the shard has been starting. They become an outage if it takes too long. */
  startupPhases: readonly ShardPhase[];
}

export interface AvailabilityState {
  readonly nodes: NodeRecord[];
  readonly shards: ShardRecord[];
  /** The segments in ascending order. Together they cover all slots. */
  segments: readonly ClaimedSegment[];
  /** The nodes that are in the middle of long work, each with the time at which it began. */
  readonly blockedSinceUs: Map<number, number>;
  /** The masters that give clients an address for themselves at which they do not listen. */
  readonly misannounced: Set<number>;
  /** When the startup began, which in a cluster needs claimed slots, or -1 if it has not. */
  startupFromUs: number;
  /** The time by which every shard must have started, or Infinity if no shard is waiting for it. */
  startupDueUs: number;
  /** The value of `World.traceSeq` at the last review. */
  traceSeq: number;
  /** The finished periods. */
  ended: OutagePeriod[];
  /** The latest end of a period that was dropped from `ended`. */
  completeFromUs: number;
}

declare module '../kernel/World.ts' {
  interface World {
    availability: AvailabilityState;
  }
}

/** @param slotShard the initial shard of each slot */
export function createAvailability(slotShard: Uint16Array): AvailabilityState {
  const segments = initialSegments(slotShard);
  const shards = segments.reduce((most, { shard }) => Math.max(most, shard), 0) + 1;
  return {
    nodes: [],
    shards: Array.from({ length: shards }, startingShard),
    segments,
    blockedSinceUs: new Map(),
    misannounced: new Set(),
    startupFromUs: -1,
    startupDueUs: Infinity,
    traceSeq: -1,
    ended: [],
    completeFromUs: 0,
  };
}

/** The segments of a run in which no node has claimed a slot yet. */
function initialSegments(slotShard: Uint16Array): readonly ClaimedSegment[] {
  const segments: ClaimedSegment[] = [];
  for (let first = 0, last = 0; first < SLOT_COUNT; first = ++last) {
    const shard = slotShard[first] as number;
    while (slotShard[last + 1] === shard) last++;
    segments.push({ first, last, shard, nodes: [] });
  }
  return segments;
}

/** The kind of command by which a workload's outages are judged. */
export function accessOf({ clients, readPercent, replay, traffic }: WorkloadSetup): Access {
  if (traffic?.fillsOnMiss === true) return 'writes';
  return readPercent === 100 && clients > 0 && replay === null ? 'reads' : 'writes';
}

export function segmentOf(segments: readonly ClaimedSegment[], slot: number): ClaimedSegment {
  let low = 0;
  for (let high = segments.length - 1; low < high;) {
    const middle = (low + high) >> 1;
    if ((segments[middle] as ClaimedSegment).last < slot) low = middle + 1;
    else high = middle;
  }
  return segments[low] as ClaimedSegment;
}

export function startedShard(atUs = 0): ShardRecord {
  return {
    open: null,
    availableSinceUs: atUs,
    unavailableSinceUs: atUs,
    startupEndUs: atUs,
    graceEndUs: 0,
    startupPhases: [],
  };
}

export function startingShard(): ShardRecord {
  return { ...startedShard(), startupEndUs: -1 };
}
