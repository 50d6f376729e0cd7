/**
 * A simulated process can stop because of a bug or a documented limit. This error prefix marks a
 * limit.
 */
const PREFIX = 'limit of the simulation: ';

/** The error for a limit that real Redis does not have. */
export function limitError(limit: string): string {
  return PREFIX + limit;
}

/** @returns null if the error is not about a simulation limit */
export function limitIn(error: string): string | null {
  return error.startsWith(PREFIX) ? error.slice(PREFIX.length) : null;
}
