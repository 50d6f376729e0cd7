/**
 * All that a Lua holds: values, calls under way, the machine itself.
 *
 * The one idea: no call of a script lies on JavaScript's stack. Frames are data like tables, so a script can stop after
 * any instruction, be copied with its world, and go on in either copy. Only code (`Proto`, `Native`) is made of functions;
 * it never changes, and copies share it.
 */
import { allocate, Bytes, meter } from './meter.ts';

/** `undefined` is nil, `null` is `cjson.null`; strings are bytes. */
export type Value = undefined | null | boolean | number | string | LuaTable | LuaFunction | Thread;

/** No values. Nobody adds to it. */
export const NONE: Value[] = [];

/** Laid out as Lua's own (see `table.ts`), for the order of `pairs` and the result of `#` follow from that. */
export class LuaTable {
  id = ++meter.ids;
  /** Values of the keys from 1 on. */
  array: Value[] = NONE;
  /** The nodes of the other keys: a power of two of them, or none. */
  keys: Value[] = NONE;
  values: Value[] = NONE;
  /** The node that follows each in its chain; -1 = none. */
  chain: number[] = NONE as number[];
  /** No node from here on is free. */
  free = 0;
  /** The node of each key, for large tables; made when it is missed. */
  lookup: Map<Value, number> | null = null;
  meta: LuaTable | null = null;
  isReadonly = false;
}

/** A local variable that a function inside its scope uses. */
export class Cell {
  value: Value;

  constructor(value: Value) {
    this.value = value;
  }
}

/** One step of a function; `registers` are those of `frame`. */
export type Instruction = (registers: Value[], frame: Frame, machine: Machine) => void;

/** How a call names its function, for messages. */
export interface CallName {
  readonly name: string;
  readonly isMethod: boolean;
}

/** The code of a function. */
export interface Proto {
  readonly code: readonly Instruction[];
  /** The chunk's name, as `@user_script`; null for the steps of a library function. */
  readonly source: string | null;
  /** By instruction. */
  readonly lines: readonly number[];
  readonly callNames: ReadonlyMap<number, CallName>;
  /** Registers as a call finds them: parameters first, constants in their places. */
  readonly registers: readonly Value[];
  readonly parameters: number;
  readonly isVararg: boolean;
  /** The instruction at which it goes on after an error in what it called; -1 = errors pass. */
  readonly catchAt: number;
}

/** A library function. @returns its results; null = it has entered a frame, which will give them */
export type Native = (args: Value[], machine: Machine, self: LuaFunction) => Value[] | null;

export class LuaFunction {
  id = ++meter.ids;
  code: Proto | Native;
  upvalues: Cell[];

  constructor(code: Proto | Native, upvalues: Cell[] = []) {
    this.code = code;
    this.upvalues = upvalues;
  }
}

/** Where results go that are not for one register. */
export const ALL_RESULTS = -1;

/** A call under way. */
export class Frame {
  proto: Proto;
  registers: Value[];
  caller: Frame | null;
  upvalues: Cell[] = NONE as unknown as Cell[];
  varargs: Value[] = NONE;
  /** The next instruction. */
  pc = 0;
  /** The register for the first result of the call that it makes, or `ALL_RESULTS`. */
  into: number = ALL_RESULTS;
  results: Value[] = NONE;
  /** Frames below it in its thread. */
  depth = 0;
  /** Those calls among them that C would have made: by libraries, of metamethods and iterators. */
  nesting = 0;
  /** Frames that it has replaced by tail calls. */
  tailCalls = 0;

  constructor(proto: Proto, registers: Value[], caller: Frame | null) {
    this.proto = proto;
    this.registers = registers;
    this.caller = caller;
  }
}

export class Thread {
  id = ++meter.ids;
  /** Where it goes on; the machine knows that of the one that runs. */
  frame: Frame;
  status: 'suspended' | 'running' | 'normal' | 'dead' = 'suspended';
  resumer: Thread | null = null;
  /** `Frame.nesting` of all that have resumed it, together. */
  nesting = 0;

  constructor(frame: Frame) {
    this.frame = frame;
  }
}

/** One call from outside, from its beginning to its end. */
export class Machine {
  thread: Thread;
  frame: Frame;
  globals: LuaTable;
  /** What libraries and the host keep from call to call. */
  registry: LuaTable;
  /** A library function is running, called by `frame`, with this `nesting`; -1 = none is. */
  nativeNesting = -1;
  /** `true` and the results; or `false`, the error, and its chunk and line. Null: not over yet. */
  outcome: Value[] | null = null;

  constructor(thread: Thread, globals: LuaTable, registry: LuaTable) {
    this.thread = thread;
    this.frame = thread.frame;
    this.globals = globals;
    this.registry = registry;
  }
}

export function newFunction(code: Proto | Native, upvalues: Cell[]): LuaFunction {
  allocate(Bytes.object + upvalues.length * Bytes.item);
  return new LuaFunction(code, upvalues);
}

export function isTrue(value: Value): boolean {
  return value !== undefined && value !== false;
}

export function typeName(value: Value): string {
  if (value === undefined) return 'nil';
  if (typeof value !== 'object') return typeof value;
  if (value instanceof LuaTable) return 'table';
  if (value === null) return 'userdata';
  return value instanceof LuaFunction ? 'function' : 'thread';
}

/** What `error` throws. No `Error`: nobody needs JavaScript's stack, which is dear. */
export class LuaError {
  readonly value: Value;
  /** The message is still to get the position of the running function, if that is written in Lua. */
  readonly lacksPosition: boolean;

  constructor(value: Value, lacksPosition = false) {
    this.value = value;
    this.lacksPosition = lacksPosition;
  }
}

/** An error of the language itself. Source: Lua 5.1.5, ldebug.c, luaG_runerror. */
export function runError(message: string): LuaError {
  return new LuaError(message, true);
}
