/**
 * All of scripting that needs Lua, as one record of functions. A page fetches it when its first script comes; commands
 * that only look at what is stored do without.
 */
import { must } from '../../base/assert.ts';
import type { Result } from '../../base/Result.ts';
import type { World } from '../kernel/World.ts';
import type { Call } from '../server/CommandSpec.ts';
import type { NoReply, Reply } from '../server/Reply.ts';
import type { ServerState } from '../server/ServerState.ts';
import type { Library } from './ScriptingState.ts';

export interface ScriptEngine {
  /** EVAL, EVALSHA, FCALL and their read-only forms. @param name of the command */
  readonly runCommand: (call: Call, name: string) => Reply | NoReply;
  /** SCRIPT LOAD. */
  readonly loadScript: (server: ServerState, body: string) => Reply;
  /**
   * Runs a library's code; its functions are not callable yet. The error is a reply's text without `ERR`.
   *
   * @param isTaken whether a library may not have this name
   */
  readonly createLibrary: (
    server: ServerState,
    code: string,
    isTaken: (name: string) => boolean,
  ) => Result<Library, string>;
  /** Lets go of a library's callbacks. */
  readonly freeLibrary: (server: ServerState, library: Library) => void;
  /** The script that is under way has its next turn. */
  readonly goOn: (world: World, server: ServerState) => void;
}

const slot: { engine: ScriptEngine | null } = { engine: null };

export function runScriptsWith(engine: ScriptEngine): void {
  slot.engine = engine;
}

export function scriptEngine(): ScriptEngine {
  return must(slot.engine, 'Lua is fetched before a script comes');
}
