/** The slot map that an instance of the clients has cached, as its card draws it. */
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import type { CachedRange } from '../../../../model/protocol/ClientsSummary.ts';
import type { InstanceModel } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';

/** A map with more ranges than this is sampled at this many slots, because the others would be thinner than a pixel. */
const RANGES_MAX = 128;

export function readMap(moment: CardsMoment, instance: number): InstanceModel['map'] {
  const cached = moment.summary.clients.maps?.[instance];
  if (cached === undefined) return null;
  const ranges = cached.length > RANGES_MAX ? sample(cached) : cached;
  return ranges.map((range) => ({ ...range, shard: moment.shardOf(range.node) }));
}

function sample(ranges: readonly CachedRange[]): readonly CachedRange[] {
  const step = SLOT_COUNT / RANGES_MAX;
  const merged: CachedRange[] = [];
  for (let first = 0; first < SLOT_COUNT; first += step) {
    const range = ranges.find(({ last }) => last >= first + step / 2) as CachedRange;
    const before = merged.at(-1);
    const isSame = before?.node === range.node && before.isStale === range.isStale;
    merged.push({
      ...range,
      first: isSame ? (merged.pop()?.first ?? 0) : first,
      last: first + step - 1,
    });
  }
  return merged;
}
