/**
 * Whether each shard would serve a client, and the outages of a run. `engine/observers/availability`
 * computes both, and docs/outcomes.md defines them. Times are virtual µs.
 */
import type { NodeIndex } from './WorldInput.ts';

/**
 * Why a correctly configured client would not be served, each with the first word of the error
 * that the client gets. The word is empty if the client gets no reply.
 */
export const UNAVAILABLE_ERRORS = {
  /** The node's process is not running. */
  down: '',
  /** The node's process is stopped (SIGSTOP). */
  frozen: '',
  /** A network partition separates the node from the clients. */
  unreachable: '',
  loading: 'LOADING',
  /** A slow command, a script or a blocking system call keeps the node from replying. */
  busy: '',
  // These four reject new connections. Clients that are already connected may still be served.
  maxClients: 'ERR',
  notBound: '',
  protectedMode: 'DENIED',
  noAuth: 'NOAUTH',
  noPermission: 'NOPERM',
  /** The node that clients are sent to is a replica, or the shard has only replicas. */
  notMaster: 'READONLY',
  /** A replica without a link to its master rejects reads (`replica-serve-stale-data no`). */
  masterLinkDown: 'MASTERDOWN',
  clusterDown: 'CLUSTERDOWN',
  outOfMemory: 'OOM',
  diskError: 'MISCONF',
  tooFewReplicas: 'NOREPLICAS',
  /** CLIENT PAUSE, a manual failover or a shutdown has paused the node's clients. */
  clientsPaused: '',
  /** No node claims the slots. */
  noOwner: 'CLUSTERDOWN',
  /** The nodes or the Sentinels give clients an address at which the master does not listen. */
  wrongAddress: '',
  /** The Sentinels that answer do not monitor the master whose name the clients ask for. */
  unknownMaster: '',
  /** A slot is migrating to a node that does not serve it, so commands for new keys fail. */
  stuckMigration: 'ASK',
} as const;

export type UnavailableReason = keyof typeof UNAVAILABLE_ERRORS;

export type OutageReason = UnavailableReason | 'clientErrors' | 'slowReplies';

/**
 * These reasons apply while the shard is available, but the workload's commands fail or wait, for
 * example because its clients have a stale address.
 */
export const CLIENT_REASONS: readonly OutageReason[] = ['clientErrors', 'slowReplies'];

export type Access = 'writes' | 'reads';

export interface UnavailableShard {
  readonly shard: number;
  readonly reason: UnavailableReason;
  /** The node that should serve the clients, or -1 if there is none. */
  readonly node: NodeIndex;
  /** The number of affected slots. Outside Cluster, it is the shard's share of the 16384 slots. */
  readonly slots: number;
  /** The affected instances of the clients. Absent if all are affected. */
  readonly instances?: readonly number[];
}

/** A part of an outage that has one reason. It lasts until the next phase or the outage's end. */
export interface OutagePhase {
  readonly fromUs: number;
  readonly reason: OutageReason;
  /** The node that should serve the clients, or -1 if there is none or the shard is available. */
  readonly node: NodeIndex;
  /** The first word of the error that clients get, or empty if they get no reply. */
  readonly error: string;
}

/**
 * A period in which a shard was unavailable to some clients, or in which their commands kept failing.
 * The outages of different instances of the clients may overlap.
 */
export interface Outage {
  readonly shard: number;
  readonly fromUs: number;
  /** The end of the outage, or the current time if it is ongoing. */
  readonly toUs: number;
  readonly isOver: boolean;
  /** Present if the outage is over only because its lab was shut down. Service did not resume. */
  readonly endsInShutdown?: true;
  /** The phases in time order. There is at least one. */
  readonly phases: readonly OutagePhase[];
  /** Present if the outage is ongoing, and affects only `slots` of `all` the shard's slots now. */
  readonly extent?: { readonly slots: number; readonly all: number };
  /** The instances of the clients that had this outage. Absent if all of them did. */
  readonly instances?: readonly number[];
}

export interface Availability {
  /** The shards that would not acknowledge a write now. */
  readonly writes: readonly UnavailableShard[];
  /** The shards that would not answer a read now. */
  readonly reads: readonly UnavailableShard[];
  /** The migrating slots in which writes of new keys fail. Absent if there are none. */
  readonly stuckSlots?: readonly number[];
  /** With several instances of the clients, the shards that each one cannot use now. */
  readonly failingByInstance?: readonly (readonly number[])[];
  /** The commands that decide about outages now: reads only if the workload has no writes. */
  readonly judgedBy: Access;
  /** The outages of all shards, in the order in which they began. */
  readonly outages: readonly Outage[];
  /**
   * For each shard, the end of its startup, or -1 while it is still starting. The startup is not an
   * outage. A shard whose index is beyond the list had no startup.
   */
  readonly startupEndUs: readonly number[];
  /**
   * Short outages before this time may be missing from `outages`, because a run keeps only a
   * limited number. It is 0 if none is missing.
   */
  readonly completeFromUs: number;
}

/** A reply that is delayed by less than this does not count as an outage. */
export const STALL_US = 100_000;
