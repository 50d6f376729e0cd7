/**
 * The engine's second door: loading this file gives it Lua. `assemble.ts` does so at once; the page's build leaves that
 * out (`scripts/luaOnDemand.mjs`), and its worker fetches the file when the first script comes.
 */
import { createLibrary, freeLibrary } from './scripting/running/createLibrary.ts';
import { loadScript, runCommand } from './scripting/running/evalCommand.ts';
import { goOn } from './scripting/running/turns.ts';
import { runScriptsWith } from './scripting/ScriptEngine.ts';

runScriptsWith({ runCommand, loadScript, createLibrary, freeLibrary, goOn });
