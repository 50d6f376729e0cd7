import type { Phases, RecordedEvent } from '../Recorded.ts';

/**
 * One simulated run of a cluster administration experiment (such as a manual failover or a
 * reshard), in the same format as the runs recorded on real servers.
 */
export interface OperateRun {
  /**
   * The properties that distinguish this run: its mode, the failed node and the node that took
   * over.
   */
  readonly facts: Readonly<Record<string, unknown>>;
  readonly phases: Phases;
  readonly events: readonly RecordedEvent[];
}
