/** Runs that this browser keeps, and what keeps them. */
import type { Miniature } from '../../protocol/Miniature.ts';

/** All that the list shows of a run; its file is kept beside this. */
export interface KeptRun {
  /** Checksum of its setup and of all that was done: the same run is kept once. */
  readonly key: string;
  /** Empty = nobody has named it, and it makes room for newer ones. */
  readonly name: string;
  readonly scenario: string;
  /** The moment at which it opens. */
  readonly atUs: number;
  /** By the wall clock, since 1970; 0 = unknown. */
  readonly keptAtMs: number;
  /** Null = the stored miniature is damaged. */
  readonly miniature: Miniature | null;
}

export interface StorageChange {
  readonly put?: KeptRun;
  /** The file of `put`; absent = it has one already. */
  readonly text?: string;
  readonly remove?: readonly string[];
}

/** Everything may fail: storage can be full, or forbidden. */
export interface RunStorage {
  readonly list: () => Promise<readonly KeptRun[]>;
  readonly textOf: (key: string) => Promise<string | null>;
  /** All of it, or nothing. */
  readonly change: (change: StorageChange) => Promise<void>;
  /** Asks the browser not to evict the storage when the disk is low on space. The browser may decline. */
  readonly requestPersistence: () => void;
}
