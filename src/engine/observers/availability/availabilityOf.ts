/** Reports the current availability of each shard and the run's outages. Has no side effects. */
import type { Access, Availability, UnavailableShard } from '../../../protocol/Availability.ts';
import { accessOf, type Period } from '../../clients/AvailabilityState.ts';
import { unfinishedInterruptions } from '../../clients/interruptions.ts';
import { joinPeriods } from '../../clients/outages.ts';
import type { World } from '../../kernel/World.ts';
import { everyNode } from '../../topology/identity.ts';
import { refusalOf } from './refusalOf.ts';
import { unavailableShards } from './unavailableShards.ts';

export function availabilityOf(world: World): Availability {
  const { ended, shards, completeFromUs } = world.availability;
  const ongoing = shards.flatMap(({ open }, shard): Period[] =>
    open === null ? [] : [{ ...open, shard, toUs: Infinity }],
  );
  return {
    writes: unavailableNow(world, 'writes'),
    reads: unavailableNow(world, 'reads'),
    judgedBy: accessOf(world.clients.load.setup),
    outages: joinPeriods([...ended, ...ongoing, ...unfinishedInterruptions(world)], world.nowUs),
    startupEndUs: shards.map(({ startupEndUs }) => startupEndUs),
    completeFromUs,
  };
}

function unavailableNow(world: World, access: Access): readonly UnavailableShard[] {
  const refusals = everyNode(world).map((node) => refusalOf(world, node, access, world.nowUs));
  const found = unavailableShards(world, access, (node) => refusals[node] ?? null);
  return [...found.values()].toSorted((a, b) => a.shard - b.shard);
}

/** The number of slots whose outages are attributed to a shard. */
export function slotCountOf({ availability }: World, shard: number): number {
  const own = availability.segments.filter((segment) => segment.shard === shard);
  return own.reduce((sum, { first, last }) => sum + last - first + 1, 0);
}
