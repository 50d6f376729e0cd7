/** The state of the cluster between two steps. */
import type { Table } from './Table.ts';

export type State = 'up' | 'dead' | 'paused';

export interface ClusterSnapshot {
  readonly states: readonly State[];
  /** The views of the running nodes. */
  readonly tables: readonly (Table | null)[];
}
