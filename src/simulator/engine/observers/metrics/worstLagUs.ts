import { holdsData } from '../../../../model/protocol/deployment.ts';
import type { World } from '../../kernel/World.ts';
import { replicationLag } from '../replicationLag.ts';

/**
 * The largest replication lag of any replica now. A lag counts at most from the replica's start, because a
 * replica that has started empty lacks even the first write of the run.
 */
export function worstLagUs(world: World): number {
  let worstUs = 0;
  for (const server of world.servers) {
    if (server === null || !holdsData(server) || !server.isReplica) continue;
    const uptimeUs = world.nowUs - server.startedUs;
    worstUs = Math.max(worstUs, Math.min(uptimeUs, replicationLag(world, server).us));
  }
  return worstUs;
}
