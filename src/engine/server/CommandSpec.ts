/**
 * The table's facts about each command, and the arguments of a handler.
 *
 * Adding a family is adding a file that exports `CommandSpec` rows and naming it in `engine/assemble.ts`.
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
  /** The command as it arrived: its own words need not be made again for replicas. */
  readonly command: Command;
  readonly argv: readonly string[];
}

export interface CommandSpec {
  /** Lower case; a subcommand is `parent|sub`. */
  readonly name: string;
  /** Place in the table of 7.0.15, from 1. */
  readonly index?: number;
  /** Exact number of words, or at least -arity when negative; counts the command's own name(s). */
  readonly arity: number;
  readonly flags: readonly CommandFlag[];
  /** Positions of keys: first, last (negative: from the end), step; [0, 0, 0] = none. */
  readonly keys: readonly [number, number, number];
  /** Positions of keys that the triple cannot express. */
  readonly movableKeys?: (argv: readonly string[]) => number[];
  /** Channels that hash like keys (shard pub/sub): same triple. */
  readonly shardChannels?: readonly [number, number, number];
  /** It reads or changes the values of keys, and does nothing else (see `activity.ts`). */
  readonly isPlain?: boolean;
  /** Texts for a command that `commandTexts.table.ts` does not know. */
  readonly texts?: CommandTexts;
  /** The row by which the gates judge this call: a script's flags are its own. */
  readonly rowFor?: (call: Call) => CommandSpec;
  readonly run: (call: Call) => Reply | NoReply;
}

export function hasFlag(spec: CommandSpec, flag: CommandFlag): boolean {
  return spec.flags.includes(flag);
}

/** EVAL, EVALSHA, FCALL and their read-only forms: no others have this flag. */
export function runsScript(spec: CommandSpec): boolean {
  return hasFlag(spec, 'no_mandatory_keys');
}
