/**
 * Counts the interpreter steps and the memory of the Lua state that is currently running. Each Lua
 * state loads its own counts into this global meter at the start of a time slice (`run.ts`), so the
 * values are meaningless between simulation events.
 */
import { ownCopy } from '../../../base/ownCopy.ts';
import { limitError } from '../../../base/simulationLimit.ts';

/**
 * Lua objects with an ID below this belong to the built-in libraries. They are read-only and shared
 * by all Lua states.
 */
export const FIRST_OWN_ID = 1024;

/**
 * Maximum memory of a Lua state. Differs from Redis: a real server is limited only by the operating
 * system.
 */
export const MEMORY_BYTES_MAX = 128 * 1024 * 1024;

/**
 * Maximum number of interpreter steps that one library call may take beyond the end of a time
 * slice, because it cannot be interrupted.
 */
const OVERTIME_STEPS_MAX = 100_000_000;
/**
 * Maximum number of interpreter steps that a time slice may charge as virtual time without
 * executing them (see `spendUncomputed`). It corresponds to 400 seconds.
 */
const UNCOMPUTED_STEPS_MAX = 100_000_000_000;

/** Number of bytes that can be copied in one interpreter step. */
const BYTES_PER_STEP = 16;

export const meter = {
  /**
   * Steps left in the time slice. A step is one instruction, or about as much work in a library.
   */
  left: Infinity,
  /** Interpreter steps of this time slice that were charged without being executed. */
  uncomputed: 0,
  /** Live bytes at the last measurement, plus all allocations since. */
  bytes: 0,
  /** ID of the most recently created Lua object. */
  ids: 0,
  /**
   * Whether NaN currently has a positive sign. In C each NaN has its own sign, which shows when it
   * is printed, but JavaScript has only one NaN. Differs from Redis: every NaN has the sign of the
   * most recently created NaN.
   */
  isNanPositive: false,
};

/**
 * An error that `pcall` cannot catch. It crashes the process that runs the script, like any engine
 * failure.
 */
export class FatalError extends Error {}

/** The error for exceeding a simulator limit, at which a real server would continue. */
export function beyondLimit(limit: string): FatalError {
  return new FatalError(limitError(limit));
}

export function spend(steps: number): void {
  meter.left -= steps;
  if (meter.left < -OVERTIME_STEPS_MAX && meter.left + meter.uncomputed < -OVERTIME_STEPS_MAX)
    throw tooSlow();
}

/**
 * Charges for interpreter steps that a real server would take but that are not executed here, such
 * as the time of a Redis command or of a pattern match with a known result.
 */
export function spendUncomputed(steps: number): void {
  meter.left -= steps;
  meter.uncomputed += steps;
  if (meter.uncomputed > UNCOMPUTED_STEPS_MAX) throw tooSlow();
}

function tooSlow(): FatalError {
  return beyondLimit('a script spends too long in one call of a library function');
}

/**
 * Accounts for memory, and must be called before the memory is allocated. The limit has some slack,
 * because garbage is counted until the time slice ends.
 */
export function allocate(bytes: number): void {
  meter.bytes += bytes;
  if (bytes > MEMORY_BYTES_MAX || meter.bytes > 4 * MEMORY_BYTES_MAX) throw outOfMemory();
  spend(Math.ceil(bytes / BYTES_PER_STEP));
}

export function outOfMemory(): FatalError {
  return beyondLimit(`a script needs more than ${MEMORY_BYTES_MAX / 1024 / 1024} MB of memory`);
}

/** Approximate sizes in bytes. */
export const Bytes = { object: 96, item: 16, node: 56, string: 24 } as const;

/** Accounts for a newly created string and returns it. */
export function counted(text: string): string {
  allocate(Bytes.string + text.length);
  return text;
}

/**
 * If a string is longer than this, its substrings are copied instead of sliced. A slice would keep
 * the whole string in memory without that memory being counted.
 */
const SHARED_BYTES_MAX = 1024;

/** Returns a substring and accounts for its memory. */
export function partOf(text: string, from: number, to: number): string {
  const part = text.slice(from, to);
  return counted(text.length > SHARED_BYTES_MAX ? ownCopy(part) : part);
}
