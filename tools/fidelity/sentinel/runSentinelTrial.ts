import type { ScenarioName, ScenarioOptions } from '../ScenarioOptions.ts';
import { runSentinelFailover } from './failoverTrial.ts';
import type { SentinelRun } from './SentinelRun.ts';
import { runSplit } from './splitTrial.ts';

export type SentinelScenario = Extract<ScenarioName, `sentinel-${string}`>;

export function isSentinelScenario(name: ScenarioName): name is SentinelScenario {
  return name.startsWith('sentinel-');
}

/** Runs a Sentinel experiment once. The same options and seed give the same run. */
export function runSentinelTrial(
  options: ScenarioOptions,
  scenario: SentinelScenario,
  seed: number,
): SentinelRun {
  if (scenario === 'sentinel-split') return runSplit({ ...options, seed });
  const fault = scenario === 'sentinel-kill' ? 'kill' : 'stop';
  return runSentinelFailover({ ...options, seed, fault });
}
