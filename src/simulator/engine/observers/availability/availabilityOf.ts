/** Reports the current availability of each shard and the run's outages. Has no side effects. */
import type {
  Access,
  Availability,
  UnavailableShard,
  Outage,
} from '../../../../model/protocol/Availability.ts';
import { accessOf, type OutagePeriod } from '../../clients/AvailabilityState.ts';
import { unfinishedInterruptions } from '../../clients/interruptions.ts';
import { listOutages } from '../../clients/listOutages.ts';
import type { World } from '../../kernel/World.ts';
import { everyNode } from '../../topology/identity.ts';
import { markShutdown } from '../lab/markShutdown.ts';
import { refusalOf } from './refusalOf.ts';
import { unavailableShards, stuckSlots, type Refusals } from './unavailableShards.ts';
import { mapInstances } from '../../clients/instances.ts';

export function availabilityOf(world: World): Availability {
  const { ended, shards, completeFromUs } = world.availability;
  const ongoing = shards.flatMap(({ open }, shard): OutagePeriod[] =>
    open === null ? [] : [{ ...open, shard, toUs: Infinity }],
  );
  const writeRefusals = currentRefusals(world, 'writes');
  const unavailable = {
    writes: unavailableNow(world, 'writes', writeRefusals),
    reads: unavailableNow(world, 'reads', currentRefusals(world, 'reads')),
  };
  const stuck = [...stuckSlots(world, 'writes', writeRefusals).keys()];
  const judgedBy = accessOf(world.clients.load.setup);
  const unfinished = mapInstances(world, () => unfinishedInterruptions(world));
  const periods = [...ended, ...ongoing, ...unfinished.flat()];
  const outages = markShutdown(world, listOutages(periods, world.nowUs, unfinished.length));
  return {
    ...unavailable,
    ...(stuck.length > 0 && { stuckSlots: stuck }),
    ...(unfinished.length > 1 && {
      failingByInstance: unfinished.map((own, instance) =>
        listFailing(instance, own, unavailable[judgedBy]),
      ),
    }),
    judgedBy,
    outages: withExtents(world, outages, unavailable[judgedBy]),
    startupEndUs: shards.map(({ startupEndUs }) => startupEndUs),
    completeFromUs,
  };
}

function listFailing(
  instance: number,
  periods: readonly OutagePeriod[],
  unavailable: readonly UnavailableShard[],
): readonly number[] {
  const failing = [
    ...periods.filter(({ toUs }) => toUs === Infinity),
    ...unavailable.filter(({ instances }) => instances?.includes(instance) ?? true),
  ];
  return [...new Set(failing.map(({ shard }) => shard))];
}

function withExtents(
  world: World,
  outages: readonly Outage[],
  unavailable: readonly UnavailableShard[],
): readonly Outage[] {
  const slotsOf = new Map(unavailable.map(({ shard, slots }) => [shard, slots]));
  return outages.map((outage) => {
    const slots = outage.isOver ? undefined : slotsOf.get(outage.shard);
    if (slots === undefined) return outage;
    const all = slotCountOf(world, outage.shard);
    return slots < all ? { ...outage, extent: { slots, all } } : outage;
  });
}

function currentRefusals(world: World, access: Access): Refusals {
  const refusals = everyNode(world).map((node) => refusalOf(world, node, access, world.nowUs));
  return (node) => refusals[node] ?? null;
}

function unavailableNow(
  world: World,
  access: Access,
  refusals: Refusals,
): readonly UnavailableShard[] {
  const found = unavailableShards(world, access, refusals);
  return [...found.values()]
    .map(({ views: _views, ...shard }) => shard)
    .toSorted((a, b) => a.shard - b.shard);
}

/** The number of slots whose outages are attributed to a shard. */
export function slotCountOf({ availability }: World, shard: number): number {
  const own = availability.segments.filter((segment) => segment.shard === shard);
  return own.reduce((sum, { first, last }) => sum + last - first + 1, 0);
}
