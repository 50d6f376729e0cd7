/**
 * The latest failure detection matrix and the nodes that are in dispute. It is copied from the
 * simulation's state snapshot whenever the matrix changes.
 */
import type { Beliefs } from '../../../../model/protocol/Beliefs.ts';
import {
  countBeliefs,
  isDisputed,
  matrixOrder,
} from '../../../charts/failureDetection/beliefMatrix.ts';
import type { BeliefCounts } from '../../../charts/failureDetection/beliefMatrix.ts';
import { NodeField } from '../../../../model/protocol/Frame.ts';
import type { FrameView } from '../../../../model/protocol/Frame.ts';
import { isRemoved } from '../../../../model/protocol/deployment.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { createRunStore, perRun } from '../../../store/session/scoped.ts';
import { useScopedStore } from '../../../store/session/context.ts';

export interface BeliefTable {
  readonly nodeCount: number;
  readonly beliefs: Beliefs;
  readonly nodes: Float64Array;
  /** The node index of each row and column of the matrix. */
  readonly order: readonly number[];
  /**
   * The nodes whose state the running nodes disagree on, or that have been marked PFAIL but not
   * FAIL.
   */
  readonly disputes: readonly { readonly subject: number; readonly counts: BeliefCounts }[];
  /** The nodes that all running observers have marked FAIL. */
  readonly failed: readonly number[];
  readonly version: number;
}

const PERIOD_MS = 100;

export const beliefTableStore = createRunStore<{ readonly table: BeliefTable | null }>(() => ({
  table: null,
}));

export function useBeliefTable<T>(select: (table: BeliefTable | null) => T): T {
  return useScopedStore(beliefTableStore, (state) => select(state.table));
}

const samplingOf = perRun(() => ({ lastMs: Number.NEGATIVE_INFINITY }));

/**
 * Copies the failure detection matrix from the simulation's state snapshot. It is called on every
 * animation frame while the panel is visible.
 */
export function sampleBeliefs(session: RunSession, frame: FrameView | null, timeMs: number): void {
  const sampling = samplingOf(session);
  const { summary } = session.state;
  if (frame === null || summary === null || frame.beliefs.length === 0) return;
  if (timeMs - sampling.lastMs < PERIOD_MS) return;
  sampling.lastMs = timeMs;
  const nodeCount = Math.floor(frame.nodes.length / NodeField.size);
  const { table } = beliefTableStore.get(session);
  const isPresent = (node: number): boolean => !isRemoved(summary.nodes[node]);
  const order = matrixOrder(nodeCount, summary.shards).filter(isPresent);
  if (table?.order.length === order.length && isSame(table, frame)) return;
  const beliefs = frame.beliefs.slice();
  const nodes = frame.nodes.slice();
  const opinions = opinionsOf(beliefs, nodes, nodeCount).filter(({ subject }) =>
    isPresent(subject),
  );
  const disputes = opinions.filter(({ counts }) => isDisputed(counts) || counts.pfail > 0);
  const failed = opinions
    .filter(({ counts }) => counts.fail > 0 && !isDisputed(counts) && counts.pfail === 0)
    .map(({ subject }) => subject);
  const version = (table?.version ?? 0) + 1;
  const next = { nodeCount, beliefs, nodes, order, disputes, failed, version };
  beliefTableStore.set(session, { table: next });
}

export function forgetBeliefs(session: RunSession): void {
  beliefTableStore.set(session, { table: null });
}

/** Counts, for each node, how many running nodes have set each flag on it. */
function opinionsOf(
  beliefs: Beliefs,
  nodes: Float64Array,
  nodeCount: number,
): BeliefTable['disputes'] {
  const observers = Array.from({ length: nodeCount }, (_, node) => node);
  return observers.map((subject) => ({
    subject,
    counts: countBeliefs(beliefs, nodes, nodeCount, { observers, subjects: [subject] }),
  }));
}

/**
 * Whether a state snapshot has the same failure detection matrix, roles and process states as the stored
 * table. Other fields are ignored, because they change constantly.
 */
function isSame(table: BeliefTable, { beliefs, nodes }: FrameView): boolean {
  if (table.beliefs.length !== beliefs.length) return false;
  for (let at = 0; at < beliefs.length; at++) if (table.beliefs[at] !== beliefs[at]) return false;
  for (let node = 0; node < table.nodeCount; node++) {
    const at = node * NodeField.size;
    for (const field of [NodeField.state, NodeField.role])
      if (table.nodes[at + field] !== nodes[at + field]) return false;
  }
  return true;
}
