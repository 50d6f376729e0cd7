/**
 * Groups the real-server recordings of cluster administration experiments (such as manual failover
 * and reshard) by their options.
 */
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
    // Make the simulated reshard take as long per slot as the real one did. That time depends on
    // the speed of the real machine, and it determines how long clients have to discover a slot's
    // new owner.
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
    // In the real runs of the replica migration experiment, the first master has two replicas.
    ...(killed === undefined ? {} : { killed, replicas: 2 }),
    ...(refresh === undefined ? {} : { refresh }),
    ...(run.slots === undefined ? {} : { slots: run.slots }),
    ...(run.pipeline === undefined ? {} : { pipeline: run.pipeline }),
    ...(file.keysPerSlot === undefined ? {} : { keysPerSlot: file.keysPerSlot }),
    ...(file.valueBytes === undefined ? {} : { valueBytes: file.valueBytes }),
    isUniform: file.mix?.includes('all 16384 slots') === true,
  };
}
