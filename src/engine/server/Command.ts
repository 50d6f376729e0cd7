/** A command as it travels, and what may be said of one. */
import { must } from '../../base/assert.ts';

/**
 * One command as it travels: arguments (binary strings) and its exact size as RESP. Nothing changes it. Ask for
 * `argv` once: some make it anew.
 */
export interface Command {
  readonly argv: readonly string[];
  readonly bytes: number;
  /** Hash slot of its only key, if who made it knew. */
  readonly slot?: number;
  /** Number of its only key, the same in every command: for senders that have few keys and number them. */
  readonly keyNumber?: number | undefined;
  /** The position of the data set that propagated it, see `provenance.ts`. */
  readonly stamp?: number;
  /** The same command with a stamp. Left out: `withStamp` makes a plain one. */
  readonly stamped?: (stamp: number) => Command;
  /** Writes the numbers that it follows from, `STORED` of them, for `recallCommand`. Left out: it follows from none. */
  readonly store?: (into: Int32Array, at: number) => void;
}

/** Numbers that a command may follow from; the first is not 0. */
export const STORED = 5;

type Recall = (from: Int32Array, at: number) => Command;

const maker: { recall: Recall | null } = { recall: null };

/** Names who makes commands that can be stored. */
export function recallCommandsWith(recall: Recall): void {
  maker.recall = recall;
}

/** The same command again. */
export function recallCommand(from: Int32Array, at: number): Command {
  return must(maker.recall, 'who stores a command recalls it')(from, at);
}

/** Flags as COMMAND INFO prints them. */
export type CommandFlag =
  | 'write'
  | 'readonly'
  | 'denyoom'
  | 'admin'
  | 'pubsub'
  | 'noscript'
  | 'blocking'
  | 'loading'
  | 'stale'
  | 'skip_monitor'
  | 'skip_slowlog'
  | 'asking'
  | 'fast'
  | 'no_auth'
  | 'may_replicate'
  | 'no_async_loading'
  | 'no_multi'
  | 'allow_busy'
  | 'movablekeys'
  | 'no_mandatory_keys'
  | 'protected';

/** These words as a command. */
export function asCommand(argv: readonly string[]): Command {
  return { argv, bytes: commandBytes(argv) };
}

export function withStamp(command: Command, stamp: number): Command {
  if (stamp === (command.stamp ?? 0)) return command;
  return command.stamped?.(stamp) ?? { argv: command.argv, bytes: command.bytes, stamp };
}

/** Bytes of a command as a RESP array of bulk strings. */
export function commandBytes(argv: readonly string[]): number {
  let bytes = 3 + digits(argv.length);
  for (let i = 0; i < argv.length; i++) bytes += bulkBytes((argv[i] as string).length);
  return bytes;
}

/** Bytes of a string of this length as a RESP bulk string. */
export function bulkBytes(length: number): number {
  return 5 + digits(length) + length;
}

/** Characters of a whole number as it is written. */
export function digits(value: number): number {
  if (value < 0) return String(value).length;
  let count = 1;
  for (let limit = 10; value >= limit; limit *= 10) count++;
  return count;
}
