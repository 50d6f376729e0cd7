/**
 * Compares the reported slot maps, slot by slot, with the addresses in the clients' caches, and their
 * stale ranges with the masters' own replies to CLUSTER NODES.
 */
import { SLOT_COUNT } from '../../src/model/base/slotCount.ts';
import type { CachedRange, ClientsSummary } from '../../src/model/protocol/ClientsSummary.ts';
import type { SlotCache } from '../../src/simulator/engine/clients/slotCache.ts';
import { summarize } from '../../src/simulator/engine/index.ts';
import { type Checker, isOrdinaryPause } from '../simulation/checkers/Checker.ts';
import type { Deployment } from './evidence/Deployment.ts';
import type { RecordedRun } from './evidence/RecordedRun.ts';
import { differs, unless, type Judgement, type Verdict } from './Judgement.ts';

export const SLOT_MAPS_CHECKER: Checker = {
  onPause: (run, pause) =>
    isOrdinaryPause(pause) ? judgeSlotMaps(summarize(run.world, run.events).clients, run) : [],
};

export function judgeSlotMaps(
  { maps = [] }: Pick<ClientsSummary, 'maps'>,
  { now, world: { clients } }: RecordedRun,
): readonly Judgement[] {
  const { clients: perInstance, application, replay, instances = 1 } = clients.load.setup;
  const isUsed = now.isCluster && (perInstance > 0 || application !== undefined || replay !== null);
  const count = differs(maps.length, isUsed ? instances : 0, 'the number of caches');
  return [
    { kind: 'slotMaps.count', claim: `${maps.length} maps`, why: count },
    ...maps.flatMap((map, instance) => {
      const { cache } = clients.instances?.[instance] ?? clients;
      const claim = `client ${instance + 1} has ${JSON.stringify(map)}`;
      return [
        { kind: 'slotMaps.nodes', claim, why: wrongRanges(map) ?? wrongNode(map, cache, now) },
        { kind: 'slotMaps.stale', claim, why: wrongStaleness(map, now) },
      ];
    }),
  ];
}

function wrongRanges(map: readonly CachedRange[]): Verdict {
  const isOrdered = map.every(({ first, last, node, isStale }, at) => {
    const before = map[at - 1];
    const isRepeated = before?.node === node && before.isStale === isStale;
    return first === (before?.last ?? -1) + 1 && first <= last && !isRepeated;
  });
  const isWhole = map.length === 0 || map.at(-1)?.last === SLOT_COUNT - 1;
  return unless(isOrdered && isWhole, 'the ranges do not divide the slots in order');
}

function wrongNode(map: readonly CachedRange[], cache: SlotCache, now: Deployment): Verdict {
  const isCached = !cache.isStandalone && cache.slots.some((group) => group >= 0);
  if (map.length === 0 || !isCached) return differs(map.length > 0, isCached, 'having a map');
  const nodes = cache.groups.map(({ master }) => {
    const address = now.world.clients.endpoints[master];
    return address === undefined ? -1 : now.nodeAt(address.ip, String(address.port));
  });
  for (const { first, last, node } of map)
    for (let slot = first; slot <= last; slot++) {
      const cached = nodes[cache.slots[slot] as number] ?? -1;
      if (cached !== node) return `the cache has ${now.nameOf(cached)} for slot ${slot}`;
    }
  return null;
}

function wrongStaleness(map: readonly CachedRange[], now: Deployment): Verdict {
  for (const { first, last, claimants } of map.length === 0 ? [] : now.claims()) {
    const [owner = -1] = claimants;
    const wrong = map.find(
      (one) =>
        one.first <= last &&
        first <= one.last &&
        one.isStale !== (owner >= 0 && owner !== one.node),
    );
    if (wrong) return `${now.nameOf(owner)} owns slot ${Math.max(first, wrong.first)}`;
  }
  return null;
}
