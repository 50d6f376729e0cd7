/** What the ledger tells of the writes of programs outside, to whoever wants to know which are lost. */
import type { WriteLossReason } from './Trace.ts';

export interface NamedWrite {
  /** The first key of the command. */
  readonly key: string;
  readonly argv: readonly string[];
}

/** Where a write stands in a replication history: the offset before it, and its virtual ms. */
export interface WritePlace {
  readonly history: string;
  readonly offset: number;
  readonly atMs: number;
}

export type WriteNews = WritePlace &
  /** A program has the answer to a write, or to a transaction. */
  (
    | { readonly kind: 'acked'; readonly node: number; readonly writes: readonly NamedWrite[] }
    | { readonly kind: 'lost'; readonly reason: WriteLossReason }
    /** All of that second up to this place, except those before offset `upTo` and until `untilMs`. */
    | {
        readonly kind: 'secondLost';
        readonly reason: WriteLossReason;
        readonly upTo: number;
        readonly untilMs: number;
      }
  );
