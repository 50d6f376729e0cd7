/**
 * Tracks which writes a dataset contains, as positions in the ledger's write log
 * (`ledger/WriteLog.ts`).
 *
 * A server tags each command or transaction that it propagates with its position. A replica that
 * executes it, or a server that loads it from a file, adopts that position. A snapshot carries the
 * position at which it was taken. Redis has none of this: the tags take no bytes and never affect a
 * server's behaviour.
 */

export interface Provenance {
  /**
   * The newest write log entry that the dataset contains, or 0 if there is none. The dataset also
   * contains all ancestors of that entry.
   */
  readonly position: number;
  /**
   * Write log entries that were not propagated: the writes of a writable replica, and the deletion
   * of keys in lost slots.
   */
  readonly localPositions: readonly number[];
}

export const NO_PROVENANCE: Provenance = { position: 0, localPositions: [] };

export interface ServerProvenance {
  position: number;
  localPositions: readonly number[];
  /**
   * The branch of the write log that this server's next write extends, or 0 if that write starts a
   * new branch.
   */
  history: number;
  /** How many times the whole dataset was replaced. */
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

/**
 * Replaces the record of which writes a dataset contains, after the dataset was emptied or loaded.
 */
export function replaceProvenance({ provenance }: HasProvenance, source: Provenance): void {
  provenance.position = source.position;
  provenance.localPositions = source.localPositions;
  provenance.history = 0;
  provenance.replacements++;
}
