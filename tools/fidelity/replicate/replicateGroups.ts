/** Groups the recordings of the replication experiments by variant. */
import type { Phases, RecordedRun } from '../Recorded.ts';
import type { RecordedGroup } from '../RecordedGroup.ts';
import type { ScenarioOptions } from '../ScenarioOptions.ts';
import { lossPhase } from './crashTrial.ts';
import type { ReplicateScenario } from './runReplicateTrial.ts';
import { SYNCS } from './variants.ts';

export function replicateGroups(
  scenario: ReplicateScenario,
  fileName: string,
  base: ScenarioOptions,
  runs: readonly RecordedRun[],
): RecordedGroup[] {
  const groups = new Map<string, RecordedGroup & { runs: RecordedRun[] }>();
  for (const run of runs) {
    const recordedOptions = { ...optionsOf(run), ...crashOptionsOf(run, fileName) };
    const sort = scenario.endsWith('-crash') ? wordsOf(recordedOptions) : sortOf(run, scenario);
    const name = `${fileName} ${sort.filter((one) => one !== undefined && one !== '').join(' ')}`;
    const group = groups.get(name) ?? {
      name,
      options: { ...base, scenario, ...recordedOptions },
      runs: [],
    };
    groups.set(name, group);
    group.runs.push({ ...run, phases: comparable(run, group.options) });
  }
  return [...groups.values()];
}

function sortOf(run: RecordedRun, scenario: ReplicateScenario): (string | number | undefined)[] {
  const mode = scenario === 'repl-sync' ? run.mode : '';
  return [run.cut, run.keys, mode, run.restartDelay, run.oneWayMs];
}

function wordsOf(recordedOptions: Partial<ScenarioOptions>): string[] {
  return Object.entries(recordedOptions).map(([name, value]) => `${name}=${value}`);
}

function optionsOf(run: RecordedRun): Partial<ScenarioOptions> {
  const sync = SYNCS.find((one) => one === run.mode);
  return {
    ...(run.cut === undefined ? {} : { cutMs: run.cut }),
    ...(run.mode === 'drop' ? { cut: 'drop' } : {}),
    ...(run.keys === undefined ? {} : { keys: run.keys }),
    ...(run.valueBytes === undefined ? {} : { valueBytes: run.valueBytes }),
    ...(run.restartDelay === undefined ? {} : { restartDelayMs: run.restartDelay }),
    ...(run.oneWayMs === undefined ? {} : { latencyMs: run.oneWayMs }),
    ...(sync === undefined ? {} : { sync }),
  };
}

/**
 * Writes per second in the real runs in which clients paused between writes. The first value is for
 * a master with replicas, and the second for a single server.
 */
const PACED_BESIDE_COPIES = 4_400;
const PACED_ALONE = 4_100;

const KEPT_WORDS: Readonly<Record<string, ScenarioOptions['kept']>> = {
  none: 'nothing',
  'rdb save 1 100': 'snapshots',
  'rdb default save (3600 1 300 100 60 10000)': 'default',
  'aof always': 'always',
  'aof everysec': 'everysec',
  'aof no': 'no',
};

function crashOptionsOf(run: RecordedRun, fileName: string): Partial<ScenarioOptions> {
  const kept = KEPT_WORDS[run.policy ?? ''];
  if (kept !== undefined) {
    const crash = run.emulatedPowerLoss === true ? 'machine' : 'process';
    return { kept, crash, writeRate: PACED_ALONE };
  }
  if (run.crash === undefined) return {};
  return {
    replicas: run.R ?? 1,
    crash: run.crash === 'host' ? 'machine' : 'process',
    latencyMs: run.lat ?? 0,
    asksReplica: (run.wait ?? 0) > 0,
    minReplicas: run.mr ?? 0,
    writeRate: fileName.endsWith('paced') ? PACED_BESIDE_COPIES : 0,
  };
}

/**
 * Renames the measurements of a run recorded on real servers to the names that the simulation
 * reports.
 */
function comparable({ phases }: RecordedRun, options: ScenarioOptions): Phases {
  if (options.scenario === 'disk-crash')
    return { ...phases, lost_ms: phases['lost_window_ms'] ?? null };
  if (options.scenario !== 'repl-crash') return phases;
  const { lost_ms = null, ...others } = phases;
  return { ...others, [lossPhase(options)]: lost_ms };
}
