/**
 * Describes how a client library handles failures: timeouts, retries, resent commands and slot map
 * refreshes. `policies.table.ts` has the data, and `policyOf.ts` selects the active policy.
 */
/** Error codes after which a library may retry. */
export type TransientError =
  | 'TRYAGAIN'
  | 'CLUSTERDOWN'
  | 'LOADING'
  | 'READONLY'
  | 'MASTERDOWN'
  | 'NOREPLICAS';

/**
 * The delay in ms before the retry after the n-th failure (n starts at 1): `fixed` + `added` × n +
 * `growing` × 2^(n-1), capped at `most`, plus a random fraction of `spread`. If `isRandom` is set,
 * only a random fraction of the exponential term is used.
 */
export interface Pause {
  readonly fixed: number;
  readonly added?: number;
  readonly growing?: number;
  readonly isRandom?: boolean;
  readonly most?: number;
  readonly spread?: number;
}

export interface Retry {
  /** Total number of attempts, including the first. */
  readonly tries: number;
  readonly pause: Pause;
  /** Whether the slot map is refreshed between attempts. */
  readonly refreshes?: boolean;
}

export interface ClientPolicy {
  /** The connect timeout and the reply timeout, in ms; 0 disables the timeout. */
  readonly dialMs: number;
  readonly replyMs: number;
  /** The retry policy for connection failures. */
  readonly lost: Retry & {
    /** Number of refused connection attempts that count as one failed try. */
    readonly dials?: number;
    readonly dialPause?: Pause;
    /** Overall time limit in ms, regardless of the number of tries. */
    readonly giveUpMs?: number;
  };
  /**
   * Which commands are resent when a connection closes before their replies arrive. A resent write
   * may execute twice.
   */
  readonly resends: 'nothing' | 'reads' | 'everything';
  /**
   * Maximum MOVED and ASK redirections for one command. From `redirectionsPause` on, each waits 100
   * ms.
   */
  readonly redirections: number;
  readonly redirectionsPause?: number;
  /** Errors that are retried before they are reported to the caller. */
  readonly replies: Readonly<Partial<Record<TransientError, Retry>>>;
  /** A new connection holds its commands while the server is loading (`loadingCheck.ts`). */
  readonly waitsForLoading?: true;
  /** Whether retries go to the owner in the slot map or to a random master. */
  readonly retriesAt: 'owner' | 'anyMaster';
  /** Whether a retry waits for the slot map refresh to finish. */
  readonly awaitsMap: boolean;
  readonly map: {
    /** The slot map is refreshed after this many MOVED replies. */
    readonly moved: number;
    /** Minimum interval between two refreshes, in ms. */
    readonly gapMs: number;
    /** A command triggers a refresh if the slot map is older than this, in ms. */
    readonly ageMs?: number;
    /** The first connection attempt this many ms after a node was lost triggers a refresh. */
    readonly lostMs?: number;
  };
}

/** How a client discovers the master through Sentinel. */
export interface DiscoveryPolicy {
  /**
   * Which Sentinel is queried: the next in the list each time (`next`), the first that replies
   * (`first`), the last one that replied and then the others in order (`good`), or that one and
   * then all others in parallel (`all`).
   */
  readonly order: 'next' | 'first' | 'good' | 'all';
  readonly question: 'address' | 'master' | 'masters';
  /** Flags that make the client reject a reported master. */
  readonly refuses: readonly string[];
  /** The same timeouts as in `ClientPolicy`, for connections to a Sentinel. */
  readonly dialMs: number;
  readonly replyMs: number;
  /** The retry policy for a Sentinel that does not reply. */
  readonly again: Retry;
  /**
   * The retry policy for rounds in which no Sentinel reported a master. With a single round, the
   * command fails as if the connection had been refused.
   */
  readonly rounds: Retry;
  /** The role check sent to a new master before any other command. Any reply to HELLO passes. */
  readonly proof: 'ROLE' | 'INFO' | 'HELLO' | 'none';
  /** The policy for querying and reconnecting while the role check fails. */
  readonly unproven: Retry;
  /**
   * Which events the client subscribes to on the Sentinel that reported the master. After an event
   * it queries again and disconnects from a replaced master.
   */
  readonly hears: 'nothing' | 'switch' | 'changes';
  /** Whether commands wait during discovery, even those that have a connection. */
  readonly holds: boolean;
  /** Whether a READONLY error triggers discovery before the next command. */
  readonly leavesReplicas: boolean;
}

export interface SentinelClientPolicy extends ClientPolicy {
  readonly asking: DiscoveryPolicy;
}

/** One library's behaviour with a Cluster, a standalone server and a Sentinel-monitored server. */
export interface Library {
  readonly cluster: ClientPolicy;
  readonly plain: ClientPolicy;
  readonly watched: SentinelClientPolicy;
}

/**
 * @param n the number of failures so far, starting at 1
 * @param draw returns a random number below its argument
 */
export function pauseUs(pause: Pause, n: number, draw: (below: number) => number): number {
  const { fixed, added = 0, growing = 0, isRandom = false, most = Infinity, spread = 0 } = pause;
  const grownUs = Math.min(growing * 2 ** Math.min(n - 1, 30), 1_000_000) * 1000;
  const drawnUs = isRandom && grownUs > 0 ? draw(grownUs) : grownUs;
  const steadyUs = Math.min((fixed + added * n) * 1000 + drawnUs, most * 1000);
  return spread === 0 ? steadyUs : steadyUs + draw(spread * 1000);
}
