/** The slot maps that the instances of the clients have cached. Has no side effects. */
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import type { CachedRange, ClientsSummary } from '../../../model/protocol/ClientsSummary.ts';
import type { MappedSlots } from '../../../model/protocol/MigrationView.ts';
import { mapInstances } from '../clients/instances.ts';
import { hasRequests } from '../clients/Workload.ts';
import { nodeAt } from '../connections/endpoints.ts';
import { isClusterWorld } from '../kernel/Deployment.ts';
import type { World } from '../kernel/World.ts';
import { NO_OWNER, type SlotMap } from '../topology/SlotMap.ts';

export function cachedMaps(world: World, owners: SlotMap): Pick<ClientsSummary, 'maps'> {
  if (!isClusterWorld(world) || !hasRequests(world.clients.load.setup)) return {};
  return { maps: mapInstances(world, () => markStaleRanges(clientMap(world), owners)) };
}

/** The map of the current instance. It is empty until that instance has an entry for a slot. */
export function clientMap(world: World): readonly MappedSlots[] {
  const { slots, groups, isStandalone } = world.clients.cache;
  if (groups.length === 0 || isStandalone) return [];
  const nodes = groups.map(({ master }) => nodeAt(world, master));
  const ranges: MappedSlots[] = [];
  for (let first = 0, last = 0; last < SLOT_COUNT; last++) {
    if (last + 1 < SLOT_COUNT && slots[last + 1] === slots[first]) continue;
    ranges.push({ first, last, node: nodes[slots[first] as number] ?? -1 });
    first = last + 1;
  }
  return ranges;
}

/** Both lists cover all slots in order, so one pass compares them. */
function markStaleRanges(cached: readonly MappedSlots[], owners: SlotMap): readonly CachedRange[] {
  const owned = owners.ranges;
  const ranges: CachedRange[] = [];
  for (let atCached = 0, atOwned = 0; ;) {
    const entry = cached[atCached];
    const actual = owned[atOwned];
    if (entry === undefined || actual === undefined) return ranges;
    const { node } = entry;
    const isStale = actual.owner !== NO_OWNER && actual.owner !== node;
    const last = Math.min(entry.last, actual.last);
    const before = ranges.at(-1);
    if (before?.node === node && before.isStale === isStale) ranges.pop();
    ranges.push({ first: (ranges.at(-1)?.last ?? -1) + 1, last, node, isStale });
    if (entry.last === last) atCached++;
    if (actual.last === last) atOwned++;
  }
}
