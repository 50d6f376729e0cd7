/** The standalone replication experiments, and how to run each. */
import type { Phases } from '../Recorded.ts';
import type { ScenarioName, ScenarioOptions } from '../ScenarioOptions.ts';
import { runCrashTrial } from './crashTrial.ts';
import { runCutTrial } from './cutTrial.ts';
import { runDiskTrial } from './diskTrial.ts';
import { runLagTrial } from './lagTrial.ts';
import { runSyncTrial } from './syncTrial.ts';
import { runWipeTrial } from './wipeTrial.ts';

export type ReplicateScenario = Extract<ScenarioName, `${'repl' | 'disk'}-${string}`>;

const TRIALS: Readonly<
  Record<ReplicateScenario, (options: ScenarioOptions & { readonly seed: number }) => Phases>
> = {
  'repl-cut': runCutTrial,
  'repl-sync': runSyncTrial,
  'repl-wipe': runWipeTrial,
  'repl-lag': runLagTrial,
  'repl-crash': runCrashTrial,
  'disk-crash': runDiskTrial,
};

export function isReplicateScenario(name: ScenarioName): name is ReplicateScenario {
  return Object.hasOwn(TRIALS, name);
}

/** Runs the experiment once. The same options and seed give the same measurements. */
export function runReplicateTrial(
  options: ScenarioOptions,
  scenario: ReplicateScenario,
  seed: number,
): Phases {
  return TRIALS[scenario]({ ...options, seed });
}
