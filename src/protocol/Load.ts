/** The part of the run summary that describes the servers' load. Rates cover the last full second. */
import type { ServerSize } from './ServerSize.ts';
import type { NodeIndex } from './WorldInput.ts';

/** The number of equal slot ranges for which requests are counted. */
export const SLOT_BUCKETS = 128;

/** The parts add up to `used_memory`. */
export interface MemoryUse {
  readonly dataBytes: number;
  /** The replication backlog, and the buffers of replicas, clients and the AOF. */
  readonly bufferBytes: number;
  readonly overheadBytes: number;
  /** `maxmemory`, or 0 for no limit. */
  readonly limitBytes: number;
}

/** A key or a hash tag that gets a large share of a node's requests. */
export interface Hotspot {
  readonly kind: 'key' | 'tag';
  readonly name: string;
  readonly slot: number;
  /** Its share of the node's requests, 0..1. */
  readonly share: number;
}

export interface NodeLoad {
  readonly node: NodeIndex;
  /** The share of the time for which the main thread was busy, 0..1. */
  readonly cpuShare: number;
  readonly isOverloaded: boolean;
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
  readonly memory: MemoryUse;
  /** Whether the node rejects writes with OOM. */
  readonly isFull: boolean;
  readonly evictedKeys: number;
  readonly evictionsPerSecond: number;
  readonly staleReadsPerSecond: number;
  /** The latest stale read, with the numbers of the write that it returned and the one that it missed. */
  readonly lastStaleRead: {
    readonly key: string;
    readonly got: number;
    readonly missed: number;
  } | null;
  readonly hotspot: Hotspot | null;
}

export interface LoadSummary {
  readonly serverSize: ServerSize;
  /** One entry for each running server. */
  readonly nodes: readonly NodeLoad[];
  /** Requests per second in each of the `SLOT_BUCKETS` ranges. Empty without Cluster. */
  readonly slotRequests: readonly number[];
  /** Totals since the start of the run. */
  readonly evictedKeys: number;
  readonly staleReads: number;
}
