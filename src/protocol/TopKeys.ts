/** The keys of a node that stand out, as the inspector shows them. Names are binary strings, cut short. */

export interface HotKey {
  readonly key: string;
  /** -1 outside a cluster. */
  readonly slot: number;
  /** Of the latest commands, those that began with this key. */
  readonly commands: number;
}

export interface BigKey {
  readonly key: string;
  readonly db: number;
  readonly type: string;
  /** Elements of a collection; 0 for a string. */
  readonly elements: number;
  /** As MEMORY USAGE answers. */
  readonly bytes: number;
}

export interface TopKeys {
  /** The latest commands with a key that were looked at. */
  readonly commands: number;
  readonly hottest: readonly HotKey[];
  /** Keys of all databases. */
  readonly count: number;
  readonly biggest: readonly BigKey[];
}

declare module './messages.ts' {
  interface InspectAnswer {
    /** Of the topic `keys`, if the process runs and holds data. */
    readonly topKeys?: TopKeys;
  }
}
