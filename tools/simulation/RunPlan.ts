/** A random run as plain data. It can be replayed, reduced and stored without its seed. */
import type { LoadCause } from '../../src/analysis/runs/headline/loadCause.ts';
import type { RunSetup } from '../../src/model/protocol/RunSetup.ts';
import type { TimedInput, WorldInput } from '../../src/model/protocol/WorldInput.ts';

export type CheckerName =
  | 'invariants'
  | 'convergence'
  | 'availability'
  | 'words'
  | 'headline'
  | 'cards'
  | 'marks'
  | 'gossip'
  | 'slotMaps'
  | 'timeline'
  | 'tabs'
  | 'dataTabs'
  | 'writes'
  | 'durability'
  | 'operations'
  | 'load'
  | 'application'
  | 'remedies'
  | 'terminals';

/** A moment at which the checkers examine the run. */
export interface Pause {
  /**
   * - `operated`: the operations that ran before any fault have ended.
   * - `repaired`: every fault was undone, and the deployment has had time to recover.
   * - `converged`: the repaired deployment has also been idle for a minute.
   */
  readonly stage?: 'operated' | 'repaired' | 'converged';
  /** The cause of load that the inputs of this moment have planted in a healthy deployment. */
  readonly planted?: LoadCause | 'healthy';
  /** A node of the shard that the page follows. */
  readonly followed?: number;
  /** Whether the visitor has added the timeline's rows of the nodes' roles. */
  readonly hasRoles?: boolean;
  /** The selected node. The timeline then frames the failover of that node's shard. */
  readonly selected?: number;
  /** Whether the page runs a diagnosis, which costs as much as several whole runs. */
  readonly diagnoses?: boolean;
  /** The inputs that undo the active faults, written without any help from the diagnosis. */
  readonly undo?: readonly WorldInput[];
}

export type PlanEntry =
  /** An input of the final repair is marked, so that a reduced run keeps it. */
  (TimedInput & { readonly isRepair?: true }) | { readonly atUs: number; readonly pause: Pause };

export interface RunPlan {
  readonly checkers: readonly CheckerName[];
  readonly setup: RunSetup;
  /** In order of time. */
  readonly entries: readonly PlanEntry[];
}

export function listInputs({ entries }: RunPlan): readonly TimedInput[] {
  return entries.filter((entry) => 'input' in entry);
}
