/**
 * Importing this file adds Lua to the engine. Every Node entry point imports it. The page's worker
 * loads it when the first script arrives, so that the engine starts sooner.
 */
import { createLibrary, freeLibrary } from './scripting/running/createLibrary.ts';
import { loadScript, runCommand } from './scripting/running/evalCommand.ts';
import { goOn } from './scripting/running/turns.ts';
import { runScriptsWith } from './scripting/ScriptEngine.ts';

runScriptsWith({ runCommand, loadScript, createLibrary, freeLibrary, goOn });
