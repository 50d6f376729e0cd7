import type { Phases, RecordedEvent } from '../Recorded.ts';

/** One run of an operated cluster, in the recorded files' own shape. */
export interface OperateRun {
  /** The facts that distinguish this run: mode, who was struck, who came of it. */
  readonly facts: Readonly<Record<string, unknown>>;
  readonly phases: Phases;
  readonly events: readonly RecordedEvent[];
}
