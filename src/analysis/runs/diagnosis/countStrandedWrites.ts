import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { lastingObstacleOf } from '../../../model/protocol/failover/Obstacle.ts';
import { isPartitioned } from '../../../model/protocol/network/Reachability.ts';
import { acceptsWrites } from '../ownership.ts';
import type { Observation, Present } from '../watchFuture.ts';

/**
 * Counts the unreplicated writes of a partitioned master that a remedy made writable while its failover is
 * pending. A retry of that failover may come after the end of the observation, and then discards them.
 */
export function countStrandedWrites({ at, summary }: Present, { world }: Observation): number {
  const masters = failoversOf(summary)
    .filter((one) => one.waitingFor !== null && lastingObstacleOf(one) === null)
    .map(({ master }) => master)
    .filter((node) => isPartitioned(summary.reachability, node) && !acceptsWrites(summary, node));
  if (masters.length === 0) return 0;
  const end = at.engine.observers.summarize(world, []);
  const isStranded = masters.some(
    (node) => isPartitioned(end.reachability, node) && acceptsWrites(end, node),
  );
  return isStranded ? Math.max(0, end.unreplicated - summary.unreplicated - end.ledger.atRisk) : 0;
}
