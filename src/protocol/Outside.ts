/**
 * Connections of programs outside the simulation: what the world does to them, and what they sent.
 * Strings are binary strings (code units 0..255). `conn` is the number under which it was opened.
 */

/**
 * Bytes sent to a program and not yet taken by it (`outside.taken`) from which on the rest stays in the world:
 * what a connection's own buffers hold on the way.
 */
export const UNTAKEN_BYTES_MAX = 1_048_576;
/** Bytes taken are reported from so many on, so that small answers need no report. */
export const TAKEN_BYTES_STEP = 262_144;

export type OutsideEvent =
  /** Bytes from the server, in order. */
  | { readonly kind: 'data'; readonly conn: number; readonly pieces: readonly string[] }
  /** The server has closed its end; nothing more will come. */
  | { readonly kind: 'end'; readonly conn: number }
  /** The connection is broken; `refused` = nobody listened. */
  | { readonly kind: 'reset'; readonly conn: number; readonly refused: boolean }
  /** The simulated kernel takes no more of what the program sends (true), or takes it again (false). */
  | { readonly kind: 'full'; readonly conn: number; readonly isFull: boolean };

/** One command of a program outside, as a node took it. What was only redirected is not among them. */
export interface SentCommand {
  /** Virtual µs. */
  readonly atUs: number;
  /** `ip:port` of the program. */
  readonly caller: string;
  readonly db: number;
  readonly argv: readonly string[];
}

/** Longest latency that a live world is given, µs. */
export const LATENCY_US_MAX = 60_000_000;
export const FORCED_ERROR_CHARS_MAX = 1_024;

/** An error that programs get instead of the answer to a command, which is not executed. */
export interface ForcedError {
  /** In lower case: `set`, `cluster`, `cluster|slots`; `*` = any. */
  readonly command: string;
  /** One line, without the `-`. */
  readonly error: string;
  /** Only commands that have this key, and only at this node; null = any. */
  readonly key: string | null;
  readonly node: number | null;
  /** How many more commands get it; null = all. */
  readonly times: number | null;
}
