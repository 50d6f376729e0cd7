/**
 * Whether a deployment has converged and is serving. Tests wait for this before and after injecting
 * a fault.
 *
 * Dead, paused or partitioned nodes need not recover, but the other nodes must have detected and
 * replaced them.
 */
import type { World } from '../../kernel/World.ts';
import { isStillLoading, syncCause } from '../../replication/linkNow.ts';
import { isLinkUp } from '../../replication/role.ts';
import { masterNodeOf } from '../../topology/identity.ts';
import { replicationLag } from '../replicationLag.ts';
import { whyClusterUnsettled, whySlotsDisputed } from './whyClusterUnsettled.ts';
import { whySentinelsUnsettled } from './whySentinelsUnsettled.ts';
import { firstReason, Side } from './Side.ts';

/**
 * The first unmet condition, in English and with nodes named by port; null if the deployment has
 * converged.
 */
export function whyUnsettled(world: World): string | null {
  const side = new Side(world);
  if (side.nodes.length === 0) return 'no node is running';
  return (
    firstReason(side.nodes, (node) =>
      isStillLoading(world, node) ? `${side.name(node)} is loading its data` : null,
    ) ??
    whyClusterUnsettled(side) ??
    whySentinelsUnsettled(side) ??
    firstReason(side.nodes, (node) => whyBehind(side, node)) ??
    // This check is last because it is the slowest.
    whySlotsDisputed(side)
  );
}

function whyBehind(side: Side, node: number): string | null {
  const { world } = side;
  const server = world.servers[node];
  if (server?.isReplica !== true) return null;
  const master = masterNodeOf(world, node);
  const who = `replica ${side.name(node)} of ${side.name(master)}`;
  if (!side.has(master))
    return isLinkUp(server) && side.isGone(master)
      ? `${who} has not yet detected the failure of its master`
      : null;
  if (!isLinkUp(server)) {
    const cause = syncCause(world, server);
    return `${who} is not in sync${cause === null ? '' : ` (${cause})`}`;
  }
  const { bytes } = replicationLag(world, server);
  return bytes > 0 ? `${who} is ${bytes} bytes behind` : null;
}
