import type { RecordedRun } from './Recorded.ts';
import type { ScenarioOptions } from './ScenarioOptions.ts';

/** A group of recorded runs made with the same options. */
export interface RecordedGroup {
  readonly name: string;
  readonly options: ScenarioOptions;
  readonly runs: readonly RecordedRun[];
}
