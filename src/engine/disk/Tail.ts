/** The data appended to a file, and how much of it is durable. */

/** A prefix of the appended data, as a number of whole items and their bytes. */
export interface Extent {
  count: number;
  bytes: number;
  /** The extent covers everything written up to this time, in µs. */
  atUs: number;
}

/** The appended items, oldest first, in a list that is cheap to copy and can be truncated. */
export interface Items {
  readonly length: number;
  push(item: object): void;
  cut(length: number): void;
}

export interface Tail {
  count: number;
  bytes: number;
  items: Items;
  durable: Extent;
  /** Extents recorded during the last half minute, a few seconds apart. */
  marks: Extent[];
  /** The `atUs` of the most recently completed fsyncs. */
  syncs: number[];
}
