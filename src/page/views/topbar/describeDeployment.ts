import { isRemoved, isSentinel } from '../../../model/protocol/deployment.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import { commonServer } from '../../store/nodeServers.ts';
import { isClusterRun, type RunState } from '../../store/run.ts';
import type { T } from '../shared/language/useT.ts';

/** Returns a name such as "3 shards, Redis 8.8", or null while no run is open. */
export function describeDeployment(t: T, run: RunState): string | null {
  if (run.setup === null) return null;
  const server = describeServer(t, run);
  const size = describeSize(t, run);
  return size === null ? server : t('topbar.sizeAndServer', { size, server });
}

export function describeServer(t: T, run: RunState): string {
  const server = commonServer(run);
  return server === null ? t('topbar.serverMixed') : SERVER_LABELS[server];
}

/** The size leaves out roles and states, so that a fault does not change it. */
function describeSize(t: T, run: RunState): string | null {
  const { summary } = run;
  const nodes = summary?.nodes.filter((node) => !isRemoved(node)) ?? [];
  if (summary === null || nodes.length === 0) return null;
  if (isClusterRun(run) && summary.deployment.stage === 'inService') {
    const shards = new Set(nodes.map((node) => node.presentShard).filter((shard) => shard >= 0));
    return t('topbar.shards', { count: shards.size });
  }
  const sentinels = nodes.filter(isSentinel).length;
  return sentinels > 0
    ? t('topbar.sentinels', { count: sentinels })
    : t('topbar.nodes', { count: nodes.length });
}
