/** A failover that somebody orders: whom a node can replace, and the command for it. */
import type { RunSummary } from '../../protocol/Summary.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { NodeFacts } from '../nodeFacts.ts';

export interface HandOver {
  /** The master that gives up its place. */
  readonly master: NodeIndex;
  readonly node: NodeIndex;
  readonly line: string;
}

type Deployment = Pick<RunSummary, 'sentinels'> & { readonly isCluster: boolean };

/** The place that a running replica of a Cluster can take over, or a Sentinel hand on; null = none. */
export function handOverOf(
  node: NodeIndex,
  facts: readonly NodeFacts[],
  { isCluster, sentinels }: Deployment,
): HandOver | null {
  const own = facts[node];
  if (own?.state !== ProcessState.up) return null;
  const view = sentinels.find((one) => one.node === node);
  if (view !== undefined)
    return { master: view.master, node, line: `SENTINEL FAILOVER ${view.name}` };
  if (!isCluster || own.isMaster || own.master < 0) return null;
  // A master that is gone cannot stop its clients first, as the plain form asks of it.
  const isGone = facts[own.master]?.state !== ProcessState.up;
  return { master: own.master, node, line: `CLUSTER FAILOVER${isGone ? ' FORCE' : ''}` };
}
