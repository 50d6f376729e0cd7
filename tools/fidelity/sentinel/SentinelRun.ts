import type { Phases } from '../Recorded.ts';
import type { FeedEvent } from './feed.ts';

/** A simulated Sentinel run, in the same format as the runs recorded on real servers. */
export interface SentinelRun {
  readonly seed: number;
  /** The Sentinel that was elected first, and the replica that it promoted. */
  readonly leader: string | null;
  readonly promoted: string | null;
  readonly phases: Phases;
  /** All events that the Sentinels published. */
  readonly events: readonly FeedEvent[];
}
