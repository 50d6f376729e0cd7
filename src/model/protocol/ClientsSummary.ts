/** The part of the run summary that describes the simulated clients. */
import type { ClientLibrary } from './RunSetup.ts';
import type { NodeIndex } from './WorldInput.ts';

/** How the simulated clients discover the address of one Sentinel-monitored master. */
export interface MasterPath {
  /** The Sentinels' name for the master. */
  readonly name: string;
  /** The node that the clients connect to, or -1 if they have not discovered it yet. */
  readonly node: NodeIndex;
  /** The Sentinel that supplied the address, or -1 if the address is hard-coded. */
  readonly reportedBy: NodeIndex;
  /** Whether the clients are currently looking up the master. */
  readonly isSearching: boolean;
}

/** The interval of the finest samples of successful requests. */
export const SAMPLE_US = 100_000;

/** The clients that have an unfinished command for an unavailable shard, and so send no other. */
export interface WaitingClients {
  readonly clients: number;
  /** The shards that they wait for, in ascending order. */
  readonly shards: readonly number[];
}

/** The details of one second of the workload that the timeline needs besides its totals. */
export interface SecondDetails {
  /** The successful requests in each `SAMPLE_US` of the second. */
  readonly okSamples?: readonly number[];
  readonly traffic?: TrafficSecond;
  /** The clients that were waiting for an unavailable shard at the end of the second. */
  readonly waiting?: WaitingClients;
}

/** The requests of one second, for a workload with `traffic`. Each request ends once, whatever its retries. */
export interface TrafficSecond {
  /** The requests that arrived, including the writes that fill a cache after a miss. */
  readonly offered: number;
  readonly served: number;
  readonly timedOut: number;
  /** Requests that found a full queue. */
  readonly rejected: number;
  /** Requests that ended with an error reply or a lost connection. */
  readonly failed: number;
  /** Reads that found their key, and reads that did not. */
  readonly hits: number;
  readonly misses: number;
  /** The latency includes the wait for a connection, and requests that timed out. */
  readonly latencyP99Us: number;
}

/** One of the machines on which the clients and the application run. */
export interface InstanceSummary {
  /** The number of simulated clients on it. */
  readonly clients: number;
  readonly pausedSinceUs: number | null;
  /** Present while the instance is down because its site has no power. It is not paused then. */
  readonly poweredOffSinceUs?: number;
  readonly okPerSecond: number;
  /** The nodes to which the workload sends its commands, according to this instance's own discovery. */
  readonly nodes: readonly NodeIndex[];
}

/** Consecutive slots for which an instance of the clients has cached the same node. */
export interface CachedRange {
  readonly first: number;
  readonly last: number;
  /** -1 if the instance has no node for these slots, or no node has the cached address. */
  readonly node: NodeIndex;
  /** Whether another node owns some of these slots now. */
  readonly isStale: boolean;
}

export interface ClientsSummary {
  /**
   * In a cluster with simulated clients or an application, the slot map that each instance has cached,
   * covering all slots in order. It is empty until the instance has fetched one.
   */
  readonly maps?: readonly (readonly CachedRange[])[];
  /** The 1-based site of each instance, if the clients are placed in sites. */
  readonly sites?: readonly number[];
  /** Absent if there is one instance, and it is running. */
  readonly instances?: readonly InstanceSummary[];
  /** The last full second. */
  readonly traffic?: TrafficSecond;
  /** The same figures for the whole run. */
  readonly trafficTotals?: TrafficSecond;
  /** The clients of all instances together. */
  readonly clients: number;
  /** The library that the clients imitate, or null for the generic client. */
  readonly library: ClientLibrary | null;
  /** Whether the clients use a hard-coded master address. */
  readonly hasFixedAddress: boolean;
  /** Set if the clients and the consoles send AUTH to a server when they connect. */
  readonly logsIn?: true;
  /** Whether the workload has no writes. */
  readonly isReadOnly?: boolean;
  /** One entry for each master that has clients. Empty if there are no clients or no Sentinels. */
  readonly masters: readonly MasterPath[];
  /** Rates over the last full virtual second. */
  readonly okPerSecond: number;
  readonly errorsPerSecond: number;
  readonly redirectsPerSecond: number;
  /** Errors in the last full second and the current partial second. */
  readonly errorsLately: number;
  /** Totals since the start of the run. */
  readonly ok: number;
  readonly errors: number;
  readonly moved: number;
  readonly ask: number;
  readonly timeouts: number;
  /** Writes that the clients gave up on and reported to their callers as failed. */
  readonly failedWrites: number;
  readonly latencyP50Us: number;
  readonly latencyP99Us: number;
  /**
   * For each shard: 1 if its last operation succeeded, 0 if it failed, -1 if there has been none.
   */
  readonly shardOk: readonly number[];
  /** Absent if no client is waiting for an unavailable shard. */
  readonly waiting?: WaitingClients;
}

export function pausedInstances({ instances = [] }: ClientsSummary): readonly number[] {
  return instances.flatMap(({ pausedSinceUs }, instance) =>
    pausedSinceUs === null ? [] : instance,
  );
}

/** The workload's results for one simulated second, from `second - 1` to `second`. */
export interface ClientSecond extends SecondDetails {
  readonly second: number;
  readonly ok: number;
  readonly errors: number;
  readonly redirects: number;
  readonly latencyP50Us: number;
  readonly latencyP99Us: number;
}
