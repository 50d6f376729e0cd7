/** Groups the recordings of cluster operations by variant. */
import { valuesOf, type RecordedFile, type RecordedRun } from '../Recorded.ts';
import type { RecordedGroup } from '../RecordedGroup.ts';
import type { ScenarioOptions } from '../ScenarioOptions.ts';
import { median } from '../stats.ts';
import { withAskShare } from './askShare.ts';
import { nameOfVariant, type OperateScenario } from './runOperateTrial.ts';
import { FAILOVER_MODES, KILLED, REFRESHES } from './variants.ts';

export function operateGroups(
  scenario: OperateScenario,
  fileName: string,
  base: ScenarioOptions,
  file: RecordedFile,
  runs: readonly RecordedRun[],
): RecordedGroup[] {
  const groups = new Map<string, { options: ScenarioOptions; runs: RecordedRun[] }>();
  for (const run of runs) {
    const options = { ...base, scenario, ...optionsOf(file, run) };
    const sort = nameOfVariant(options, scenario);
    const name = sort === null ? fileName : `${fileName} ${sort}`;
    const group = groups.get(name) ?? { options, runs: [] };
    groups.set(name, group);
    group.runs.push(scenario === 'reshard' ? withAskShare(run, options) : run);
  }
  return [...groups].map(([name, { options, runs: own }]) => {
    // Use the time per slot that was measured in the recording, because it determines how long
    // clients have to discover a slot's new owner and depends on the speed of the recording host.
    const slotMs = scenario === 'reshard' ? median(valuesOf(own, 'ms_per_slot')) : 0;
    return { name, options: { ...options, slotMs }, runs: own };
  });
}

function optionsOf(file: RecordedFile, run: RecordedRun): Partial<ScenarioOptions> {
  const mode = FAILOVER_MODES.find((one) => one === run.mode);
  const killed = KILLED.find((one) => one === run.what);
  const refresh = REFRESHES.find((one) => one === run.mode);
  return {
    ...(mode === undefined ? {} : { mode }),
    // In the recording, the first master has two replicas.
    ...(killed === undefined ? {} : { killed, replicas: 2 }),
    ...(refresh === undefined ? {} : { refresh }),
    ...(run.slots === undefined ? {} : { slots: run.slots }),
    ...(run.pipeline === undefined ? {} : { pipeline: run.pipeline }),
    ...(file.keysPerSlot === undefined ? {} : { keysPerSlot: file.keysPerSlot }),
    ...(file.valueBytes === undefined ? {} : { valueBytes: file.valueBytes }),
    isUniform: file.mix?.includes('all 16384 slots') === true,
  };
}
