/**
 * A frame holds the numbers that the UI draws. It is sent at most once per animation frame, in a
 * single ArrayBuffer that is transferred to the UI thread and back.
 *
 * The frame's sections are typed-array views on that buffer, and `readFrame` locates them from the
 * header. All values are in virtual µs, bytes or counts. Indices are node indices (see
 * `NodeSummary`).
 */
import type { Beliefs } from './Beliefs.ts';
import { SLOT_COUNT } from '../base/slotCount.ts';

export const FRAME_VERSION = 1;

/**
 * The largest node count that is treated as a small run. In a small run, the UI receives data for
 * each pair of nodes individually, and labels every node.
 */
export const FEW_NODES_MAX = 60;

/** Offsets into `header` (Float64). */
export const FrameHeader = {
  version: 0,
  nowUs: 1,
  nodeCount: 2,
  packetCount: 3,
  flowCount: 4,
  hasSlots: 5,
  hasBeliefs: 6,
  /**
   * The latest virtual time that has been simulated so far. It is later than `nowUs` after a
   * rewind.
   */
  headUs: 7,
  /**
   * Index of the node whose slot table this frame contains, or -1 if it contains the actual slot
   * ownership.
   */
  slotsSeenBy: 8,
  /** Recent speed, in virtual seconds per wall-clock second. */
  pace: 9,
  /** 1 if the simulation cannot keep up with the requested speed. */
  behind: 10,
  playing: 11,
  /** Messages of any kind sent in the last virtual second. */
  messagesPerSecond: 12,
  byteLength: 13,
  /** Index in `packets` of the next node-to-node packet to arrive, or -1 if there is none. */
  nextPacket: 14,
  /**
   * Length in 16-bit words of the `beliefs` section (each node's view of every other node) if it
   * uses the sparse format, or 0 if it holds the full matrix.
   */
  beliefWords: 15,
  size: 16,
} as const;

/** Offsets of one node's fields in a frame. Each node occupies `NodeField.size` Float64 values. */
export const NodeField = {
  /** A `ProcessState` value. */
  state: 0,
  /** The role that the node itself reports, as a `NodeRole` value. */
  role: 1,
  /** The node's master according to the node itself, or -1 if it has none or it is unknown. */
  master: 2,
  slots: 3,
  /** The node's own cluster_state: 1 for ok, 0 for fail. */
  clusterOk: 4,
  replOffset: 5,
  /** A replica's actual replication lag in bytes; 0 for a master. */
  lagBytes: 6,
  /** A replica's lag as time: the age in µs of the oldest write that it has not applied. */
  lagUs: 7,
  /** The state of the replication link, as a `ReplLink` value. */
  replLink: 8,
  /** An `ElectionPhase` value. */
  election: 9,
  electionScheduledAtUs: 10,
  electionStartsAtUs: 11,
  votes: 12,
  votesNeeded: 13,
  configEpoch: 14,
  currentEpoch: 15,
  keys: 16,
  opsPerSecond: 17,
  /**
   * Number of nodes that this node has marked PFAIL. For a Sentinel, the number of masters marked
   * SDOWN.
   */
  pfailSeen: 18,
  failSeen: 19,
  /** Fraction of one CPU used during the last virtual second, 0..1. */
  cpu: 20,
  usedMemory: 21,
  /** 1 for a replica that has synced with its master since it started, and so could be promoted. */
  hasCopy: 22,
  /**
   * 1 for a Cluster replica that would not start an election, because of a setting or because its
   * data is too old, or will be when its election is due.
   */
  isBarred: 23,
  /** In the state `killed`, the `ProcessEnd` that the process has recorded. */
  end: 24,
  /** 1 for a running node that was removed from its cluster. It reports itself as a master. */
  isRemoved: 25,
  size: 26,
} as const;

export const ProcessState = {
  up: 0,
  killed: 1,
  paused: 2,
  powerCut: 3,
  loading: 4,
  /** The run has just begun and the process has not started yet. */
  starting: 5,
  /** An operation has stopped the node for good, which is not a fault. */
  removed: 6,
} as const;
/** States of a process that has exited, leaving only its files. */
export const ENDED: readonly (number | undefined)[] = [
  ProcessState.killed,
  ProcessState.powerCut,
  ProcessState.removed,
];
export const NodeRole = { master: 0, replica: 1, sentinel: 2 } as const;
export const ReplLink = { none: 0, connecting: 1, handshake: 2, sync: 3, connected: 4 } as const;
export const ElectionPhase = { none: 0, delay: 1, votes: 2 } as const;

/**
 * One node's view of another node's state. It is stored in the low three bits of a cell in the
 * `beliefs` matrix. The bit with value 8 is set if the observing node's outgoing link to the other
 * node is connected.
 */
export const Belief = { unknown: 0, fine: 1, pfail: 2, fail: 3, handshake: 4, noaddr: 5 } as const;
export const BELIEF_MASK = 7;
export const BELIEF_LINKED = 8;

/**
 * Offsets of the fields of one packet in flight. Each packet occupies `PacketField.size` Float32
 * values.
 */
export const PacketField = {
  from: 0,
  to: 1,
  /** A `PacketKind` value. */
  kind: 2,
  /** The packet's progress, from 0 when it is sent to 1 on arrival. */
  progress: 3,
  /** 1 if the packet has a gossip entry flagged PFAIL or FAIL. */
  flagged: 4,
  bytes: 5,
  /** The node whose failure the packet reports or a Sentinel asks about, or -1. */
  about: 6,
  /** The time from sending to arrival. */
  travelUs: 7,
  /** 1 on the connection of a command that was typed in redis-cli. */
  isTyped: 8,
  size: 9,
} as const;

export const PacketKind = {
  ping: 0,
  pong: 1,
  meet: 2,
  fail: 3,
  voteRequest: 4,
  vote: 5,
  update: 6,
  replication: 7,
  request: 8,
  reply: 9,
  redirect: 10,
  error: 11,
  publish: 12,
  other: 13,
  /** A Sentinel's vote request to another Sentinel, and the vote in reply. */
  sentinelRequest: 14,
  sentinelVote: 15,
} as const;

/** The value of `from` or `to` when that end of a packet is a client. */
export const CLIENT_END = -1;

/**
 * Offsets of the fields of one flow, which aggregates the messages of one kind from one sender to
 * one receiver over the last virtual second. Each flow occupies `FlowField.size` Float32 values.
 */
export const FlowField = { from: 0, to: 1, kind: 2, perSecond: 3, size: 4 } as const;

export interface FrameView {
  readonly buffer: ArrayBuffer;
  readonly header: Float64Array;
  readonly nodes: Float64Array;
  readonly packets: Float32Array;
  readonly flows: Float32Array;
  /**
   * Every node's view of every other node, to be read with `beliefAt`. Empty unless the page has
   * subscribed to it.
   */
  readonly beliefs: Beliefs;
  /**
   * The owner's node index for each of the 16384 slots, or -1 if the slot is unassigned. Empty
   * unless the UI has subscribed to slot ownership.
   */
  readonly slots: Int16Array;
}

export interface FrameShape {
  readonly nodeCount: number;
  readonly packetCount: number;
  readonly flowCount: number;
  readonly hasBeliefs: boolean;
  readonly beliefWords?: number;
  readonly hasSlots: boolean;
}

/** Bytes needed for a frame of this shape; every section starts on a multiple of 8. */
export function frameByteLength(shape: FrameShape): number {
  return layout(shape).end;
}

/** Views on a buffer that is at least `frameByteLength(shape)` long. Sections are not cleared. */
export function frameViews(buffer: ArrayBuffer, shape: FrameShape): FrameView {
  const at = layout(shape);
  const { nodeCount: n, packetCount, flowCount } = shape;
  return {
    buffer,
    header: new Float64Array(buffer, 0, FrameHeader.size),
    nodes: new Float64Array(buffer, at.nodes, n * NodeField.size),
    packets: new Float32Array(buffer, at.packets, packetCount * PacketField.size),
    flows: new Float32Array(buffer, at.flows, flowCount * FlowField.size),
    beliefs: shape.beliefWords
      ? new Uint16Array(buffer, at.beliefs, shape.beliefWords)
      : new Uint8Array(buffer, at.beliefs, shape.hasBeliefs ? n * n : 0),
    slots: new Int16Array(buffer, at.slots, shape.hasSlots ? SLOT_COUNT : 0),
  };
}

/** Reads the shape from the header of a received buffer. */
export function readFrame(buffer: ArrayBuffer): FrameView {
  const header = new Float64Array(buffer, 0, FrameHeader.size);
  return frameViews(buffer, {
    nodeCount: header[FrameHeader.nodeCount] ?? 0,
    packetCount: header[FrameHeader.packetCount] ?? 0,
    flowCount: header[FrameHeader.flowCount] ?? 0,
    hasBeliefs: header[FrameHeader.hasBeliefs] === 1,
    beliefWords: header[FrameHeader.beliefWords] ?? 0,
    hasSlots: header[FrameHeader.hasSlots] === 1,
  });
}

function layout(shape: FrameShape) {
  const { nodeCount: n, packetCount, flowCount, hasBeliefs, beliefWords = 0, hasSlots } = shape;
  const nodes = FrameHeader.size * 8;
  const packets = nodes + n * NodeField.size * 8;
  const flows = packets + align8(packetCount * PacketField.size * 4);
  const beliefs = flows + align8(flowCount * FlowField.size * 4);
  const slots = beliefs + (hasBeliefs ? align8(beliefWords * 2 || n * n) : 0);
  const end = slots + (hasSlots ? SLOT_COUNT * 2 : 0);
  return { nodes, packets, flows, beliefs, slots, end };
}

function align8(bytes: number): number {
  return (bytes + 7) & ~7;
}

/** The playback state that the caller supplies, because the engine does not track it. */
export interface FrameClock {
  readonly headUs: number;
  readonly pace: number;
  readonly behind: boolean;
  readonly playing: boolean;
}

/** A process has `exited` if it shut down or failed by itself. After `lostPower`, its machine has power again. */
export const ProcessEnd = { killed: 0, exited: 1, lostPower: 2 } as const;
