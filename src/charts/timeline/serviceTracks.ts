/** Converts service spans to the tracks that the client rows of the timeline draw. */
import type { Outage } from '../../protocol/Availability.ts';
import type { WhatIfOutcome } from '../../protocol/Diagnosis.ts';
import {
  overlaid,
  SERVICE_LOOKS,
  serviceSpans,
  type ServiceFacts,
  type ServiceSpan,
} from '../failover/serviceSpans.ts';
import { SpanTrack } from './SpanTrack.ts';

export interface ServiceTrack {
  readonly spans: readonly ServiceSpan[];
  /** The same spans up to the last known time. A value is an index in `SERVICE_LOOKS`. */
  readonly track: SpanTrack;
}

export interface ServiceTracks {
  /** The service of all shards together. */
  readonly all: ServiceTrack;
  /** Absent if the service of single shards is not known, as in a what-if simulation. */
  readonly shards?: {
    readonly of: (shard: number) => ServiceTrack;
    /** The number of shards that are in an outage, over time. */
    readonly failing: SpanTrack;
  };
}

/** @param usedFromUs returns the time before which a shard had no keys to serve */
export function serviceTracks(
  summary: ServiceFacts,
  usedFromUs: (shard: number) => number,
): ServiceTracks {
  const { availability, nowUs } = summary;
  const made = new Map<number, ServiceTrack>();
  const make = (shard: number): ServiceTrack => {
    const unused: ServiceSpan = { look: 'unknown', fromUs: 0, toUs: usedFromUs(shard) };
    return trackOf(overlaid([unused, ...serviceSpans(summary, new Set([shard]))]), nowUs);
  };
  const of = (shard: number): ServiceTrack => {
    const track = made.get(shard) ?? make(shard);
    made.set(shard, track);
    return track;
  };
  const all = trackOf(serviceSpans(summary, new Set(availability.startupEndUs.keys())), nowUs);
  return { all, shards: { of, failing: countOutages(availability.outages) } };
}

export type WhatIfService = Pick<WhatIfOutcome, 'outages' | 'newlyLost' | 'newlyAtRisk'>;

/**
 * A what-if simulation does not report when its unsafe writes were accepted. If it has any, no
 * period is shown as served.
 */
export function whatIfTracks(future: WhatIfService, atUs: number, forUs: number): ServiceTracks {
  const isSafe = future.newlyLost + future.newlyAtRisk === 0;
  const spans = overlaid([
    { look: 'unknown', fromUs: 0, toUs: isSafe ? atUs : Infinity },
    ...future.outages.map(([fromUs, toUs]): ServiceSpan => ({
      look: 'failing',
      fromUs: atUs + fromUs,
      toUs: atUs + toUs,
    })),
  ]);
  return { all: trackOf(spans, atUs + forUs) };
}

function trackOf(spans: readonly ServiceSpan[], untilUs: number): ServiceTrack {
  const track = new SpanTrack();
  for (const { fromUs, look } of spans)
    if (fromUs < untilUs) track.open(fromUs, SERVICE_LOOKS.indexOf(look), -1);
  track.close(untilUs);
  return { spans, track };
}

function countOutages(outages: readonly Outage[]): SpanTrack {
  const edges = outages.flatMap(({ fromUs, toUs }) => [
    { atUs: fromUs, by: 1 },
    { atUs: toUs, by: -1 },
  ]);
  const track = new SpanTrack();
  let count = 0;
  for (const { atUs, by } of edges.toSorted((a, b) => a.atUs - b.atUs)) {
    count += by;
    if (count > 0) track.open(atUs, count, -1);
    else track.close(atUs);
  }
  return track;
}
