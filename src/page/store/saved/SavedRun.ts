/** Types for the runs saved in this browser, and for their storage. */
import type { RunPreview } from '../../../model/protocol/RunPreview.ts';

/** The metadata of a saved run that the list displays. The run's file is stored separately. */
export interface SavedRun {
  /** A checksum of the setup and the inputs, so that identical runs are saved only once. */
  readonly key: string;
  /**
   * The name that the user gave the run. It is empty for an unnamed run, which may be evicted to
   * make room for newer runs.
   */
  readonly name: string;
  readonly scenario: string;
  /** What tells the run from others of its scenario, in the language of the page that saved it. */
  readonly description?: string;
  /** The simulated time at which the run opens. */
  readonly atUs: number;
  /** The time of saving in ms since the Unix epoch, or 0 if unknown. */
  readonly keptAtMs: number;
  /** Null if the stored outcome is damaged. Earlier releases also stored a thumbnail here. */
  readonly miniature: { readonly outcome: RunPreview } | null;
}

export interface StorageChange {
  readonly put?: SavedRun;
  /** The contents of the run file for the run in `put`. Absent if that file is already stored. */
  readonly text?: string;
  readonly remove?: readonly string[];
}

/** Storage for saved runs. Every operation can fail, because storage may be full or disabled. */
export interface RunStorage {
  readonly list: () => Promise<readonly SavedRun[]>;
  readonly textOf: (key: string) => Promise<string | null>;
  /** Applies the change atomically. */
  readonly change: (change: StorageChange) => Promise<void>;
  /** Asks the browser not to evict the storage when the disk is low on space. The browser may decline. */
  readonly requestPersistence: () => void;
}
