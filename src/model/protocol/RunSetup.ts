/**
 * The initial state of a run: hosts, processes and their shared settings. `expandSetup` generates
 * uniform setups from a few counts. The engine version, the RunSetup and the timed inputs fully
 * determine a run (see ARCHITECTURE.md), so nothing else is needed to share, rewind or reproduce
 * it.
 */
import type { ApplicationSetup } from './Application.ts';
import type { TrafficSetup } from './Traffic.ts';
import type { NodeKind } from './deployment.ts';
import type { ServerName } from './servers/serverNames.ts';
import type { GuessedPart, SupervisionSetup } from './supervisor/Supervision.ts';
import type { ServerSize } from './ServerSize.ts';
import type { LabGoals } from './LabGoals.ts';

/** Incremented whenever the same seed and inputs would produce a different history. */
export const ENGINE_VERSION = 12;

/** The exercises and attempts of this engine version and earlier ones are replayed with `engine11Rules`. */
export const ENGINE_11 = 11;

/** A machine. Its processes share its address, disk and power supply. */
export interface HostSetup {
  readonly ip: string;
}

/** First and last slot, inclusive. */
export type SlotRange = readonly [first: number, last: number];

/** A node's own entry in nodes.conf, for a cluster that was formed before the run. */
export interface MemberSetup {
  /** The node ID, 40 hex digits. Generated randomly if absent. */
  readonly id?: string;
  /** The node's configEpoch. */
  readonly epoch: number;
  /** The node's slots, if any, in ascending order. */
  readonly slots?: readonly SlotRange[];
  /** Index of the node's master. Absent for a master. */
  readonly replicaOf?: number;
  /**
   * A master's initial replication offset in bytes, used when the cluster starts in a steady state.
   * Defaults to the offset that an idle master reaches after an hour.
   */
  readonly offset?: number;
}

/** The files that a process finds in its directory when it first starts. */
export interface FilesSetup {
  /**
   * The node's nodes.conf, if it has one. All nodes with a `MemberSetup` are in one cluster and
   * know each other. A node marked `alone` has an ID but knows no other node.
   */
  readonly nodesConf?: MemberSetup | 'alone';
}

export interface ProcessSetup {
  readonly kind: NodeKind;
  /**
   * The display name: `A` for the initial master of the first shard, `A/1` for its first replica.
   */
  readonly name: string;
  /**
   * The node's name in the user's files, which is shown in place of `name`. It does not affect the
   * run, and a fault line may use either.
   */
  readonly label?: string;
  /**
   * The 0-based ID of the node's original shard. A data node that belongs to no
   * shard has a shard of its own, with a separate index. Sentinels use -1.
   */
  readonly shard: number;
  /** Index of the process's host in `hosts`. */
  readonly host: number;
  /** The client port. The cluster bus port is 10000 higher. */
  readonly port: number;
  /**
   * The process's own directives, which override the run's shared directives. A Sentinel ignores
   * the shared directives. For a Sentinel directive that names a master, the key includes that
   * name: `sentinel monitor a` maps to `10.0.0.1 7000 1`.
   */
  readonly config?: Readonly<Record<string, string>>;
  /** The server that the process starts as, if it differs from the run's server. */
  readonly server?: ServerName;
  /** The process's initial files. If absent, its data directory is empty. */
  readonly files?: FilesSetup;
  /**
   * The ordinal of the process's pod. Processes with the same ordinal are replaced together, and a
   * rollout begins with the highest. If absent, the process has a pod of its own, after all others.
   */
  readonly pod?: number;
  /** The process's own supervision options, which override the run's shared options. */
  readonly supervision?: SupervisionSetup;
  /**
   * The parts of the deployment files that were not understood. They do not affect the run, but the
   * Resilience check passes no restart that depends on one.
   */
  readonly guessed?: readonly GuessedPart[];
}

/**
 * Settings of a live simulation, which real clients connect to: the clients' address and the
 * wall-clock time.
 */
export interface LiveSetup {
  /** IP address of the external clients' host. */
  readonly ip: string;
  /** Wall clock (Unix epoch, µs) at virtual time 0. */
  readonly startWallUs: number;
  /** Packets to and from external clients take no time at all, as a manual clock requires. */
  readonly instantClients?: true;
}

/** Data centres. The console, and clients that are in none of them, have the same latency to all. */
export interface SitesSetup {
  /** The 0-based site of each host. A host that is not listed is in the first site. */
  readonly ofHost: readonly number[];
  /** One-way latency added between hosts in different sites, in integer µs, 0..10_000_000. */
  readonly latencyUs: number;
  /**
   * The 0-based site of each instance of the clients, whose latency and faults it shares. The list
   * repeats for further instances. If absent, the clients are in no site.
   */
  readonly ofInstance?: readonly number[];
}

export interface NetworkSetup {
  /** Median one-way latency between two hosts, in integer µs, 1..10_000_000. */
  readonly latencyUs: number;
  /**
   * Latency jitter (roughly the distance from the median to the 90th percentile), in integer µs.
   */
  readonly jitterUs: number;
  /**
   * TCP segments lost per 1000, 0..900. A loss causes a retransmission delay, never missing data.
   */
  readonly lossPermille: number;
  /** Bits per second of each host's link; 0 = unlimited. */
  readonly bandwidthBps: number;
  /** One-way latency between a client and a node, in integer µs. */
  readonly clientLatencyUs: number;
  /** The placement of hosts in sites. If absent, all hosts are in one site. */
  readonly sites?: SitesSetup;
}

/**
 * A machine profile, which sets the simulated costs of CPU work, process wake-ups and disk access.
 * `recorded` models the machine on which real Redis was measured. `contended` models the same
 * machine under the load of taking those measurements. `free` has no costs.
 */
export type MachineName = 'typical' | 'recorded' | 'contended' | 'free';

/**
 * Client libraries whose retry behaviour the simulated clients can imitate, each with its default
 * settings.
 */
export const CLIENT_LIBRARIES = [
  'ioredis',
  'node-redis',
  'redis-py-4',
  'redis-py-8',
  'go-redis',
] as const;

export type ClientLibrary = (typeof CLIENT_LIBRARIES)[number];

export interface WorkloadSetup {
  /** Number of clients, 0..1000. Each waits for its replies before sending more commands. */
  readonly clients: number;
  /** Target commands per second across all clients, or 0 for as fast as replies arrive. */
  readonly ratePerSecond: number;
  /** Number of distinct keys, named `key:<n>`, 1..10_000_000. */
  readonly keySpace: number;
  /** Percentage of reads, 0..100. */
  readonly readPercent: number;
  /** Bytes of each written value, 0..1_048_576. */
  readonly valueBytes: number;
  /** Pipeline depth: the number of commands sent before waiting for replies, 1..1000. */
  readonly pipeline: number;
  /** Reads go to replicas (READONLY connections). */
  readonly readFromReplicas: boolean;
  /** Recorded commands to replay with their original timing, instead of generated commands. */
  readonly replay: readonly ReplayCommand[] | null;
  /**
   * The library that the clients imitate. The default is a generic client that times out and
   * retries after 1 s.
   */
  readonly library?: ClientLibrary;
  /** Timeout for replies and connections in ms, 1..600_000. Defaults to the library's timeout. */
  readonly timeoutMs?: number;
  /**
   * If set (1..600_000 ms), each write is followed by `WAIT 1 <waitMs>`, and counts as acknowledged
   * only if a replica has received it.
   */
  readonly waitMs?: number;
  /** Clients hard-code their master's initial address instead of discovering the current master. */
  readonly fixedAddress?: true;
  /**
   * If set, requests arrive at `ratePerSecond` without waiting for replies, and `clients` is the
   * number of connections to each node.
   */
  readonly traffic?: TrafficSetup;
  /** A program whose requests run in addition to those of `clients`. */
  readonly application?: ApplicationSetup;
  /** The number of machines that the clients and the application run on, 1..3. Defaults to 1. */
  readonly instances?: number;
}

/** A workload with no clients. */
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

/** Returns the same workload without `fixedAddress`. */
export function withoutFixedAddress({
  fixedAddress: _previous,
  ...workload
}: WorkloadSetup): WorkloadSetup {
  return workload;
}

/** One command of a replayed file. Strings are binary strings (code units 0..255). */
export interface ReplayCommand {
  /**
   * Time of the command in µs after the start of the replay. Times never decrease from one command
   * to the next.
   */
  readonly atUs: number;
  /** 0-based index of the recorded connection that sent the command. */
  readonly client: number;
  /**
   * The database to select before the command. If absent, the connection keeps its current
   * database, initially 0.
   */
  readonly db?: number;
  readonly argv: readonly string[];
}

export interface RunSetup {
  readonly engineVersion: number;
  /** The random seed, from 0 to 2^32-1. Every random stream of the run is derived from it. */
  readonly seed: number;
  readonly scenario: string;
  /** The server that every node simulates. If absent, it is Redis 7.0. */
  readonly server?: ServerName;
  readonly hosts: readonly HostSetup[];
  /**
   * The initial processes. A node's index is its position in this list, and nodes added later
   * follow.
   */
  readonly processes: readonly ProcessSetup[];
  /**
   * Number of shards that own slots. The slots are divided evenly unless the nodes' files assign
   * them.
   */
  readonly shards: number;
  /** CONFIG directives given to every redis-server at boot, e.g. `{'cluster-node-timeout': '2000'}`. */
  readonly config: Readonly<Record<string, string>>;
  /** Options such as `quorum` for all Sentinels, including those that an operation adds later. */
  readonly sentinelSettings?: Readonly<Record<string, string>>;
  readonly network: NetworkSetup;
  readonly machine: MachineName;
  /** Defaults to `full`. A `maxmemory` directive overrides the memory of a small server. */
  readonly serverSize?: ServerSize;
  readonly workload: WorkloadSetup;
  /**
   * Start in a steady state, as if the cluster had run for an hour: links are up, node tables are
   * current and replicas are in sync. Otherwise the run starts cold: all processes boot at once and
   * must establish every link.
   */
  readonly settled?: true;
  /**
   * The clients of several independent masters all use whichever server answers. Only runs that an
   * earlier engine version saved have this field, so that they replay unchanged.
   */
  readonly unboundClients?: true;
  /**
   * Unsent packets survive a power cut, a client with `commandTimeout` follows every failover, the trace
   * reports an undelivered write as lost, a lesson's claims join the outages of different clients, and an
   * experiment does not wait for undecided writes. Only
   * the runs of stored exercises have this field, so that their marks do not change.
   */
  readonly engine11Rules?: true;
  /** How all processes are supervised. If absent, a process that ends stays down. */
  readonly supervision?: SupervisionSetup;
  /** A lab starts without processes. The user starts them in its terminals. */
  readonly lab?: true;
  /** The engine version that made a stored lab, as `labVersion.ts` records it. A new lab has none. */
  readonly labVersion?: number;
  /** The steps of a lab exercise. Only an observer reads them. */
  readonly goals?: LabGoals;
  /** Present only in a simulation that serves real clients. */
  readonly live?: LiveSetup;
}
