/**
 * One row of `causes.table.ts`: a reason why something that people wait for does not happen. Story line,
 * failover panel and event list all speak out of the rows.
 */

/** A replica that is not in sync, and whom it follows, as they are now. */
export interface LinkNow {
  /** `nobody`: no server belongs at the address; `itself`: it is its own. */
  readonly master: 'nobody' | 'itself' | 'down' | 'paused' | 'busy' | 'loading' | 'up';
  /** The network lets nothing through, one way at least. */
  readonly isCut: boolean;
  /** Its masteruser and masterauth beside the master's users; `powerless`: that user may not replicate. */
  readonly login: 'fine' | 'missing' | 'wrong' | 'needless' | 'powerless';
  /** The master takes connections from its own machine only (protected-mode). */
  readonly isTurnedAway: boolean;
  /** The master has as many connections as maxclients allows. */
  readonly isFull: boolean;
  /** The master answers PING and writes with MISCONF. */
  readonly isMisconfigured: boolean;
  /** The master is itself a replica that has lost its master. */
  readonly isOrphan: boolean;
  /** Snapshots go by way of the master's disk, and that is full. */
  readonly isSourceFull: boolean;
  /** The replica's own disk is full. */
  readonly isTargetFull: boolean;
  /** The master closed the connection lately: too much lay unsent in client-output-buffer-limit. */
  readonly hasOverflowed: boolean;
}

/** A running server to which clients want to write, as it is now. */
export interface MasterNow {
  /** It was a master when its clients got its address, and takes no writes any more. */
  readonly isReplica: boolean;
  /** One command keeps it from everything else. */
  readonly isBusy: boolean;
  readonly isLoading: boolean;
  /** It requires a login, and does not accept the credentials of the simulated clients. */
  readonly wantsPassword: boolean;
  /** Its cluster_state is fail, and why. */
  readonly cluster: 'ok' | 'minority' | 'uncovered';
  /** It was told to forget masters that are up and own slots. */
  readonly hasForgottenOwners: boolean;
  /** It looks for the other masters where they were once. */
  readonly havePeersMoved: boolean;
  /** It started without its nodes.conf, and those that remember it wait for who it was: nobody serves those slots. */
  readonly isForgetful: boolean;
  readonly isOutOfMemory: boolean;
  readonly isMisconfigured: boolean;
  /** Its append-only file does not take the commands that it executed. */
  readonly isAofStuck: boolean;
  /** Fewer good replicas than min-replicas-to-write. */
  readonly lacksReplicas: boolean;
  readonly isPaused: boolean;
}

/** Advice against a cause. */
export interface Advice {
  readonly do: string;
  /**
   * The data that it can lose, and how much of it, as a sentence; null = none. Nobody may be led into a loss unwarned.
   */
  readonly loses: string | null;
}

export interface CauseWords {
  /** Ends a sentence that says what does not happen: `A/1 does not copy A: …`. */
  readonly why: string;
  /** Absent where time, or whoever broke it, will end it. */
  readonly advice?: Advice;
  /** The cure while the master still runs, where that is another one: a sentence. */
  readonly beforehand?: string;
}

/** Rows of one kind are tried in order: the first that holds is told. */
export type CauseRow =
  | {
      readonly stops: 'sync';
      readonly holds: (now: LinkNow) => boolean;
      /** It follows from a fault or a death that is told already. */
      readonly isKnown?: true;
    }
  | {
      readonly stops: 'write';
      readonly holds: (now: MasterNow) => boolean;
      /** First word of the error that clients get. */
      readonly error?: string;
    }
  /** A refusal by a replica, or a voter, itself: the engine's own answer is the row's key. */
  | { readonly stops: 'election' | 'vote' | 'majority' | 'failover' | 'promotion' }
  /** Why a master that runs does not stay one. */
  | { readonly stops: 'reign' }
  /** The error that a program gets over and over and does not act on; empty = any other one. */
  | { readonly stops: 'program'; readonly error: string }
  /** Why redirected clients do not reach a master that is running. */
  | { readonly stops: 'redirect' }
  /** Why nodes that run take each other for failed. */
  | { readonly stops: 'trust' };
