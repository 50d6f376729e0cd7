/** The options and arguments of the library's functions. */

export type ServerName =
  | 'redis-7.0'
  | 'redis-7.2'
  | 'redis-7.4'
  | 'redis-8.8'
  | 'valkey-8.1'
  | 'valkey-9.1';

export interface WorldOptions {
  /**
   * The server to simulate. Another version, such as `redis-8.2`, selects the nearest one and prints
   * a warning. Default: `redis-7.0`.
   */
  readonly server?: ServerName | (string & {}) | undefined;
  /**
   * Directives for every node's redis.conf, such as `{ maxmemory: '10mb', appendonly: 'yes' }`.
   * `undefined` values are ignored.
   */
  readonly config?: Readonly<Record<string, string | number | undefined>> | undefined;
  /**
   * Sets `requirepass` and `masterauth` on every node. Sentinels use it to connect to the nodes.
   * Their own password is `sentinelPassword`.
   */
  readonly password?: string | undefined;
  /**
   * The supervisor that starts a node again after it has exited, with its own delays and back-off.
   * `kill()` is then a crash, and `stop()` keeps a node down. Default: `none`.
   */
  readonly supervisor?: 'none' | 'kubernetes' | 'docker' | 'systemd' | undefined;
  /**
   * A `persistent` volume outlives its pod. An `ephemeral` one outlives a crash, but not
   * `deletePod()` or a rollout. With `none`, every exit loses the files. Default: `persistent`.
   */
  readonly volume?: 'persistent' | 'ephemeral' | 'none' | undefined;
  /**
   * The probe that `rollout()` and `drain()` wait for: `ping` (answers PING), `sync` (is in sync),
   * or a whole probe such as `sync every 2 s`. Default: `ping`.
   */
  readonly readiness?: 'ping' | 'sync' | 'none' | (string & {}) | undefined;
  /** Further settings of the supervisor, such as `pod-start 2 s; liveness ping`. See docs/reference/supervisor-settings.md. */
  readonly supervision?: string | undefined;
  /** Number of data centres to spread the nodes across, for the `SITE` command. Default: 1. */
  readonly sites?: number | undefined;
  /** Round-trip time between two sites, in ms. Default: 10. */
  readonly siteLatencyMs?: number | undefined;
  /** Seed for all randomness in the simulation. Default: 1. */
  readonly seed?: number | undefined;
  /** Port of the first node; the other nodes use the following ports. Default: any free range. */
  readonly port?: number | undefined;
  /** Address that the nodes listen on and announce. Default: 127.0.0.1. */
  readonly host?: string | undefined;
  /**
   * `real` simulates the CPU time of each command. With `free`, commands take no simulated time.
   * Default: `real`, or `free` with a manual clock.
   */
  readonly cpu?: 'real' | 'free' | undefined;
  /**
   * With `real`, simulated time follows real time. With `manual`, it moves only when the test
   * fast-forwards and when a client's command needs it to, so the same seed gives the same history.
   * Default: `real`, or `manual` if `timers` is given.
   */
  readonly clock?: 'real' | 'manual' | undefined;
  /**
   * The test's fake timers: `vi`, `jest`, or `mock.timers` of node:test. Every fast-forward then
   * advances them together with the simulation.
   */
  readonly timers?: FakeTimers | undefined;
  /**
   * By default, `settled`, `until` and the operations wait in real time while a client is connected,
   * so that its timers run, and only `advance` skips time. With `true`, all of them skip. With
   * `false`, none does. It has no effect with `timers`.
   */
  readonly fastForward?: boolean | undefined;
  /** Opens the control port for other programs. Pass a port number, or `true` for any free port. */
  readonly controlPort?: number | boolean | undefined;
  /**
   * Serves the web UI, attached to this simulation. Pass a port number, or `true` for any free
   * port.
   */
  readonly ui?: number | boolean | undefined;
  /**
   * Runs the simulation in a child process, so that it keeps running while this process blocks, for
   * example in `execSync`.
   */
  readonly ownProcess?: boolean | undefined;
}

export type FakeTimers =
  | { advanceTimersByTimeAsync(ms: number): unknown }
  | { tick(ms: number): unknown };

export interface ClusterOptions extends WorldOptions {
  /** Number of masters, at most 1000. Default: 3. */
  readonly masters?: number | undefined;
  /** Number of replicas per master. Default: 1. */
  readonly replicas?: number | undefined;
  /**
   * Number of extra nodes that have no slots and have not joined a cluster. Unless `masters` or
   * `replicas` is also set, only these nodes start.
   */
  readonly empty?: number | undefined;
  /** `cluster-node-timeout`. Default: 2000, or 15000 with more than 334 masters. */
  readonly nodeTimeoutMs?: number | undefined;
  /**
   * `settled` starts a cluster that has already run for an hour; `cold` boots all nodes at once.
   * Default: `cold` for up to 100 nodes, otherwise `settled`.
   */
  readonly start?: 'settled' | 'cold' | undefined;
}

export interface SentinelOptions extends WorldOptions {
  /** Number of masters, which are named `mymaster`, `mymaster2` and so on. Default: 1. */
  readonly masters?: number | undefined;
  /** Number of replicas per master. Default: 2. */
  readonly replicas?: number | undefined;
  /** Number of Sentinels. Default: 3. */
  readonly sentinels?: number | undefined;
  /** Number of Sentinels that must agree that a master is down. Default: a majority. */
  readonly quorum?: number | undefined;
  /** `down-after-milliseconds`. Default: 2000. */
  readonly downAfterMs?: number | undefined;
  /** `failover-timeout`. Default: 180000, as in Redis. */
  readonly failoverTimeoutMs?: number | undefined;
  /** The password that the Sentinels require. Default: none. */
  readonly sentinelPassword?: string | undefined;
}

export interface ServerOptions extends WorldOptions {
  /** Number of replicas. Default: 0. */
  readonly replicas?: number | undefined;
}

/** Identifies a node or a Sentinel, by its port number or by any object with that `port`. */
export type NodeRef = { readonly port: number } | number;
export type Nodes = NodeRef | readonly NodeRef[];
/**
 * The other side of a network fault: specific nodes, all other nodes (`others`), the `clients`, or
 * a list of these.
 */
export type Side = NodeRef | 'others' | 'clients' | readonly (NodeRef | 'others' | 'clients')[];

/**
 * Identifies a client's connection, by its socket (such as `redis.stream` of ioredis) or by the
 * `addr` that CLIENT INFO and CLIENT LIST report (such as `127.0.0.1:50000`).
 */
export type ClientRef =
  | string
  | { readonly localAddress?: string | undefined; readonly localPort?: number | undefined };

export interface RestartOptions {
  /**
   * Restarts the node as this server, which it also runs after later restarts. If that server
   * cannot read the node's files, the node exits, and its log says why.
   */
  readonly server?: ServerName | undefined;
  /** Deletes the snapshot and the AOF first, and keeps nodes.conf and the configuration. */
  readonly withoutData?: boolean | undefined;
  /** Removes whatever the node's server cannot read from its configuration and its nodes.conf. */
  readonly repair?: boolean | undefined;
  /**
   * Deletes the node's files first, so it starts with no data and, in a cluster, with a new node
   * ID.
   */
  readonly withoutFiles?: boolean | undefined;
  /** Restarts the node on this port, which it also uses for later restarts. */
  readonly port?: number | undefined;
  /** Directives that apply to this start only. */
  readonly config?: Readonly<Record<string, string | number | undefined>> | undefined;
}

export type DiskFault =
  /** Fills the disk. */
  | 'full'
  /** Restores the disk's free space and speed. */
  | 'free'
  /** Adds this delay to each fsync. */
  | { readonly slowMs: number }
  /** Truncates the append-only file by this many bytes. The node must be dead. */
  | { readonly tearBytes: number }
  /** Overwrites four bytes in the middle of the AOF or the RDB file. The node must be dead. */
  | { readonly corrupt: 'aof' | 'rdb' };

export interface ErrorOptions {
  /** Number of commands to reject. Default: 1. `Infinity` rejects them until `heal()` is called. */
  readonly times?: number | undefined;
  /** Rejects only commands that use this key. */
  readonly key?: string | Uint8Array | undefined;
  /** Rejects only commands that are sent to this node. */
  readonly node?: NodeRef | undefined;
}

export interface FailoverOptions {
  /** In a cluster, does not wait for the master. Without Cluster, goes ahead if the replica lags. */
  readonly force?: boolean | undefined;
  /** Promotes the replica without the consent of any other node. */
  readonly takeover?: boolean | undefined;
}

export interface MoveOptions {
  /**
   * Stops after half of the slot's keys, beginning with the given key, so that clients get ASK and
   * TRYAGAIN. Call `moveSlot` again without this option to finish.
   */
  readonly halfway?: boolean | undefined;
}

export interface AddNodeOptions {
  /** The master whose replica the new node becomes. */
  readonly replicaOf?: NodeRef | undefined;
}

export interface RollingRestartOptions {
  /** Whether each master hands over to a replica before it stops. Default: true. */
  readonly failover?: boolean | undefined;
  /** How long each node stays down. Default: 1000. */
  readonly downMs?: number | undefined;
}

export interface RolloutOptions {
  /** Whether a preStop hook first hands a master's role to a replica. Default: false. */
  readonly failover?: boolean | undefined;
  /** The simulated time within which each pod must stop, and then become ready. Default: 600000. */
  readonly withinMs?: number | undefined;
}

export interface UpgradeOptions extends RolloutOptions {
  /** The server that the new pods run. By default, each node keeps its server. */
  readonly server?: ServerName | undefined;
  /** Directives that are installed together with `server`, and apply to every later start. */
  readonly config?: RestartOptions['config'];
}

export interface UntilOptions {
  /** Maximum simulated time to wait, in ms. Default: 60000, or 5000 with `fastForward: false` and in `forEachFault`. */
  readonly withinMs?: number | undefined;
  /** Real time to keep waiting after `withinMs`, so that client timers can fire. Default: 3000, or 0 if they already have. */
  readonly graceMs?: number | undefined;
}
