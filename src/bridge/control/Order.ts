import type { Awaitable } from '../../base/whenThere.ts';
import type { RespReply } from '../../engine/RespReader.ts';
import type { ControlContext } from './ControlContext.ts';

/** A word of the control port. */
export interface Order {
  /** Words after the name. */
  readonly syntax: string;
  /** The lines of COMMANDS about it, one for each form: `KILL port - what it does`. */
  readonly forms: readonly string[];
  /** Fewest and most words after the name. */
  readonly words: readonly [number, number];
  readonly run: (context: ControlContext, words: readonly string[]) => Awaitable<RespReply>;
  /** In place of `run` behind JSON, and for the library; absent = the reply is a text or a number as it is. */
  readonly data?: (context: ControlContext, words: readonly string[]) => unknown;
}

export const OK: RespReply = { simple: 'OK' };
