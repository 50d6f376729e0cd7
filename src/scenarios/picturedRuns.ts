/** Lists the built-in runs that have a thumbnail, with a key for the data that determines it. */
import { fnv1a } from '../base/fnv.ts';
import { ENGINE_VERSION } from '../protocol/RunSetup.ts';
import { SCENARIO_GROUPS } from './scenarioGroups.ts';
import type { Choice } from './Scenario.ts';

export interface ThumbnailRun extends Choice {
  readonly name: string;
  /** A thumbnail with the same key shows exactly this run. */
  readonly key: string;
}

/** Returns each scenario's default run, unless it has no scripted inputs. */
export function thumbnailRuns(): readonly ThumbnailRun[] {
  return SCENARIO_GROUPS.flatMap(({ scenarios }) => scenarios).flatMap(
    ({ name, choices: [first] }) => {
      if (first === undefined || first.inputs.length === 0) return [];
      const { setup, inputs } = first;
      const key = fnv1a(JSON.stringify([ENGINE_VERSION, setup, inputs])).toString(36);
      return [{ name, key, setup, inputs }];
    },
  );
}
