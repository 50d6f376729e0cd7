/** Where in a script something happened, as messages tell it. Source: Lua 5.1.5, lauxlib.c, luaL_where. */
import { cString } from '../../../base/cString.ts';
import { LuaError, type Frame, type Machine } from './values.ts';

/** LUA_IDSIZE. */
const NAME_BYTES = 60;

/** A chunk's name in a buffer of so many bytes. Source: lobject.c, luaO_chunkid. */
export function chunkName(given: string, bytes = NAME_BYTES): string {
  const source = cString(given);
  if (source.startsWith('=')) return source.slice(1, bytes);
  if (source.startsWith('@')) {
    const room = bytes - 8;
    return source.length - 1 > room ? `...${source.slice(-room)}` : source.slice(1);
  }
  const shown = source.slice(0, bytes - 17).replace(/[\r\n][^]*/, '');
  return `[string "${shown}${shown.length < source.length ? '...' : ''}"]`;
}

/** The line that a frame has reached; -1 in a library. */
export function lineOf({ proto, pc }: Frame): number {
  return proto.lines[Math.max(0, pc - 1)] ?? -1;
}

/** `user_script:3: `, or nothing for what is not written in Lua. */
export function positionOf(frame: Frame | null): string {
  if (frame === null || frame.proto.source === null) return '';
  return `${chunkName(frame.proto.source)}:${lineOf(frame)}: `;
}

/** Who has called the library function that is running. */
export function callerOf({ frame, nativeNesting }: Machine): Frame | null {
  return nativeNesting >= 0 ? frame : frame.caller;
}

/** Level 1 is the caller of the running library function; null = a tail call, or below the first. */
export function frameAt(machine: Machine, level: number): Frame | null {
  let frame = callerOf(machine);
  let left = level - 1;
  for (; frame !== null && left > 0; frame = frame.caller) left -= 1 + frame.tailCalls;
  return left === 0 ? frame : null;
}

/** A library function's complaint, with the position of its call. Source: lauxlib.c, luaL_error. */
export function libraryError(machine: Machine, message: string): LuaError {
  return new LuaError(positionOf(callerOf(machine)) + cString(message));
}
