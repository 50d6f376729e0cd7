/**
 * How a client library behaves when something goes wrong, as one row of data: time-outs, tries, what is sent
 * again, how the map is refreshed. `conducts.table.ts` has the rows, `conductOf.ts` finds the one in force.
 */
/** Codes of error replies after which a library may try again. */
export type PassingError =
  | 'TRYAGAIN'
  | 'CLUSTERDOWN'
  | 'LOADING'
  | 'READONLY'
  | 'MASTERDOWN'
  | 'NOREPLICAS';

/**
 * Before the try after the n-th failure (from 1), ms: `fixed` + `added` × n + `growing` × 2^(n-1), of the latter a
 * random part if `isRandom`, at most `most`; and a random part of `spread`.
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
  /** In all, the first included. */
  readonly tries: number;
  readonly pause: Pause;
  /** The map is learnt anew meanwhile. */
  readonly refreshes?: boolean;
}

export interface Conduct {
  /** Time without an established connection, and without an answer, after which it is given up, ms; 0 = none. */
  readonly dialMs: number;
  readonly replyMs: number;
  /** When the connection fails. */
  readonly lost: Retry & {
    /** A refused connection is dialled so often before that counts as one try. */
    readonly dials?: number;
    readonly dialPause?: Pause;
    /** Given up after this time whatever the tries, ms. */
    readonly giveUpMs?: number;
  };
  /** Commands that are sent again when a connection took their answers along: a write may be done twice. */
  readonly resends: 'nothing' | 'reads' | 'everything';
  /** MOVED and ASK followed for one command; from the second number on with a pause of 100 ms. */
  readonly redirections: number;
  readonly redirectionsPause?: number;
  /** Errors that are not told to the caller at once. */
  readonly replies: Readonly<Partial<Record<PassingError, Retry>>>;
  /** A new connection holds its commands while the server is loading (`loadingCheck.ts`). */
  readonly waitsForLoading?: true;
  /** Further tries go to whoever the map names, or to a random master. */
  readonly retriesAt: 'owner' | 'anyMaster';
  /** A further try waits until the map has been learnt. */
  readonly awaitsMap: boolean;
  readonly map: {
    /** Learnt anew at each so many-th MOVED. */
    readonly moved: number;
    /** Between two refreshes at least, ms. */
    readonly gapMs: number;
    /** When it is older at the next command, ms. */
    readonly ageMs?: number;
    /** At the first attempt to connect this long after a node was lost, ms. */
    readonly lostMs?: number;
  };
}

/** How a client finds the master that Sentinels watch. */
export interface Asking {
  /**
   * Whom: the next of the list each time, the first that answers, the one that did last and then the others in order,
   * or that one and then all others at once.
   */
  readonly order: 'next' | 'first' | 'good' | 'all';
  readonly question: 'address' | 'master' | 'masters';
  /** Flags with which a master is none to go to. */
  readonly refuses: readonly string[];
  /** The same time-out as in `Conduct`, for a Sentinel. */
  readonly dialMs: number;
  readonly replyMs: number;
  /** The same Sentinel, while it does not answer. */
  readonly again: Retry;
  /** Rounds in which no Sentinel named a master. After a single one the command has failed like a refused connection. */
  readonly rounds: Retry;
  /** The question that a new master gets before any other command; to HELLO any answer will do. */
  readonly proof: 'ROLE' | 'INFO' | 'HELLO' | 'none';
  /** Asked and dialled again while it does not. */
  readonly unproven: Retry;
  /** Events of the Sentinel that told it; after one it asks again, and leaves a master that has been replaced. */
  readonly hears: 'nothing' | 'switch' | 'changes';
  /** Commands wait while it asks, also those that have a connection. */
  readonly holds: boolean;
  /** After a READONLY it asks before the next command. */
  readonly leavesReplicas: boolean;
}

export interface WatchedConduct extends Conduct {
  readonly asking: Asking;
}

/** Behaviour of one library towards a Cluster, towards a single server, and towards one that Sentinels watch. */
export interface Library {
  readonly cluster: Conduct;
  readonly plain: Conduct;
  readonly watched: WatchedConduct;
}

/** @param n failures so far, from 1 @param draw a random number below its argument */
export function pauseUs(pause: Pause, n: number, draw: (below: number) => number): number {
  const { fixed, added = 0, growing = 0, isRandom = false, most = Infinity, spread = 0 } = pause;
  const grownUs = Math.min(growing * 2 ** Math.min(n - 1, 30), 1_000_000) * 1000;
  const drawnUs = isRandom && grownUs > 0 ? draw(grownUs) : grownUs;
  const steadyUs = Math.min((fixed + added * n) * 1000 + drawnUs, most * 1000);
  return spread === 0 ? steadyUs : steadyUs + draw(spread * 1000);
}
