/**
 * Client tracking: which clients may have which keys in caches of their own, so that they can be told of changes.
 *
 * The slice is null until the first CLIENT TRACKING ON: until then a change of a key costs one comparison.
 * Source: redis 7.0.15, tracking.c. Rules in SPEC.md.
 */
import type { ChunkedMap } from '../../../base/ChunkedMap.ts';

/** Stands for the id of a client where there is none. */
export const NOBODY = -1;

/** A client that has tracking on. */
export interface Tracker {
  readonly client: number;
  /** Id of the client that gets its messages; 0 = itself. */
  redirect: number;
  /** That client was gone when there was a message for it. */
  isRedirectBroken: boolean;
  /** `optin`: only what it asks for is remembered; `optout`: all but that; `bcast`: nothing, it hears by prefix. */
  mode: 'default' | 'optin' | 'optout' | 'bcast';
  /** NOLOOP: it is not told of its own changes. */
  isNoLoop: boolean;
  /** CLIENT CACHING was given for the next command or transaction. */
  hasCaching: boolean;
  /** In the order of their bytes. */
  prefixes: readonly string[];
}

/** Who listens to a prefix, and what they are still to be told. */
export interface Broadcast {
  readonly clients: Set<number>;
  /** Changed key → the client that changed it last, or NOBODY. */
  readonly keys: Map<string, number>;
}

/** What a message says: keys, or null for all of them. */
export type Invalidated = readonly string[] | null;

export interface TrackingSlice {
  /** By the id of the client. */
  readonly trackers: Map<number, Tracker>;
  /** Key, of whatever database → ids of the clients that read it since it last changed; some may have gone. */
  readonly table: ChunkedMap<readonly number[]>;
  /** Ids in `table`, all keys together. */
  items: number;
  readonly prefixes: Map<string, Broadcast>;
  /** Calls of `trackingLimitUsedSlots` in a row that left the table too large. */
  timeouts: number;
  /** The client whose command is being handled, or NOBODY. */
  current: number;
  /** To whom a broadcast puts down what changes now: that client while its command runs, but NOBODY in a script. */
  changer: number;
  /** Messages for the current client, kept until its reply is complete. */
  pending: { readonly tracker: Tracker; readonly keys: Invalidated }[];
}

declare module '../ServerState.ts' {
  interface ServerSlices {
    tracking: TrackingSlice | null;
  }
}
