/** A process of the simulation stops either on a bug or at a documented limit. The text of its error tells which. */
const PREFIX = 'limit of the simulation: ';

/** The error for a limit that real Redis does not have. */
export function limitError(limit: string): string {
  return PREFIX + limit;
}

/** @returns null = the error is not that of a limit */
export function limitIn(error: string): string | null {
  return error.startsWith(PREFIX) ? error.slice(PREFIX.length) : null;
}
