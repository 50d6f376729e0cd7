/** Simulated Redis or Valkey nodes on real TCP ports, for tests. The manual is docs/testing.md. */
/// <reference lib="esnext.disposable" />
import type {
  AddNodeOptions,
  ClientRef,
  ClusterOptions,
  DiskFault,
  ErrorOptions,
  FailoverOptions,
  MoveOptions,
  NodeRef,
  Nodes,
  RestartOptions,
  RollingRestartOptions,
  RolloutOptions,
  SentinelOptions,
  ServerOptions,
  Side,
  UpgradeOptions,
  UntilOptions,
} from './options.js';
import type { FaultOptions, FaultReport, FaultTestRun } from './faults.js';
import type { FilesFacts, FilesMode, FilesOptions } from './files.js';
import type { Address, LostWrite, Reply, Status, WaitingClient } from './results.js';

export * from './faults.js';
export * from './files.js';
export * from './options.js';
export * from './results.js';

/**
 * Starts a Redis Cluster. Resolves when every node accepts commands, all nodes agree, and every
 * replica is in sync.
 */
export declare function startCluster(options?: ClusterOptions): Promise<ClusterWorld>;
/** Starts a master with replicas, and Sentinels that have discovered all of them and each other. */
export declare function startSentinel(options?: SentinelOptions): Promise<SentinelWorld>;
/** Starts a standalone server with 16 databases, and optionally replicas. */
export declare function startServer(options?: ServerOptions): Promise<ServerWorld>;
/**
 * Starts the deployment that Compose, Kubernetes, Helm or configuration files describe, as `slotscope
 * check` reads them. Its nodes listen on and announce only loopback addresses.
 *
 * Rejects with the file, the line and the cause if the files have an error or were not understood.
 *
 * @param paths files or folders, relative to the working directory
 */
export declare function startFromFiles<Mode extends FilesMode = FilesMode>(
  paths: string | URL | readonly (string | URL)[],
  options?: FilesOptions<Mode>,
): Promise<FilesWorld<Mode>>;

/**
 * Runs a test without a fault, and then once for each standard fault that applies to the deployment.
 * Each run gets a new world from `start`, which is closed afterwards, and in which no time is
 * skipped unless it has fake timers.
 *
 * Rejects with a `FaultsError` if a run fails and its fault is not accepted, or if a fault never struck.
 */
export declare function forEachFault<W extends World>(
  start: () => W | PromiseLike<W>,
  test: (run: FaultTestRun<W>) => unknown,
  options?: FaultOptions,
): Promise<FaultReport>;

/**
 * Runs a test once for each seed: 1 to `seeds`, or the listed ones. A world that the test starts gets
 * the seed, and is closed afterwards. The first failure rejects with the seed, the world's
 * `explain()` and its link.
 */
export declare function forEachSeed(
  seeds: number | readonly number[],
  test: (run: SeedRun) => unknown,
): Promise<void>;

export interface SeedRun {
  readonly seed: number;
  /** Returns a whole number from `min` to `max`, inclusive. The same seed gives the same numbers. */
  readonly random: (min: number, max: number) => number;
}

/**
 * A running simulated deployment. If an operation is not possible, its promise rejects with an
 * error that explains why.
 */
export interface World extends AsyncDisposable {
  /** Addresses of the data nodes: first the initial masters, then their replicas, then the added nodes. Each read returns new objects, so compare nodes by `port`. */
  readonly nodes: Address[];
  /** The control port, or null unless the `controlPort` option is set. */
  readonly controlPort: number | null;
  /** The URL of the web UI, or null unless the `ui` option is set. */
  readonly pageUrl: string | null;

  /**
   * Fast-forwards simulated time by `ms`, up to one day. The timers of your clients advance too only if
   * the `timers` option is set.
   */
  advance(ms: number): Promise<void>;
  /**
   * Waits until all failures have been detected, failovers and slot migrations have finished, all nodes agree
   * and all replicas are in sync. After `withinMs` of simulated time (default: 30 minutes), rejects
   * with the condition that is still unmet. The option `fastForward` says when the wait is skipped.
   *
   * @returns the simulated time that it took, in ms
   */
  settled(options?: { readonly withinMs?: number | undefined }): Promise<number>;
  /**
   * Waits, as `settled` does, until `condition` returns a truthy value, and resolves with that value. If
   * `condition` throws, it is retried.
   */
  until<T>(condition: () => T, options?: UntilOptions): Promise<Truthy<Awaited<T>>>;
  /** Waits until `promise` settles, then resolves or rejects with its result. */
  until<T>(promise: PromiseLike<T>, options?: UntilOptions): Promise<T>;
  /**
   * Restores the initial state on the same ports, with no data, no faults and the clocks at real
   * time. Closes all client connections.
   */
  reset(): Promise<void>;

  /**
   * Returns the master that owns this key. A dead master remains the owner until it is failed over.
   * While the key's slot is being migrated, the owner is the node that would serve the key.
   */
  ownerOf(key: string | Uint8Array): Promise<Address>;
  /**
   * Returns the running masters that clients are sent to, in the order of `nodes`: those that own
   * slots, or those that the Sentinels announce. A dead, paused or replaced master is left out.
   */
  masters(): Promise<Address[]>;
  /** Returns the running nodes that replicate from `master`. */
  replicasOf(master: NodeRef): Promise<Address[]>;
  /** Returns the state of every node, and the active network faults. */
  status(): Promise<Status>;
  /**
   * Returns the acknowledged writes that no longer exist in memory or on disk on any node, oldest
   * first. To rule out data loss, also check `atRisk()`.
   */
  lost(): Promise<LostWrite[]>;
  /**
   * Returns the acknowledged writes that are at risk, oldest first. Such a write exists only on
   * disk, or only on a node that is down, paused or has been failed over.
   */
  atRisk(): Promise<LostWrite[]>;
  /** Returns the client connections that are waiting for a reply, with the command and the node. */
  waiting(): Promise<WaitingClient[]>;

  /**
   * Kills the node, like `kill -9`. Its connections close, and its port refuses new ones until
   * `restart()` or a supervisor starts it again.
   */
  kill(nodes: Nodes): Promise<void>;
  /** Restarts the node. If it is running, it is killed first. */
  restart(nodes: Nodes, options?: RestartOptions): Promise<void>;
  /**
   * Freezes the node, like SIGSTOP. It stops responding, but its port still accepts connections.
   */
  pause(nodes: Nodes): Promise<void>;
  /** Resumes a paused node, like SIGCONT. */
  resume(nodes: Nodes): Promise<void>;
  /**
   * Powers off the node's host. Data that has not reached the disk is lost, and peers are not
   * notified.
   */
  powerOff(nodes: Nodes): Promise<void>;
  /** Powers on the node's host, which starts the node from the files on its disk. */
  powerOn(nodes: Nodes): Promise<void>;
  /**
   * Creates a network partition between `a` and `b` (default: all other nodes). With `oneWay`, only
   * traffic from `a` to `b` is dropped.
   */
  cut(a: Nodes, b?: Side, options?: { readonly oneWay?: boolean | undefined }): Promise<void>;
  /**
   * Sets the one-way latency between all nodes to `ms`. If `a` is given, adds `ms` of latency
   * between `a` and `b` instead; passing 0 removes that added latency.
   */
  latency(ms: number, a?: Nodes, b?: Side): Promise<void>;
  /**
   * Makes every master keep its writes for `ms` before it sends them to its replicas, or only to
   * these replicas. Unlike latency, this loses those writes if the master is killed. `lag(0)` ends it.
   */
  lag(ms: number, replicas?: Nodes): Promise<void>;
  /**
   * Removes all network faults and forced errors, or only the fault that has this `id` in
   * `status()`.
   */
  heal(id?: number): Promise<void>;
  /** Injects a disk fault on the node, or restores its disk. */
  disk(nodes: Nodes, fault: DiskFault): Promise<void>;
  /**
   * Shifts the node's wall clock by `ms`, backwards if negative. The value `'right'` resets it to
   * the correct simulated time.
   */
  clock(nodes: Nodes, ms: number | 'right'): Promise<void>;
  /**
   * Resets the client connections to these nodes, or to all nodes.
   *
   * @returns the number of connections that were reset
   */
  disconnect(nodes?: Nodes): Promise<number>;
  /**
   * Resets one client's connection to the node with a TCP RST. The other connections stay open.
   * Rejects if there is no such connection.
   */
  resetConnection(node: NodeRef, client: ClientRef): Promise<void>;
  /**
   * Rejects the next matching command (such as `SET`, `CLUSTER SLOTS`, or `*` for any) with `error`
   * (such as `OOM command not allowed`), without executing it.
   */
  forceError(command: string, error: string, options?: ErrorOptions): Promise<void>;

  /**
   * Promotes a replica with CLUSTER FAILOVER, SENTINEL FAILOVER or FAILOVER, and waits until it
   * is a master.
   */
  failover(replica: NodeRef, options?: FailoverOptions): Promise<void>;
  /** Migrates a slot, or the slot of a key, to another master of a cluster. */
  moveSlot(
    keyOrSlot: string | Uint8Array | number,
    to: NodeRef,
    options?: MoveOptions,
  ): Promise<void>;
  /** Spreads a cluster's slots evenly over all masters, including those that have none. */
  rebalance(): Promise<void>;
  /**
   * Starts a node and joins it. By default it is a master without slots in a cluster, and otherwise a
   * replica of the current master.
   */
  addNode(options?: AddNodeOptions): Promise<Address>;
  /**
   * Stops a node or a Sentinel for good, and makes the others forget it. In a cluster, a master's
   * slots and replicas are first moved to the other masters.
   */
  removeNode(node: NodeRef): Promise<void>;
  /** Shuts the nodes down gracefully with SIGTERM, and waits until they have exited. */
  shutdown(nodes: Nodes): Promise<void>;
  /** Shuts down and restarts every running node in turn: replicas, masters, and then Sentinels. */
  rollingRestart(options?: RollingRestartOptions): Promise<void>;
  /**
   * Stops the nodes as their supervisor does, with SIGKILL after the grace period, and waits
   * until they have exited. They stay down until `restart()`.
   */
  stop(nodes: Nodes): Promise<void>;
  /**
   * Deletes the nodes' pods, and waits until their processes have exited. Each new pod starts
   * later on the same port. It requires the supervisor `kubernetes` or `docker`.
   */
  deletePod(nodes: Nodes): Promise<void>;
  /** Replaces the pods on the nodes' machines in turn, in the same way as `rollout()`. */
  drain(nodes: Nodes, options?: RolloutOptions): Promise<void>;
  /**
   * Replaces every pod as a StatefulSet does, from the last node to the first, and waits until
   * the last pod is ready. If the rollout is stuck, it rejects with the nodes that are not ready,
   * and the rollout keeps waiting for them.
   */
  rollout(options?: UpgradeOptions): Promise<void>;
  /**
   * Sends one Redis command to a node on a new connection, logged in with the world's password. It
   * follows no redirection, and rejects if the reply is an error.
   */
  command(node: NodeRef, ...args: readonly (string | number | Uint8Array)[]): Promise<Reply>;

  /** Returns the last lines of the node's log. Default: 50 lines. */
  log(node: NodeRef, lines?: number): Promise<string>;
  /**
   * Returns a URL that replays this run in the web UI, with placeholders for passwords. `page`
   * defaults to the URL at which `npx slotscope` serves the web UI.
   */
  link(page?: string): Promise<string>;
  /**
   * Returns the current state, its cause, and the remedies that helped in what-if simulations, with
   * their commands and their cost. The search can take a few seconds, during which the nodes keep
   * serving. It changes nothing, and also works after `close()`.
   */
  explain(): Promise<string>;
  /**
   * Returns the status, logs, lost writes, the text of `explain()` and the link as text, to debug a
   * failed test. It also works after `close()`.
   */
  report(): Promise<string>;
  /**
   * Runs any control-port command, such as `control('SITE', 2, 'OFF')`, and returns its reply as
   * parsed JSON.
   */
  control(...args: readonly (string | number | Uint8Array)[]): Promise<unknown>;

  /** Closes all connections and frees the ports. An open simulation keeps the process running. */
  close(): Promise<void>;
}

export type Truthy<T> = Exclude<T, false | 0 | '' | null | undefined>;

export type ClusterWorld = World;

export interface SentinelWorld extends World {
  readonly sentinels: Address[];
  /** The Sentinels' name for the first master: `mymaster`, or the name in the files. */
  readonly name: string;
  /** Returns the current master, as reported by the Sentinels. */
  master(name?: string): Promise<Address>;
  /** Starts another Sentinel, and waits until the others know it. */
  addSentinel(): Promise<Address>;
}

/** A standalone deployment. `host`, `port` and `url` are the address of its first node. */
export interface ServerWorld extends World, Readonly<Address> {}

/** Types the members of another kind of world as undefined, so that a test can read them without narrowing. */
type Lacking<Other> = { readonly [Key in Exclude<keyof Other, keyof World>]?: undefined };

/** The world of `startFromFiles`. Its `mode` says which kind it is. */
export type FilesWorld<Mode extends FilesMode = FilesMode> = {
  cluster: ClusterWorld & FilesFacts<'cluster'> & Lacking<SentinelWorld & ServerWorld>;
  sentinel: SentinelWorld & FilesFacts<'sentinel'> & Lacking<ServerWorld>;
  standalone: ServerWorld & FilesFacts<'standalone'> & Lacking<SentinelWorld>;
}[Mode];
