/**
 * The start of a run: hosts, processes, and what they have in common. `expandSetup` makes the usual ones
 * from a few counts. Engine version + RunSetup + the timed inputs are the whole history of a run
 * (ARCHITECTURE, "history"): a link, a rewind, a branch and a bug report carry nothing else.
 */
import type { NodeKind } from './deployment.ts';

/** Bumped whenever the same seed and inputs would give another history. */
export const ENGINE_VERSION = 4;

/** A machine: what runs on it shares its address, its disk and its power. */
export interface HostSetup {
  readonly ip: string;
}

/** First and last slot, both included. */
export type SlotRange = readonly [first: number, last: number];

/** The facts about itself in the nodes.conf of a member whose cluster was formed before the run. */
export interface MemberSetup {
  /** 40 hex digits; absent = the run draws them. */
  readonly id?: string;
  /** Its configEpoch. */
  readonly epoch: number;
  /** Slots it owns, ascending; absent = none. */
  readonly slots?: readonly SlotRange[];
  /** Number of the process that it replicates; absent = it is a master. */
  readonly replicaOf?: number;
  /** How far a master's replication stream is at a settled start, bytes; absent = as far as an idle hour takes it. */
  readonly offset?: number;
}

/** The files that a process finds in its directory when it first starts. */
export interface FilesSetup {
  /**
   * All members of a setup are in one cluster and know each other; who is `alone` has an ID and knows nobody.
   * Absent: there is no such file.
   */
  readonly nodesConf?: MemberSetup | 'alone';
}

export interface ProcessSetup {
  readonly kind: NodeKind;
  /** `A` for a shard's first master, `A/1` for its first replica. */
  readonly name: string;
  /**
   * Shard among which the page draws it, 0-based; a node that belongs to none has a number of its own. Sentinels, who
   * have nothing to do with slots, have -1.
   */
  readonly shard: number;
  /** Its host's place in the list of hosts. */
  readonly host: number;
  /** Its bus listens 10000 higher. */
  readonly port: number;
  /**
   * Directives of its own, over the run's common ones. A Sentinel has these alone; a line that names a master is
   * called by all but its value: `sentinel monitor a` is `10.0.0.1 7000 1`.
   */
  readonly config?: Readonly<Record<string, string>>;
  /** Absent: an empty directory. */
  readonly files?: FilesSetup;
}

/** A world that real programs talk to: where they come from, and what time it is there. */
export interface LiveSetup {
  /** Address of the programs' host, as text. */
  readonly ip: string;
  /** Wall clock (Unix epoch, µs) at virtual time 0. */
  readonly startWallUs: number;
}

/** Data centres. Clients are equally near to all of them. */
export interface SitesSetup {
  /** The site of each host, from 0; a host that is not listed stands in the first. */
  readonly ofHost: readonly number[];
  /** One-way latency that is added between hosts of two sites, whole µs, 0..10_000_000. */
  readonly latencyUs: number;
}

export interface NetworkSetup {
  /** Median one-way latency between two hosts, whole µs, 1..10_000_000. */
  readonly latencyUs: number;
  /** Spread of the latency (about the distance from the median to the 90th percentile), whole µs. */
  readonly jitterUs: number;
  /** Segments lost per 1000, 0..900; a loss shows as a retransmission delay, never as missing data. */
  readonly lossPermille: number;
  /** Bits per second of each host's link; 0 = unlimited. */
  readonly bandwidthBps: number;
  /** One-way latency between a client and a node, whole µs. */
  readonly clientLatencyUs: number;
  /** Absent: all hosts stand in one place. */
  readonly sites?: SitesSetup;
}

/** CPU, wake-up and disk costs; `recorded` is the machine of the
 * reference runs, `contended` the same under the load of the recording, `free` costs nothing. */
export type MachineName = 'typical' | 'recorded' | 'contended' | 'free';

/** Client libraries whose conduct simulated clients can show, each as it is without any setting. */
export const CLIENT_LIBRARIES = [
  'ioredis',
  'node-redis',
  'redis-py-4',
  'redis-py-8',
  'go-redis',
] as const;

export type ClientLibrary = (typeof CLIENT_LIBRARIES)[number];

export interface WorkloadSetup {
  /** Closed-loop clients, 0..1000. */
  readonly clients: number;
  /** Target commands per second of all clients together; 0 = as fast as replies come. */
  readonly ratePerSecond: number;
  /** Distinct keys `key:<n>`, 1..10_000_000. */
  readonly keySpace: number;
  /** Share of reads, 0..100. */
  readonly readPercent: number;
  /** Bytes of each written value, 0..1_048_576. */
  readonly valueBytes: number;
  /** Commands sent before waiting for replies, 1..1000. */
  readonly pipeline: number;
  /** Reads go to replicas (READONLY connections). */
  readonly readFromReplicas: boolean;
  /** A recorded stream of commands to replay with its own timing instead of drawn commands. */
  readonly replay: readonly ReplayCommand[] | null;
  /** The library whose conduct the clients show; absent = a client of ours that gives up and asks anew after 1 s. */
  readonly library?: ClientLibrary;
  /** How long they wait for an answer or a connection, ms, 1..600_000; absent = as their library does. */
  readonly timeoutMs?: number;
  /** Each write is followed by `WAIT 1 <waitMs>`, 1..600_000, and counts if a replica has it; absent = none. */
  readonly waitMs?: number;
  /** They have the address of their master at the start written down, and ask nobody where it is now; absent = they ask. */
  readonly fixedAddress?: true;
}

/** Nobody writes or reads. */
export const NO_WORKLOAD: WorkloadSetup = {
  clients: 0,
  ratePerSecond: 0,
  keySpace: 1,
  readPercent: 0,
  valueBytes: 0,
  pipeline: 1,
  readFromReplicas: false,
  replay: null,
};

/** The same clients, who know no address by heart. */
export function asking({ fixedAddress: _former, ...workload }: WorkloadSetup): WorkloadSetup {
  return workload;
}

/** One command of a replayed file. Strings are binary strings (code units 0..255). */
export interface ReplayCommand {
  /** µs after the start of the replay, non-decreasing. */
  readonly atUs: number;
  /** Which of the recorded connections sent it, 0-based. */
  readonly client: number;
  /** Database that its connection goes to before it; absent = it stays where it is, at first in 0. */
  readonly db?: number;
  readonly argv: readonly string[];
}

export interface RunSetup {
  readonly engineVersion: number;
  /** 0..2^32-1; every random stream of the run derives from it. */
  readonly seed: number;
  readonly scenario: string;
  readonly hosts: readonly HostSetup[];
  /** Processes of the start: the number of a node is its place here. Those that join later follow. */
  readonly processes: readonly ProcessSetup[];
  /** Shards that share the slots, evenly unless their files say otherwise: 0 to this, exclusive. */
  readonly shards: number;
  /** CONFIG directives given to every redis-server at boot, e.g. `{'cluster-node-timeout': '2000'}`. */
  readonly config: Readonly<Record<string, string>>;
  readonly network: NetworkSetup;
  readonly machine: MachineName;
  readonly workload: WorkloadSetup;
  /**
   * The members of its cluster have run for an hour: links are up, tables fresh, replicas in step. Absent: a cold start,
   * in which all processes boot at once and every link has to be made.
   */
  readonly settled?: true;
  /** Absent in a run of the page's own. */
  readonly live?: LiveSetup;
}
