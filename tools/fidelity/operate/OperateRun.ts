import type { Phases, RecordedEvent } from '../Recorded.ts';

/** One run of a cluster operation experiment, in the recordings' format. */
export interface OperateRun {
  /**
   * The properties that distinguish this run: its mode, the failed node and the node that took
   * over.
   */
  readonly facts: Readonly<Record<string, unknown>>;
  readonly phases: Phases;
  readonly events: readonly RecordedEvent[];
}
