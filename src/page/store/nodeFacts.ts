/**
 * The slowly changing fields of each node (state, role, slots…). They are copied from the worker's
 * latest state snapshot (frame) whenever a run summary arrives, so that both describe the same
 * time. Lists, labels and buttons render from this store; lag and rates are drawn directly from the
 * snapshots.
 */
import { ENDED, NodeField, ProcessState } from '../../model/protocol/Frame.ts';
import { readFacts, type NodeFacts } from '../../analysis/runs/headline/readFacts.ts';
import type { RunSession } from './session/session.ts';
import { createRunStore, perRun } from './session/scoped.ts';
import { useScopedStore } from './session/context.ts';

export { readFacts, type NodeFacts };

export type RoleWord = 'sentinel' | 'master' | 'replica' | 'wasMaster' | 'wasReplica' | 'removed';

/** Returns the role that the node itself reports, or its last role if it is not running. */
export function roleOf(facts: NodeFacts | null): RoleWord {
  if (facts?.isSentinel) return 'sentinel';
  if (facts?.isRemoved) return 'removed';
  const isGone = ENDED.includes(facts?.state);
  if (facts?.isMaster) return isGone ? 'wasMaster' : 'master';
  return isGone ? 'wasReplica' : 'replica';
}

export function isRunningMaster(facts: NodeFacts | null | undefined): boolean {
  return facts?.state === ProcessState.up && facts.isMaster;
}

export type NodeShape = 'disc' | 'ring' | 'killed' | 'paused' | 'powerCut';

/**
 * Returns the node's shape in lists, matching the topology view. Only running masters of the
 * deployment are drawn as discs.
 */
export function shapeOf(facts: NodeFacts | null): NodeShape {
  if (facts?.state === ProcessState.killed) return 'killed';
  if (facts?.state === ProcessState.paused) return 'paused';
  if (facts?.state === ProcessState.powerCut) return 'powerCut';
  return isRunningMaster(facts) && !facts?.isRemoved ? 'disc' : 'ring';
}

const FIELDS = [
  NodeField.state,
  NodeField.end,
  NodeField.role,
  NodeField.isRemoved,
  NodeField.master,
  NodeField.slots,
  NodeField.clusterOk,
  NodeField.replLink,
  NodeField.hasCopy,
  NodeField.election,
  NodeField.votes,
  NodeField.votesNeeded,
  NodeField.configEpoch,
  NodeField.currentEpoch,
  NodeField.pfailSeen,
  NodeField.failSeen,
] as const;

/**
 * The node fields are normally read from a state snapshot (frame) when the matching run summary
 * arrives. If no summary arrives within this time, they are read anyway.
 */
const OVERDUE_MS = 400;

export const nodeFactsStore = createRunStore<{ readonly facts: readonly NodeFacts[] }>(() => ({
  facts: [],
}));

export function useNodeFacts(): readonly NodeFacts[] {
  return useScopedStore(nodeFactsStore, (state) => state.facts);
}

export function factsOfNow(session: RunSession): readonly NodeFacts[] {
  return nodeFactsStore.get(session).facts;
}

export function useFactsOf(node: number | null): NodeFacts | null {
  return useScopedStore(nodeFactsStore, (state) =>
    node === null ? null : (state.facts[node] ?? null),
  );
}

const readingOf = perRun(() => ({
  unreadSinceMs: Infinity,
  lastSerial: -1,
  previous: new Float64Array(0),
}));

/**
 * Reads the node fields from a state snapshot (frame) that arrived later than the matching run
 * summary. This happens when the simulation worker had no free buffer for the snapshot. The
 * animation loop calls this function.
 */
export function readOverdueFacts(session: RunSession, timeMs: number): void {
  const reading = readingOf(session);
  if (session.frames.serial === reading.lastSerial) return;
  reading.unreadSinceMs = Math.min(reading.unreadSinceMs, timeMs);
  const isFirst = factsOfNow(session).length === 0;
  if (isFirst || timeMs - reading.unreadSinceMs >= OVERDUE_MS) readNodeFacts(session);
}

/**
 * Reads the nodes' fields from a state snapshot (frame). Unchanged nodes keep their object
 * identity, so a list row re-renders only when its node changes.
 */
export function readNodeFacts(session: RunSession): void {
  const { latest: frame, serial } = session.frames;
  const reading = readingOf(session);
  if (!frame || serial === reading.lastSerial) return;
  reading.unreadSinceMs = Infinity;
  reading.lastSerial = serial;
  const count = Math.floor(frame.nodes.length / NodeField.size);
  if (reading.previous.length !== frame.nodes.length)
    reading.previous = new Float64Array(frame.nodes.length).fill(NaN);
  const before = nodeFactsStore.get(session).facts;
  let isChanged = before.length !== count;
  const facts: NodeFacts[] = [];
  for (let node = 0; node < count; node++) {
    const kept = isUnchanged(session, frame.nodes, node) ? before[node] : undefined;
    facts.push(kept ?? readFacts(frame.nodes, node));
    isChanged ||= kept === undefined;
  }
  reading.previous.set(frame.nodes);
  if (isChanged) nodeFactsStore.set(session, { facts });
}

function isUnchanged(session: RunSession, nodes: Float64Array, node: number): boolean {
  const at = node * NodeField.size;
  return FIELDS.every((field) => nodes[at + field] === readingOf(session).previous[at + field]);
}
