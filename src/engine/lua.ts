/**
 * Loading this file gives the engine Lua. Every entry point for Node imports it. The page's worker fetches it when the first
 * script comes, so that the engine starts sooner.
 */
import { createLibrary, freeLibrary } from './scripting/running/createLibrary.ts';
import { loadScript, runCommand } from './scripting/running/evalCommand.ts';
import { goOn } from './scripting/running/turns.ts';
import { runScriptsWith } from './scripting/ScriptEngine.ts';

runScriptsWith({ runCommand, loadScript, createLibrary, freeLibrary, goOn });
