/**
 * A node's keys of type stream, as the inspector shows them. (`StreamView` is about the replication stream.) Names and
 * words are binary strings, cut short; of each list only the first few are there.
 */

export interface QueueViews {
  /** Streams that the node has. */
  readonly count: number;
  /** Keys of any type, among which they were looked for. */
  readonly keyCount: number;
  readonly shown: readonly QueueView[];
}

export interface QueueView {
  readonly db: number;
  readonly key: string;
  readonly length: number;
  readonly lastId: string;
  readonly memoryBytes: number;
  /** The newest first. */
  readonly newest: readonly EntryView[];
  readonly groupCount: number;
  readonly groups: readonly GroupView[];
}

export interface EntryView {
  readonly id: string;
  readonly pairs: readonly (readonly [field: string, value: string])[];
  readonly hasMorePairs: boolean;
}

export interface GroupView {
  readonly name: string;
  readonly lastDeliveredId: string;
  /** Entries that nobody of it has had; null = the server cannot tell. */
  readonly lag: number | null;
  readonly pendingCount: number;
  /** Those with the lowest IDs. */
  readonly pending: readonly PendingView[];
  readonly consumerCount: number;
  readonly consumers: readonly ConsumerView[];
}

export interface PendingView {
  readonly id: string;
  readonly consumer: string;
  readonly idleMs: number;
  readonly deliveries: number;
}

export interface ConsumerView {
  readonly name: string;
  readonly pendingCount: number;
  readonly idleMs: number;
  /** One of its connections is blocked in XREADGROUP. */
  readonly isWaiting: boolean;
}
