import type { Phases } from '../Recorded.ts';
import type { FeedEvent } from './feed.ts';

/** A Sentinel run in the recordings' format. */
export interface SentinelRun {
  readonly seed: number;
  /** The Sentinel that was elected first, and the replica that it promoted. */
  readonly leader: string | null;
  readonly promoted: string | null;
  readonly phases: Phases;
  /** All events that the Sentinels published. */
  readonly events: readonly FeedEvent[];
}
