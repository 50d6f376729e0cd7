/**
 * Derives a lab's deployment from its processes, as part of the availability observer's review. The
 * deployment's shards get the first numbers, so the other observers see an ordinary run with spare nodes.
 */
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { DeploymentStage } from '../../../../model/protocol/DeploymentSummary.ts';
import { startedShard } from '../../clients/AvailabilityState.ts';
import { forEveryInstance } from '../../clients/instances.ts';
import { resetShardResults } from '../../clients/metrics.ts';
import { keepPeriod } from '../../clients/outages.ts';
import type { World } from '../../kernel/World.ts';
import { GRACE_US } from '../availability/recordShards.ts';
import { rebuildSegments } from '../availability/segments.ts';
import { areStopped, listLabGroups, reviewLabMembers } from './labMembers.ts';
import { isMonitored, reviewLabShards, swapShards } from './labShards.ts';
import { hasRequests } from '../../clients/Workload.ts';
import { CLUSTER_GROUP, mainGroupOf, isMember, listMembers } from '../../kernel/Deployment.ts';
import { isInRemovedContainer } from '../../labState/Container.ts';
import type { Lab } from '../../labState/Lab.ts';
import { findLabSentinels } from '../../clients/lab/labClients.ts';
import { presentShardOf } from '../../kernel/Shards.ts';

/** If all servers are shut down within this time, the order in which they exit causes no outage. */
const TEARDOWN_US = 30 * SECOND_US;

/**
 * @param isServed whether every shard would serve a client now
 * @returns whether the deployment was already in service, so that its outages count
 */
export function reviewLab(world: World, isServed: () => boolean, atUs: number): boolean {
  const lab = world.lab as Lab;
  deriveDeployment(world, lab, atUs);
  if (lab.stage === 'inService') return true;
  if (isServed()) beginService(world, lab, atUs);
  return false;
}

function deriveDeployment(world: World, lab: Lab, atUs: number): void {
  if (isDismantled(world, lab)) endService(world, lab, 'shutDown', atUs);
  reviewLabMembers(world, lab);
  reviewLabShards(world, lab, atUs);
  reviewStage(world, lab, atUs);
  const group = chooseMainGroup(world, lab);
  if (group !== mainGroupOf(world)) {
    const isCluster = group === CLUSTER_GROUP;
    if (lab.stage === 'shutDown')
      for (const process of world.processes) process.isRemoved ||= isMember(world, process.index);
    if (isCluster !== world.deployment.isCluster || lab.stage === 'shutDown')
      endService(world, lab, 'building', atUs);
    world.deployment.isCluster = isCluster;
    if (!isCluster) swapShards(world, lab, 0, group);
  }
  world.deployment.masterName = findLabSentinels(world).name;
  if (lab.stage === 'inService' && world.deployment.isCluster) return;
  const { availability } = world;
  availability.segments = [{ first: 0, last: SLOT_COUNT - 1, shard: 0, nodes: [] }];
  if (world.deployment.isCluster) availability.segments = rebuildSegments(world);
}

/** Removing all its containers ends a deployment, even if its servers were killed. */
function isDismantled(world: World, { stage }: Lab): boolean {
  const members = stage === 'inService' ? listMembers(world) : [];
  return (
    members.length > 0 &&
    members.every((node) => isInRemovedContainer(world, node)) &&
    !hasRequests(world.clients.load.setup)
  );
}

/** While clients send requests, even an intended stop is an outage. */
function reviewStage(world: World, lab: Lab, atUs: number): void {
  const members = listMembers(world);
  if (lab.stage === 'inService' && hasRequests(world.clients.load.setup)) return;
  const hasNoSlots = world.availability.segments.every(({ nodes }) => nodes.length === 0);
  if (!areStopped(world, members)) {
    if (lab.stage === 'shutDown' || (world.deployment.isCluster && hasNoSlots))
      endService(world, lab, 'building', atUs);
    return;
  }
  const exitsUs = members
    .map((node) => world.processes[node]?.shutdownUs ?? -1)
    .filter((exitUs) => exitUs >= 0);
  if (!exitsUs.includes(atUs)) return;
  const firstUs = Math.min(...exitsUs.filter((exitUs) => atUs - exitUs < TEARDOWN_US));
  const outagesUs = world.availability.shards.map(({ open, unavailableSinceUs }) =>
    open === null ? atUs : unavailableSinceUs,
  );
  endService(world, lab, 'shutDown', Math.max(firstUs, Math.min(...outagesUs), lab.trafficEndUs));
}

/**
 * Prefers a cluster, then a master that Sentinels monitor, and then a master with a replica.
 * A group without a running server is chosen only if it is the deployment, and has failed.
 */
function chooseMainGroup(world: World, lab: Lab): number {
  const current = mainGroupOf(world);
  const candidates = [...listLabGroups(world)].filter(
    ([group, nodes]) =>
      !areStopped(world, nodes) || (group === current && lab.stage === 'inService'),
  );
  const [best] = candidates.toSorted(
    ([a, ofA], [b, ofB]) =>
      Number(b === CLUSTER_GROUP) - Number(a === CLUSTER_GROUP) ||
      Number(isMonitored(world, b)) - Number(isMonitored(world, a)) ||
      Number(ofB.length > 1) - Number(ofA.length > 1) ||
      a - b,
  );
  return best?.[0] ?? current;
}

/** Stops counting outages from `atUs`, which may be in the past. */
export function endService(world: World, lab: Lab, next: DeploymentStage, atUs: number): void {
  const { availability } = world;
  const wasInService = lab.stage === 'inService';
  lab.stage = next;
  if (!wasInService) return;
  lab.serviceUntilUs = atUs;
  availability.ended = availability.ended.filter(({ fromUs }) => fromUs < atUs);
  for (const [shard, { open }] of availability.shards.entries()) {
    if (open !== null) keepPeriod(world, { ...open, shard, toUs: atUs });
    availability.shards[shard] = { ...startedShard(), startupEndUs: -1 };
  }
  forEveryInstance(world, () => world.clients.metrics.interruptions.open.clear());
}

/** Numbers the shards in the order of their slots, and starts to count their outages. */
function beginService(world: World, lab: Lab, atUs: number): void {
  const { availability, clients } = world;
  let count = world.deployment.isCluster ? 0 : 1;
  for (const segment of availability.segments) {
    const [owner] = segment.nodes;
    if (owner !== undefined) {
      if (presentShardOf(world, owner) >= count)
        swapShards(world, lab, count++, presentShardOf(world, owner));
      segment.shard = presentShardOf(world, owner);
    }
    clients.slotShard.fill(segment.shard, segment.first, segment.last + 1);
  }
  availability.ended = [];
  availability.shards.length = 0;
  while (availability.shards.length < count)
    availability.shards.push({ ...startedShard(atUs), graceEndUs: atUs + GRACE_US });
  resetShardResults(clients.metrics, count);
  lab.stage = 'inService';
  lab.serviceFromUs = atUs;
  lab.serviceUntilUs = -1;
}
