/** Simulated Redis 7.0.15 nodes behind real TCP ports, for tests. The manual is docs/testing.md. */
/// <reference lib="esnext.disposable" />

/** Resolves when every node serves, all agree, and every replica has its copy. */
export declare function startCluster(options?: ClusterOptions): Promise<ClusterWorld>;
/** A master with replicas, and Sentinels that know all of them and each other. */
export declare function startSentinel(options?: SentinelOptions): Promise<SentinelWorld>;
/** One server with 16 databases, and replicas if asked for. */
export declare function startServer(options?: ServerOptions): Promise<ServerWorld>;

export interface WorldOptions {
  /** Directives of every node's redis.conf: `{ maxmemory: '10mb', appendonly: 'yes' }`. `undefined` = not set. */
  readonly config?: Readonly<Record<string, string | number | undefined>> | undefined;
  /** `requirepass` and `masterauth` of every node. Sentinels are told it, and need none themselves. */
  readonly password?: string | undefined;
  /** Data centres over which the nodes are spread, for the order `SITE`; 1 unless given. */
  readonly sites?: number | undefined;
  /** There and back between two of them; 10 unless given. */
  readonly siteLatencyMs?: number | undefined;
  /** Every chance in the world derives from it; 1 unless given. */
  readonly seed?: number | undefined;
  /** Port of the first node, which the others follow; free ones unless given. */
  readonly port?: number | undefined;
  /** Address to listen at and to announce; 127.0.0.1 unless given. */
  readonly host?: string | undefined;
  /** `free`: commands cost no simulated time. */
  readonly cpu?: 'real' | 'free' | undefined;
  /** Opens the control port, for other programs: this port, or a free one. */
  readonly controlPort?: number | boolean | undefined;
  /** Serves the page, attached to this world: at this port, or at a free one. */
  readonly ui?: number | boolean | undefined;
  /** The world runs in a child process, and goes on while this one blocks, as in `execSync`. */
  readonly ownProcess?: boolean | undefined;
}

export interface ClusterOptions extends WorldOptions {
  /** At most 1000; 3 unless given. */
  readonly masters?: number | undefined;
  /** Of each master; 1 unless given. */
  readonly replicas?: number | undefined;
  /** Further nodes that know nobody and own nothing; alone unless masters or replicas are given. */
  readonly empty?: number | undefined;
  /** `cluster-node-timeout`; 2000 unless given, with more than 334 masters 15000. */
  readonly nodeTimeoutMs?: number | undefined;
  /** It has run for an hour, or all nodes boot at once; unless given `cold` up to 100 nodes. */
  readonly start?: 'settled' | 'cold' | undefined;
}

export interface SentinelOptions extends WorldOptions {
  /** Called `mymaster`, `mymaster2` and so on; 1 unless given. */
  readonly masters?: number | undefined;
  /** Of each master; 2 unless given. */
  readonly replicas?: number | undefined;
  /** 3 unless given. */
  readonly sentinels?: number | undefined;
  /** A majority unless given. */
  readonly quorum?: number | undefined;
  /** `down-after-milliseconds`; 2000 unless given. */
  readonly downAfterMs?: number | undefined;
  /** `failover-timeout`; Redis's 180000 unless given. */
  readonly failoverTimeoutMs?: number | undefined;
}

export interface ServerOptions extends WorldOptions {
  /** None unless given. */
  readonly replicas?: number | undefined;
}

/** As ioredis (`host`, `port`) and node-redis (`url`) take it. */
export interface Address {
  host: string;
  port: number;
  url: string;
}

/** A node or a Sentinel: anything that has its port, or the port. */
export type NodeRef = { readonly port: number } | number;
export type Nodes = NodeRef | readonly NodeRef[];
/** The other side of a fault: nodes, all `others`, the `clients`, or several of these. */
export type Side = NodeRef | 'others' | 'clients' | readonly (NodeRef | 'others' | 'clients')[];

export interface RestartOptions {
  /** As a new node: no data, and in a Cluster another identity. */
  readonly withoutFiles?: boolean | undefined;
  /** Another port, which it keeps. */
  readonly port?: number | undefined;
  /** Directives for this start alone. */
  readonly config?: Readonly<Record<string, string | number | undefined>> | undefined;
}

export type DiskFault =
  /** No room is left. */
  | 'full'
  /** Room and speed as before. */
  | 'free'
  /** Each fsync takes so much longer. */
  | { readonly slowMs: number }
  /** Of a dead node: so much is gone from the end of its append-only file. */
  | { readonly tearBytes: number }
  /** Of a dead node: four bytes in the middle of that file are overwritten. */
  | { readonly spoil: 'aof' | 'rdb' };

export interface ErrorOptions {
  /** 1 unless given; `Infinity` = until `heal()`. */
  readonly times?: number | undefined;
  /** Only commands that have this key. */
  readonly key?: string | Uint8Array | undefined;
  /** Only at this node. */
  readonly node?: NodeRef | undefined;
}

export interface UntilOptions {
  /** Simulated time that may be leapt; a minute unless given. */
  readonly withinMs?: number | undefined;
  /** Real time that is waited after that, for the timers of clients; 3000 unless given. */
  readonly graceMs?: number | undefined;
}

export interface LostWrite {
  key: string;
  /** Empty in one entry that stands for all writes that are no longer known by name. */
  command: string[];
  /** The node that acknowledged it, and when, as `Status.timeMs` counts. */
  port: number;
  timeMs: number;
  /** A code such as `asyncReplication`, `minorityMaster`, `emptyRestart` or `notOnDisk`; in `atRisk()` it is `atRisk`. */
  reason: string;
  /** The same for people. */
  why: string;
}

export interface NodeInfo extends Address {
  /** As the page calls it: `A`, `A/1`, `S1`. */
  name: string;
  /** `off`: its machine has no power. */
  state: 'up' | 'paused' | 'dead' | 'off';
  /** By its own belief; `unknown` while it is dead. */
  role: 'master' | 'replica' | 'sentinel' | 'unknown';
  /** Port of the master that it follows. */
  master: number | null;
  /** A replica's link to its master, and the bytes that it is behind. */
  link: 'up' | 'syncing' | 'down' | 'never' | null;
  lagBytes: number;
  clusterState: 'ok' | 'fail' | null;
  isLoading: boolean;
  slots: number;
  keys: number;
  clients: number;
}

/** What one Sentinel believes of one master; both by their ports. */
export interface Belief {
  sentinel: number;
  name: string;
  master: number;
  state: 'up' | 'sdown' | 'odown';
  /** The step of a failover that it leads. */
  failover: string | null;
}

export interface NetworkFault {
  /** What `heal` takes. */
  id: number;
  kind: 'cut' | 'slow' | 'lossy';
  from: number[];
  to: number[];
  /** Clients are on the side of `to`. */
  withClients: boolean;
  isOneWay: boolean;
  addedMs: number;
}

export interface Status {
  /** Simulated time since the processes started. */
  timeMs: number;
  seed: number;
  /** What `settled()` would wait for first; null = nothing. */
  waitingFor: string | null;
  /** Sentinels, too. */
  nodes: NodeInfo[];
  beliefs: Belief[];
  faults: NetworkFault[];
  latencyMs: number;
}

/** What cannot be done rejects, with a sentence that says what can. */
export interface World extends AsyncDisposable {
  /** The nodes that hold data: those that began as masters, then their replicas. */
  readonly nodes: Address[];
  /** Null unless asked for. */
  readonly controlPort: number | null;
  readonly pageUrl: string | null;

  /** So much time passes in the world, as fast as it goes; a day at most. Timers of clients do not leap. */
  advance(ms: number): Promise<void>;
  /**
   * Time leaps until whoever is gone has been noticed and replaced, views agree and replicas have everything.
   * Rejects with what is missing after `withinMs` of simulated time, half an hour unless given.
   *
   * @returns simulated ms that it took
   */
  settled(options?: { readonly withinMs?: number | undefined }): Promise<number>;
  /** Time leaps until the condition gives something truthy, which is returned. To throw is to say "not yet". */
  until<T>(condition: () => T, options?: UntilOptions): Promise<Truthy<Awaited<T>>>;
  /** Time leaps until the promise is fulfilled or rejected, and so is this. */
  until<T>(promise: PromiseLike<T>, options?: UntilOptions): Promise<T>;
  /** The world is as at its start, on the same ports: no data, no faults, the true time. All connections end. */
  reset(): Promise<void>;

  /** The master that has this key; a dead one until it is replaced. */
  ownerOf(key: string | Uint8Array): Promise<Address>;
  /** The running nodes that follow this one. */
  replicasOf(master: NodeRef): Promise<Address[]>;
  status(): Promise<Status>;
  /** The acknowledged writes that no process and no file holds, oldest first. To rule out data loss, check `atRisk()` too. */
  lost(): Promise<LostWrite[]>;
  /** The acknowledged writes that only a file, or a node that is down, paused or replaced, holds; oldest first. */
  atRisk(): Promise<LostWrite[]>;

  /** kill -9: its port refuses, its connections end. */
  kill(node: NodeRef): Promise<void>;
  /** Starts it again, after a kill if it runs. */
  restart(node: NodeRef, options?: RestartOptions): Promise<void>;
  /** SIGSTOP: it stays silent, its port still accepts. */
  pause(node: NodeRef): Promise<void>;
  resume(node: NodeRef): Promise<void>;
  /** What was not on its disk is lost, and nobody is told. */
  powerOff(node: NodeRef): Promise<void>;
  powerOn(node: NodeRef): Promise<void>;
  /** Nothing passes between the two sides; `b` is all other nodes unless given. `oneWay`: nothing of `a` reaches `b`. */
  cut(a: Nodes, b?: Side, options?: { readonly oneWay?: boolean | undefined }): Promise<void>;
  /** One-way latency between all nodes, or added between two sides; 0 takes it back. */
  latency(ms: number, a?: Nodes, b?: Side): Promise<void>;
  /** Undoes every cut, latency and forced error, or the fault that `status()` shows with this id. */
  heal(id?: number): Promise<void>;
  disk(node: NodeRef, fault: DiskFault): Promise<void>;
  /** Its wall clock jumps, back if negative; `right` sets it to the world's time again. */
  clock(node: NodeRef, ms: number | 'right'): Promise<void>;
  /** Resets the connections of clients, to these nodes or to all. @returns how many */
  disconnect(nodes?: Nodes): Promise<number>;
  /** The next such command (`SET`, `CLUSTER SLOTS`, `*`) gets this error (`OOM no room`), and is not executed. */
  forceError(command: string, error: string, options?: ErrorOptions): Promise<void>;

  /** The end of what it logged, 50 lines unless told. */
  log(node: NodeRef, lines?: number): Promise<string>;
  /** An address that opens this very run in the page: the one that `npx slotscope` serves, unless another is named. */
  link(page?: string): Promise<string>;
  /** Status, logs, lost writes and link, for a test that failed. It still answers after `close()`. */
  report(): Promise<string>;
  /** Any word of the control port, with its answer as JSON has it. */
  order(...words: readonly (string | number | Uint8Array)[]): Promise<unknown>;

  /** Ends all connections and frees the ports. An open world keeps the process running. */
  close(): Promise<void>;
}

export type Truthy<T> = Exclude<T, false | 0 | '' | null | undefined>;

export type ClusterWorld = World;

export interface SentinelWorld extends World {
  readonly sentinels: Address[];
  /** The Sentinels' name for the first master: `mymaster`. */
  readonly name: string;
  /** The node that the Sentinels name now. */
  master(name?: string): Promise<Address>;
}

/** It has the address of its first node. */
export interface ServerWorld extends World, Readonly<Address> {}
