/** One subcommand of DEBUG. Each extension lists its own. */
import type { Call } from './CommandSpec.ts';
import type { NoReply, Reply } from '../resp/Reply.ts';

export interface DebugCommand {
  readonly name: string;
  /** The minimum and maximum number of arguments, including DEBUG. A `max` of -1 means no limit. */
  readonly min: number;
  readonly max: number;
  readonly run: (call: Call) => Reply | NoReply;
}
