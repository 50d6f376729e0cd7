/** Converts simulated Sentinel runs to the file format of the runs recorded on real servers. */
import type { ScenarioOptions } from '../ScenarioOptions.ts';
import type { PhaseStats } from '../stats.ts';
import type { SentinelScenario } from './runSentinelTrial.ts';
import type { SentinelRun } from './SentinelRun.ts';
import { SPLIT_S } from './splitTrial.ts';

type Stats = Readonly<Record<string, PhaseStats | { readonly n: 0 }>>;
type Row = Readonly<Record<string, unknown>>;

export function inRecordedShape(
  scenario: SentinelScenario,
  options: ScenarioOptions,
  stats: Stats,
  runs: readonly SentinelRun[],
): Row {
  return scenario === 'sentinel-split'
    ? splitFile(options, stats, runs)
    : failoverFile(scenario === 'sentinel-kill' ? 'kill' : 'stop', options, stats, runs);
}

function failoverFile(
  fault: 'kill' | 'stop',
  options: ScenarioOptions,
  stats: Stats,
  runs: readonly SentinelRun[],
): Row {
  const { sentinels, quorum, replicas, downAfterMs: da, failoverTimeoutMs: ft } = options;
  return {
    scenario: `sentinel failover, master ${fault}`,
    sentinels,
    quorum,
    replicas,
    downAfter: da,
    failoverTimeout: ft,
    stats,
    runs: runs.map((run) => ({ da, ft, fault, ...run })),
  };
}

function splitFile(options: ScenarioOptions, stats: Stats, runs: readonly SentinelRun[]): Row {
  const { downAfterMs: da, minReplicas: minrep, maxLag: maxlag, withSentinel: withS } = options;
  return {
    scenario:
      'master + client (no sentinel unless withS) isolated from replicas and sentinels, then healed',
    secs: SPLIT_S,
    stats: { [`min-replicas=${minrep} max-lag=${maxlag}`]: stats },
    runs: runs.map(({ seed, promoted, phases, events }) => {
      const newMaster = promoted?.replace('slave ', '') ?? null;
      return { da, minrep, maxlag, withS, seed, newMaster, phases, events };
    }),
  };
}
