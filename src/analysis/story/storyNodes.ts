/** Nodes as the story sees them: by their own belief, and whether they run. */
import { ProcessState } from '../../protocol/Frame.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';

export interface StoryNode {
  /** `ProcessState`. */
  readonly state: number;
  readonly isMaster: boolean;
  readonly isSentinel?: boolean;
  readonly master: NodeIndex;
  readonly slots: number;
  /** cluster_state:ok */
  readonly isClusterOk: boolean;
  /** False: a replica that has had nothing of its master's since it started. */
  readonly hasCopy?: boolean;
}

export function isMasterUp(node: StoryNode | undefined): boolean {
  return node !== undefined && node.isMaster && isUp(node.state);
}

export function isUp(state: number): boolean {
  return state === ProcessState.up;
}

export function isOut(state: number): boolean {
  return (
    state === ProcessState.killed ||
    state === ProcessState.paused ||
    state === ProcessState.powerCut
  );
}

/** One that runs; -1 = there is none. */
export function replicaOf(nodes: readonly StoryNode[], master: NodeIndex): NodeIndex {
  return nodes.findIndex((one) => one.master === master && isUp(one.state));
}

/** One that runs and has its master's data; -1 = there is none. */
export function heirOf(nodes: readonly StoryNode[], master: NodeIndex): NodeIndex {
  return nodes.findIndex(
    (one) => one.master === master && isUp(one.state) && one.hasCopy !== false,
  );
}

export function hasMajorityOfSentinels(nodes: readonly StoryNode[]): boolean {
  const sentinels = nodes.filter(({ isSentinel }) => isSentinel === true);
  return sentinels.filter(({ state }) => isUp(state)).length * 2 > sentinels.length;
}

/** Faults that end a process: it answers nobody, and serves nobody either. */
export const DEADLY: ReadonlySet<string> = new Set([
  'fault.kill',
  'fault.powerCut',
  'node.crashed',
  'node.exited',
]);
