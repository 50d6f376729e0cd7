/**
 * The command table's entry for each command, and the arguments of a handler.
 *
 * To add a command family, add a file that exports `CommandSpec` rows and list it in
 * `engine/assemble.ts`.
 */
import type { World } from '../kernel/World.ts';
import type { Client } from './Client.ts';
import type { Command, CommandFlag } from './Command.ts';
import type { NoReply, Reply } from './Reply.ts';
import type { ServerState } from './ServerState.ts';
import type { CommandTexts } from './table/commandTexts.table.ts';

/** The arguments of a handler. */
export interface Call {
  readonly world: World;
  readonly server: ServerState;
  readonly client: Client;
  /** The command as it arrived, which can be propagated without rebuilding it. */
  readonly command: Command;
  readonly argv: readonly string[];
}

export interface CommandSpec {
  /** Lower case; a subcommand is `parent|sub`. */
  readonly name: string;
  /** Index in the command table of 7.0.15, starting at 1. */
  readonly index?: number;
  /**
   * The exact number of arguments including the command's name(s), or at least -arity if negative.
   */
  readonly arity: number;
  readonly flags: readonly CommandFlag[];
  /** Positions of keys: first, last (negative: from the end), step; [0, 0, 0] = none. */
  readonly keys: readonly [number, number, number];
  /** Positions of keys that the triple cannot express. */
  readonly movableKeys?: (argv: readonly string[]) => number[];
  /** Positions of shard channels, which hash like keys, in the same format as `keys`. */
  readonly shardChannels?: readonly [number, number, number];
  /** Whether the command only reads or modifies key values (see `activity.ts`). */
  readonly isPlain?: boolean;
  /** Help texts for a command that is not in `commandTexts.table.ts`. */
  readonly texts?: CommandTexts;
  /** Returns the spec with which the gates check this call. A script has its own flags. */
  readonly rowFor?: (call: Call) => CommandSpec;
  readonly run: (call: Call) => Reply | NoReply;
}

export function hasFlag(spec: CommandSpec, flag: CommandFlag): boolean {
  return spec.flags.includes(flag);
}

/**
 * Whether a command is EVAL, EVALSHA, FCALL or a read-only form. No other commands have this flag.
 */
export function runsScript(spec: CommandSpec): boolean {
  return hasFlag(spec, 'no_mandatory_keys');
}
