/**
 * Records the highest event severity in each time bucket of a run, for the timeline's minimap. The
 * number of buckets is fixed, so the cost of drawing does not depend on the number of events.
 */
import type { TraceEvent } from '../../protocol/Trace.ts';
import { eventSeverity } from './eventSeverity.ts';

/**
 * The number of time buckets, which is more than the minimap has pixels. It must be even, because
 * pairs of buckets are merged as the run grows.
 */
const BUCKETS = 8_192;
const FIRST_BUCKET_US = 1_000;

type RankedEvent = Pick<TraceEvent, 'kind' | 'facts' | 'atUs'>;

export class SeverityTrack {
  /** The highest severity in each bucket plus 1, or 0 if it has no events. */
  private readonly maxSeverity = new Uint8Array(BUCKETS);
  private bucketUs = FIRST_BUCKET_US;

  add(event: RankedEvent): void {
    while (event.atUs >= this.bucketUs * BUCKETS) this.halve();
    const at = Math.max(0, Math.floor(event.atUs / this.bucketUs));
    const severity = eventSeverity(event) + 1;
    if (severity > (this.maxSeverity[at] ?? 0)) this.maxSeverity[at] = severity;
  }

  /**
   * Divides `[0, headUs]` into `count` bins and returns each bin's highest severity plus 1, or 0 if
   * it has no events.
   */
  bins(headUs: number, count: number): Uint8Array {
    const out = new Uint8Array(count);
    const run = Math.max(1, headUs);
    const last = Math.min(BUCKETS - 1, Math.floor(run / this.bucketUs));
    for (let at = 0; at <= last; at++) {
      const severity = this.maxSeverity[at] ?? 0;
      if (severity === 0) continue;
      const bin = Math.min(count - 1, Math.floor((((at + 0.5) * this.bucketUs) / run) * count));
      if (severity > (out[bin] ?? 0)) out[bin] = severity;
    }
    return out;
  }

  /** Merges pairs of buckets, which doubles the bucket length. */
  private halve(): void {
    for (let at = 0; at < BUCKETS / 2; at++)
      this.maxSeverity[at] = Math.max(
        this.maxSeverity[at * 2] ?? 0,
        this.maxSeverity[at * 2 + 1] ?? 0,
      );
    this.maxSeverity.fill(0, BUCKETS / 2);
    this.bucketUs *= 2;
  }
}
