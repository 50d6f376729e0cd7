/**
 * Counts the work and the memory of the Lua that is running. A machine lends it its own counts for each turn
 * (`run.ts`), so nothing here has a meaning between events.
 */
import { ownCopy } from '../../../base/ownCopy.ts';
import { limitError } from '../../../base/simulationLimit.ts';

/** Objects with a lower number are the libraries' own: read-only, and shared by all machines. */
export const FIRST_OWN_ID = 1024;

/** Bytes that a machine may hold. Differs from Redis: there only the operating system sets a limit. */
export const MEMORY_BYTES_MAX = 128 * 1024 * 1024;

/** Steps that one call of a library may take beyond the end of a turn: nothing can interrupt it. */
const OVERTIME_STEPS_MAX = 100_000_000;
/** The same for steps that only take virtual time: 400 seconds. */
const UNCOMPUTED_STEPS_MAX = 100_000_000_000;

/** Bytes that are copied in the time of one step. */
const BYTES_PER_STEP = 16;

export const meter = {
  /** Steps until the turn is over. One is an instruction, or about as much work in a library. */
  left: Infinity,
  /** Steps of this turn that were charged without being computed. */
  uncomputed: 0,
  /** Bytes held when they were last measured, and all that were allocated since. */
  bytes: 0,
  /** Number of the latest object. */
  ids: 0,
  /** JavaScript has one NaN, C has two. Differs from Redis: all have the sign of the one that was made last. */
  isNanPositive: false,
};

/** No `pcall` catches it: it ends the process that runs the script, as any failure of the engine does. */
export class FatalError extends Error {}

/** A real server would go on. */
export function beyondLimit(limit: string): FatalError {
  return new FatalError(limitError(limit));
}

export function spend(steps: number): void {
  meter.left -= steps;
  if (meter.left < -OVERTIME_STEPS_MAX && meter.left + meter.uncomputed < -OVERTIME_STEPS_MAX)
    throw tooSlow();
}

/** Charges steps that a real server takes, and that Lua does not compute here: a command, or a match whose result is known. */
export function spendUncomputed(steps: number): void {
  meter.left -= steps;
  meter.uncomputed += steps;
  if (meter.uncomputed > UNCOMPUTED_STEPS_MAX) throw tooSlow();
}

function tooSlow(): FatalError {
  return beyondLimit('a script spends too long in one call of a library function');
}

/** Call it before the memory is taken. Garbage counts until the turn is over, hence the slack. */
export function allocate(bytes: number): void {
  meter.bytes += bytes;
  if (bytes > MEMORY_BYTES_MAX || meter.bytes > 4 * MEMORY_BYTES_MAX) throw outOfMemory();
  spend(Math.ceil(bytes / BYTES_PER_STEP));
}

export function outOfMemory(): FatalError {
  return beyondLimit(`a script needs more than ${MEMORY_BYTES_MAX / 1024 / 1024} MB of memory`);
}

/** About what things take, bytes. */
export const Bytes = { object: 96, item: 16, node: 56, string: 24 } as const;

/** A string that was just made, counted. */
export function counted(text: string): string {
  allocate(Bytes.string + text.length);
  return text;
}

/** A part of a longer string would keep all of that alive, unseen by the meter. */
const SHARED_BYTES_MAX = 1024;

/** Part of a string, counted. */
export function partOf(text: string, from: number, to: number): string {
  const part = text.slice(from, to);
  return counted(text.length > SHARED_BYTES_MAX ? ownCopy(part) : part);
}
