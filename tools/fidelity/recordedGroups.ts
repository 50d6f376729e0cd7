/** Groups the runs recorded on real servers by the simulator options that reproduce them. */
import { operateGroups } from './operate/operateGroups.ts';
import { isOperateScenario } from './operate/runOperateTrial.ts';
import { replicateGroups } from './replicate/replicateGroups.ts';
import { isReplicateScenario } from './replicate/runReplicateTrial.ts';
import type { RecordedGroup } from './RecordedGroup.ts';
import type { RecordedFile, RecordedRun } from './Recorded.ts';
import { DEFAULT_SCENARIO, type ScenarioName, type ScenarioOptions } from './ScenarioOptions.ts';
import { isSentinelScenario } from './sentinel/runSentinelTrial.ts';
import { sentinelGroups } from './sentinel/sentinelGroups.ts';

/**
 * Splits a recording into groups of runs with the same options. Stale-master files have one group
 * per pause length, and cluster bus files have one per combination of node count, node timeout and
 * topology.
 */
export function groupsOf(
  fileName: string,
  file: RecordedFile,
  clean: readonly RecordedRun[],
): RecordedGroup[] {
  const base: ScenarioOptions = {
    ...DEFAULT_SCENARIO,
    masters: file.masters ?? 3,
    replicas: file.replicasPerMaster ?? 1,
    nodeTimeoutMs: file.nodeTimeout ?? 2000,
    latencyMs: file.oneWayMs ?? 0,
    spread: file.spread ?? false,
    minReplicas: file.minReplicas ?? 0,
  };
  const kind = scenarioOf(fileName);
  if (isSentinelScenario(kind)) return sentinelGroups(kind, fileName, file, clean);
  if (isOperateScenario(kind)) return operateGroups(kind, fileName, base, file, clean);
  if (isReplicateScenario(kind)) return replicateGroups(kind, fileName, base, clean);
  if (kind === 'idle' || kind === 'meet') return busGroups(kind, fileName, base, clean);
  if (kind !== 'stale')
    return [{ name: fileName, options: { ...base, scenario: kind }, runs: clean }];
  return [...new Set(clean.map((run) => run.factor ?? 0))].map((factor) => ({
    name: `${fileName} ×${factor}`,
    options: { ...base, scenario: kind, factor },
    runs: clean.filter((run) => run.factor === factor),
  }));
}

function busGroups(
  scenario: 'idle' | 'meet',
  fileName: string,
  base: ScenarioOptions,
  runs: readonly RecordedRun[],
): RecordedGroup[] {
  const keyOf = (run: RecordedRun): string =>
    `N=${run.N} nt=${run.nt}${run.topo === undefined ? '' : ` ${run.topo}`}`;
  return [...new Set(runs.map(keyOf))].map((key) => {
    const own = runs.filter((run) => keyOf(run) === key);
    const [first] = own;
    const nodes = first?.N ?? 3;
    const masters = scenario === 'meet' ? nodes : (first?.masters ?? nodes);
    const nodeTimeoutMs = first?.nt ?? 2000;
    return {
      name: `${fileName} ${key}`,
      options: {
        ...base,
        scenario,
        masters,
        replicas: nodes / masters - 1,
        nodeTimeoutMs,
        topology: first?.topo === 'chain' ? 'chain' : 'star',
        warmSeconds: Math.max(8, Math.ceil((nodeTimeoutMs * 1.4) / 1000)),
      },
      runs: own,
    };
  });
}

function scenarioOf(fileName: string): ScenarioName {
  if (fileName.startsWith('a_drop')) return 'drop';
  if (fileName.startsWith('a_stop')) return 'stop';
  if (fileName.startsWith('b_')) return 'ranks';
  if (fileName.startsWith('c_')) return 'stale';
  if (fileName.startsWith('d_')) return 'minority';
  if (fileName.startsWith('e_manual')) return 'manual';
  if (fileName.startsWith('e_takeover')) return 'takeover';
  if (fileName.startsWith('f_')) return 'reshard';
  if (fileName.startsWith('g_')) return 'migration';
  if (fileName.startsWith('h_bus')) return 'idle';
  if (fileName.startsWith('h_meet')) return 'meet';
  if (fileName.startsWith('i_psync')) return 'repl-cut';
  if (fileName.startsWith('i_fullsync')) return 'repl-sync';
  if (fileName.startsWith('i_lag')) return 'repl-lag';
  if (fileName.startsWith('i_loss')) return 'repl-crash';
  if (fileName.startsWith('k_persist')) return 'disk-crash';
  if (fileName.startsWith('k_cluster_wipe')) return 'cluster-wipe';
  if (fileName.startsWith('k_wipe')) return 'repl-wipe';
  if (fileName.startsWith('j_sentinel_stop')) return 'sentinel-stop';
  if (fileName.startsWith('j_sentinel')) return 'sentinel-kill';
  if (fileName.startsWith('j_split')) return 'sentinel-split';
  return 'kill';
}
