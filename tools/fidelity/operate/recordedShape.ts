/**
 * Converts simulated runs of cluster administration experiments to the file format of the runs
 * recorded on real servers.
 */
import type { ScenarioOptions } from '../ScenarioOptions.ts';
import type { PhaseStats } from '../stats.ts';
import type { OperateRun } from './OperateRun.ts';
import { nameOfVariant, type OperateScenario } from './runOperateTrial.ts';

const TITLES: Readonly<Record<OperateScenario, string>> = {
  manual: 'CLUSTER FAILOVER [FORCE|TAKEOVER] on a healthy shard with a writing client',
  takeover:
    'all masters but one killed, no auto failover possible, then TAKEOVER on their replicas',
  reshard: 'redis-cli --cluster reshard under load',
  migration:
    'replica migration: M1 has more replicas; kill the only replica of M2 (what=replica) or M2 itself (what=master)',
};

/** One variant of an experiment: the runs that share the same options, and their statistics. */
export interface Variant {
  readonly options: ScenarioOptions;
  readonly stats: Readonly<Record<string, PhaseStats | { readonly n: 0 }>>;
  readonly runs: readonly OperateRun[];
}

export function operateFile(scenario: OperateScenario, sorts: readonly Variant[]): object {
  const [first] = sorts as readonly [Variant];
  const { nodeTimeoutMs: nodeTimeout, keysPerSlot, valueBytes } = first.options;
  const named = sorts.map(
    ({ options, stats }) => [nameOfVariant(options, scenario), stats] as const,
  );
  return {
    scenario: TITLES[scenario],
    ...(scenario === 'reshard' ? { keysPerSlot, valueBytes } : { nodeTimeout }),
    stats: named[0]?.[0] === null ? first.stats : Object.fromEntries(named),
    runs: sorts.flatMap(({ runs }) =>
      runs.map(({ facts, phases, events }) => ({
        ...facts,
        phases,
        ...(events.length === 0 ? {} : { events }),
      })),
    ),
  };
}
