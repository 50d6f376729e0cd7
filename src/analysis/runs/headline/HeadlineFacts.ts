/**
 * The parts of a run's state that determine the UI's status headline and the actions that it
 * suggests.
 */
import { ProcessState } from '../../../model/protocol/Frame.ts';
import { pausedInstances } from '../../../model/protocol/ClientsSummary.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { isUp, type HeadlineNode } from './headlineNodes.ts';

export interface HeadlineFacts {
  readonly summary: Pick<
    RunSummary,
    | 'episodes'
    | 'faults'
    | 'reachability'
    | 'nodeFaults'
    | 'unreplicated'
    | 'ledger'
    | 'unsafeTimes'
    | 'load'
    | 'causes'
    | 'clients'
    | 'operators'
    | 'operations'
    | 'openSlots'
    | 'mergers'
    | 'recent'
    | 'sentinels'
    | 'ownership'
    | 'shards'
    | 'nowUs'
    | 'availability'
    | 'nodes'
    | 'slots'
    | 'formation'
    | 'deployment'
    | 'lab'
    | 'exposed'
    | 'hazards'
    | 'lagging'
    | 'streams'
    | 'supervisor'
    | 'versions'
    | 'marks'
  >;
  readonly nodes: readonly HeadlineNode[];
  readonly selected: NodeIndex | null;
  readonly isCluster: boolean;
  /**
   * Whether a script or shared link has more inputs scheduled. If so, the headline suggests no
   * action that could interfere with those inputs.
   */
  readonly isScripted: boolean;
  /** Whether this run has had any fault, and whether it has had a partition. */
  readonly wasBroken: boolean;
  readonly wasCut: boolean;
}

/** Whether the deployment is a Cluster or has Sentinels. */
export function hasAutomaticFailover({ isCluster, nodes }: HeadlineFacts): boolean {
  return (
    isCluster ||
    nodes.some(({ isSentinel, state }) => isSentinel === true && state !== ProcessState.removed)
  );
}

/** Whether a node reports cluster_state:ok, or is not part of a Cluster. */
export function isClusterOkAt({ isCluster, nodes }: HeadlineFacts, node: number): boolean {
  return !isCluster || nodes[node]?.isClusterOk === true;
}

/** Whether every node is running, and no fault is active. */
export function isWhole({ nodes, summary }: HeadlineFacts): boolean {
  const faults =
    summary.reachability.faults.length +
    summary.nodeFaults.length +
    pausedInstances(summary.clients).length;
  return faults === 0 && nodes.every(({ state }) => isUp(state) || state === ProcessState.removed);
}
