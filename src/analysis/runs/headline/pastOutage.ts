import type { Outage } from '../../../model/protocol/Availability.ts';
import { lengthUs, longestOutage } from '../../../model/protocol/failover/outages.ts';
import type { PastOutage } from './Statement.ts';

export function pastOutage(outage: Outage | null | undefined): PastOutage {
  const { instances } = outage ?? {};
  return { outageUs: lengthUs(outage ?? null) || null, ...(instances && { instances }) };
}

/** Two shards that recover together can differ this much by their clients' retries alone. */
const CLEARLY_LONGER_US = 2_000_000;

/** The other masters keep a returned master flagged as FAIL for a while, so their outage can outlast its own. */
export function withOtherShards(
  own: Outage | null | undefined,
  all: readonly Outage[],
): PastOutage {
  const past = pastOutage(own);
  if (!own || past.outageUs === null) return past;
  const overlapping = all.filter(
    ({ shard, fromUs, toUs }) => shard !== own.shard && fromUs < own.toUs && toUs > own.fromUs,
  );
  const otherShardUs = lengthUs(longestOutage(overlapping));
  return otherShardUs >= past.outageUs + CLEARLY_LONGER_US ? { ...past, otherShardUs } : past;
}
