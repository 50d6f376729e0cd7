/** Percentages of the requests of open-loop traffic. Each is null if there is no such request. */
import type { TrafficSecond } from '../ClientsSummary.ts';

export function countFailures({ timedOut, rejected, failed }: TrafficSecond): number {
  return timedOut + rejected + failed;
}

export function percentOf(part: number, whole: number): number | null {
  return whole === 0 ? null : (100 * part) / whole;
}

/** The share of the finished requests that timed out, were rejected or failed. */
export function unservedPercent(traffic: TrafficSecond | undefined): number | null {
  if (traffic === undefined) return null;
  return percentOf(countFailures(traffic), countFailures(traffic) + traffic.served);
}

export function hitRatePercent(traffic: TrafficSecond | undefined): number | null {
  return traffic === undefined ? null : percentOf(traffic.hits, traffic.hits + traffic.misses);
}
