/** Plans a partition with clients on both sides, so that both masters of a split brain get writes. */
import { partitionInputs, type RunPlacement } from '../../model/protocol/network/Partition.ts';
import type { WorkloadSetup } from '../../model/protocol/RunSetup.ts';
import type { WorldInput } from '../../model/protocol/WorldInput.ts';

const WITHOUT_SITES: RunPlacement = { nodes: [], clients: {} };

/**
 * Puts the first instance of the clients on the isolated side, and the other instances on the other
 * side. A single instance first becomes two, which share its traffic.
 *
 * @param isolation the inputs that isolate some nodes while all clients still reach them
 * @param placement matters only if the clients are in sites
 * @returns null if the run has no generated traffic to divide
 */
export function isolateWithClient(
  isolation: readonly WorldInput[],
  workload: WorkloadSetup | null,
  placement: RunPlacement = WITHOUT_SITES,
): readonly WorldInput[] | null {
  const [cut] = isolation;
  if (cut?.type !== 'link.cut' || workload === null || workload.replay !== null) return null;
  const { instances = 1, clients, application } = workload;
  // Another instance would restart an application, and change what it tests.
  if (application === undefined ? clients === 0 : instances === 1) return null;
  const divide: WorldInput = { type: 'workload.set', workload: { ...workload, instances: 2 } };
  const sides = [cut.from, cut.to];
  const sideOfInstance = Array.from({ length: Math.max(2, instances) }, (_, at) => Math.min(at, 1));
  const cuts = partitionInputs(placement, { sides, clients: sideOfInstance });
  return [...(instances === 1 ? [divide] : []), ...cuts];
}
