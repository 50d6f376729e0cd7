/**
 * Which writes a data set holds, as positions in the ledger's write log (`ledger/WriteLog.ts`).
 *
 * A server stamps each unit that it propagates with its position. A replica that executes the unit, and a server that
 * loads it from a file, takes over that position; a snapshot carries the position at which it was taken. Redis has none of
 * this: stamps take no bytes, and no server decides anything by them.
 */

export interface Provenance {
  /** The newest log entry of the replicated history; the data set also holds all its ancestors. 0 = none. */
  readonly position: number;
  /** Entries that were not propagated: the writes of a writable replica, and keys dropped with their slot. */
  readonly localPositions: readonly number[];
}

export const NO_PROVENANCE: Provenance = { position: 0, localPositions: [] };

export interface ServerProvenance {
  position: number;
  localPositions: readonly number[];
  /** The history that this server's next write continues; 0 = that write starts a new one. */
  history: number;
  /** How often the whole data set was replaced. */
  replacements: number;
  /** The database and name of each key that the running script has changed so far. */
  scriptKeys: (readonly [db: number, key: string])[];
}

interface HasProvenance {
  readonly provenance: ServerProvenance;
}

export function createProvenance(): ServerProvenance {
  return { position: 0, localPositions: [], history: 0, replacements: 0, scriptKeys: [] };
}

export function provenanceOf({ provenance }: HasProvenance): Provenance {
  return { position: provenance.position, localPositions: provenance.localPositions };
}

/** The data set was emptied or loaded. */
export function replaceProvenance({ provenance }: HasProvenance, source: Provenance): void {
  provenance.position = source.position;
  provenance.localPositions = source.localPositions;
  provenance.history = 0;
  provenance.replacements++;
}
