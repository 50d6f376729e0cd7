/** The door to all of scripting that needs Lua. */
import { goOn } from './running/turns.ts';
import { loadScript, runCommand } from './running/evalCommand.ts';
import { createLibrary, freeLibrary } from './running/createLibrary.ts';
import type { ScriptEngine } from './ScriptEngine.ts';

export const LUA_ENGINE: ScriptEngine = {
  runCommand,
  loadScript,
  createLibrary,
  freeLibrary,
  goOn,
};
