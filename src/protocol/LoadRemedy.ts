/** A remedy for a problem that the workload causes, and its result in a what-if simulation. */
import type { WorkloadSetup } from './RunSetup.ts';
import type { WorldInput } from './WorldInput.ts';

export type LoadRemedyKind =
  | 'addShard'
  | 'rebalance'
  | 'readFromBoth'
  | 'readFromReplicas'
  | 'readFromMasters'
  | 'readFromMastersToo'
  | 'moreConnections'
  | 'evict'
  | 'doubleMemory';

export interface LoadEffect {
  readonly kind:
    | 'servesAll'
    | 'servesShare'
    | 'servesFewer'
    | 'servesMore'
    | 'lowersCpu'
    | 'staysOverloaded'
    | 'fits'
    | 'acceptsWrites'
    | 'staysFull'
    | 'endsStaleReads'
    | 'staysStale';
  readonly helps: 'fully' | 'partly' | 'no';
  /** The percentage with the remedy, if the kind has one. */
  readonly after?: number;
}

export interface LoadRemedy {
  readonly kind: LoadRemedyKind;
  /** Empty for a shard and a rebalance, which the page starts as operations. */
  readonly inputs: readonly WorldInput[];
  /** Null if the what-if simulation could not reproduce the problem. */
  readonly effect: LoadEffect | null;
}

/** The running workload, and the keys that it keeps in memory once it has run for long. */
export interface WorkloadData {
  readonly workload: WorkloadSetup;
  readonly keys: readonly string[];
  readonly hasMoreKeys: boolean;
}
