import type { World } from '../kernel/World.ts';
import type { Call, CommandSpec } from './CommandSpec.ts';
import type { ServerState } from './ServerState.ts';

/** Listens to changes of data sets. It never changes what a server does. */
export interface DataListener {
  /** A client's command changed the data set. Its reply has not been queued, and its effects have not been propagated. */
  readonly onChange: (call: Call, spec: CommandSpec) => void;
  /**
   * MIGRATE sends a key.
   *
   * @returns the stamp for its RESTORE
   */
  readonly onKeySent: (world: World, server: ServerState, db: number, key: string) => number;
  /** MIGRATE deleted a key that the target has accepted. */
  readonly onKeyRemoved: (world: World, server: ServerState, db: number, key: string) => void;
  /**
   * Another master takes over one of this server's slots, by migration or while the slot has no
   * keys here.
   */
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
