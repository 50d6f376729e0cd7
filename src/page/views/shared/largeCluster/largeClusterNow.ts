/**
 * The open run's site grouping and status, computed once for all views and recomputed only after a
 * change.
 */
import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import { memoizeLast } from '../../../../model/base/memoizeLast.ts';
import { groupLargeCluster, type LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import type { ClusterStatus } from '../../../charts/large/ClusterStatus.ts';
import { clusterStatusOf } from '../../../charts/large/clusterStatusOf.ts';
import { NodeField } from '../../../../model/protocol/Frame.ts';
import { factsOfNow, useNodeFacts } from '../../../store/nodeFacts.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

const knownOf = perRun(() => ({
  memoizeCluster: memoizeLast<LargeCluster>(),
  memoizeStatus: memoizeLast<ClusterStatus>(),
}));

/** Returns the open run's nodes grouped by site, or null if no run is open. */
export function largeClusterNow(session: RunSession): LargeCluster | null {
  const { setup, summary } = session.state;
  if (setup === null || summary === null) return null;
  return knownOf(session).memoizeCluster([setup, summary.nodes, summary.shards], () =>
    groupLargeCluster(setup, summary),
  );
}

export function useLargeCluster(): LargeCluster | null {
  const session = useSession();
  return useRun(() => largeClusterNow(session));
}

/**
 * Returns the cluster's status, or null until the run's first state snapshot has arrived. The
 * status is refreshed together with the node states, every tenth of a second.
 */
export function clusterStatusNow(session: RunSession): ClusterStatus | null {
  const { summary } = session.state;
  const cluster = largeClusterNow(session);
  const fields = session.frames.latest?.nodes;
  if (cluster === null || summary === null || fields === undefined) return null;
  if (fields.length < cluster.cards.length * NodeField.size) return null;
  // An election can time out without any event, so refresh every second while a failover is in
  // progress.
  const isOpen = failoversOf(summary).some(({ outcome }) => outcome === 'running');
  const second = isOpen && Math.floor(summary.nowUs / 1_000_000);
  const { writes } = summary.availability;
  const keys = [
    cluster,
    summary.reachability,
    failoversOf(summary),
    writes,
    factsOfNow(session),
    second,
  ];
  return knownOf(session).memoizeStatus(keys, () =>
    clusterStatusOf(cluster, fields, summary, writes),
  );
}

export function useClusterStatus(): ClusterStatus | null {
  const session = useSession();
  useNodeFacts();
  return useRun(() => clusterStatusNow(session));
}
