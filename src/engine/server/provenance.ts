/**
 * Which writes a data set holds, as positions in the ledger's write log (`ledger/WriteLog.ts`).
 *
 * A server stamps each unit that it propagates with its position. A replica that executes the unit, and a server that
 * loads it from a file, takes over that position; a snapshot carries the position at which it was taken. Redis has none of
 * this: stamps take no bytes, and no server decides anything by them.
 */
import type { World } from '../kernel/World.ts';
import type { Call, CommandSpec } from './CommandSpec.ts';
import type { ServerState } from './ServerState.ts';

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

export function createProvenance(): ServerProvenance {
  return { position: 0, localPositions: [], history: 0, replacements: 0, scriptKeys: [] };
}

export function provenanceOf({ provenance }: ServerState): Provenance {
  return { position: provenance.position, localPositions: provenance.localPositions };
}

/** The data set was emptied or loaded. */
export function replaceProvenance({ provenance }: ServerState, source: Provenance): void {
  provenance.position = source.position;
  provenance.localPositions = source.localPositions;
  provenance.history = 0;
  provenance.replacements++;
}

/** Listens to changes of data sets. It never changes what a server does. */
export interface DataListener {
  /** A client's command changed the data set. Its reply has not been queued, and its effects have not been propagated. */
  readonly onChange: (call: Call, spec: CommandSpec) => void;
  /** MIGRATE sends a key. @returns the stamp for its RESTORE */
  readonly onKeySent: (world: World, server: ServerState, db: number, key: string) => number;
  /** MIGRATE deleted a key that the target has accepted. */
  readonly onKeyRemoved: (world: World, server: ServerState, db: number, key: string) => void;
  /** Another master takes over a slot of this one by a migration, or while the slot has no keys here. */
  readonly onSlotReleased: (world: World, server: ServerState, slot: number) => void;
  /** The server deletes the keys of a slot that another master has taken. */
  readonly onSlotDropped: (world: World, server: ServerState, slot: number) => void;
}

export const NO_DATA_LISTENER: DataListener = {
  onChange: () => undefined,
  onKeySent: () => 0,
  onKeyRemoved: () => undefined,
  onSlotReleased: () => undefined,
  onSlotDropped: () => undefined,
};
