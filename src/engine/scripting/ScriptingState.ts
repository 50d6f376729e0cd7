/** What a server keeps of scripts and functions. */
import type { ScriptRecord } from '../../protocol/ScriptView.ts';
import type { Command } from '../server/Command.ts';
import type { Effects } from '../server/propagation.ts';
import type { Reply } from '../server/Reply.ts';
import type { ScriptClient } from '../server/scriptClient.ts';
import type { LuaState } from './lua/LuaState.ts';
import type { Proto } from './lua/values.ts';

/** In the order in which FUNCTION LIST tells them. */
export const SCRIPT_FLAGS = [
  'no-writes',
  'allow-oom',
  'allow-stale',
  'no-cluster',
  'allow-cross-slot-keys',
] as const;
export type ScriptFlag = (typeof SCRIPT_FLAGS)[number];

/** Null: a script without a shebang, which is judged command by command. */
export type ScriptFlags = readonly ScriptFlag[] | null;

export interface Script {
  readonly sha: string;
  readonly body: string;
  readonly flags: ScriptFlags;
  /** Its code, which follows from `body`. */
  readonly shared: Proto;
}

export interface LibraryFunction {
  readonly name: string;
  readonly description: string | null;
  readonly flags: readonly ScriptFlag[];
  /** Key of its callback in the registry of the functions' Lua. */
  readonly reference: number;
}

export interface Library {
  readonly name: string;
  readonly code: string;
  readonly functions: readonly LibraryFunction[];
}

/** How far EXEC had come when one of its scripts had to go on in a later event. */
export interface ExecProgress {
  readonly commands: readonly Command[];
  done: number;
  readonly replies: Reply[];
  readonly hasHead: boolean;
  isWhole: boolean;
}

/** A script from its beginning to its end. Source: redis 7.0.15, script.h, scriptRunCtx. */
export interface ScriptRun {
  readonly record: ScriptRecord;
  readonly client: ScriptClient;
  /** The command that began it, and its name in the table. */
  readonly command: Command;
  readonly commandName: string;
  readonly isReadOnly: boolean;
  readonly mayCrossSlots: boolean;
  /** Memory was short when it began, and it has no leave to go on all the same. */
  readonly isShortOfMemory: boolean;
  /** The slot that its keys are in; -1 = none yet. */
  slot: number;
  /** Keys expire by this time, whatever it takes; wall ms. */
  readonly snapshotMs: number;
  /** `redis.set_repl`: 1 = the append-only file, 2 = replicas. */
  targets: number;
  hasWritten: boolean;
  /** The trace has told that the server is busy. */
  isTold: boolean;
  /** It has passed busy-reply-threshold. */
  isTimedOut: boolean;
  isKilled: boolean;
  /** Its latest turn lasts until then, µs. */
  turnEndUs: number;
  /** What it has to pass on, kept between its turns. */
  effects: Effects | null;
  /** Estimated size of these effects, and the growth of the dataset after the first turn, bytes. */
  writtenBytes: number;
  addedBytes: number;
  transaction: ExecProgress | null;
}

export interface ScriptingState {
  /** By SHA1, and the same by text. */
  readonly scripts: Map<string, Script>;
  readonly byBody: Map<string, Script>;
  readonly libraries: Map<string, Library>;
  /** By name in lower case. */
  readonly functions: Map<string, LibraryFunction>;
  /** Scripts and functions have a Lua each, from their first use on. */
  evalLua: LuaState | null;
  functionsLua: LuaState | null;
  references: number;
  /** The 48 bits behind `math.random`, shared by both. */
  random: number;
  /** DEBUG SET-DISABLE-DENY-SCRIPTS. */
  allowsEveryCommand: boolean;
  /** The script that has begun in an earlier event and is not over. */
  running: ScriptRun | null;
  /** Runs so far, and the latest of them, oldest first. */
  runs: number;
  readonly recent: ScriptRecord[];
}

declare module '../server/ServerState.ts' {
  interface ServerSlices {
    scripting: ScriptingState;
  }
}

/** Source: redis 7.0.15, rand.c, X0 to X2. */
const FIRST_RANDOM = 0x1234_abcd_330e;

export function createScripting(): ScriptingState {
  return {
    scripts: new Map(),
    byBody: new Map(),
    libraries: new Map(),
    functions: new Map(),
    evalLua: null,
    functionsLua: null,
    references: 0,
    random: FIRST_RANDOM,
    allowsEveryCommand: false,
    running: null,
    runs: 0,
    recent: [],
  };
}
