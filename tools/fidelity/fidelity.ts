/**
 * Compares one group of recorded runs with any number of simulated runs, and re-exports the related
 * helpers.
 */
import { LONG_MS, comparePhase, compareRate, type PooledSample, type Verdict } from './judge.ts';
import { isOperateScenario, nameOfVariant } from './operate/runOperateTrial.ts';
import { readingOf } from './phases.ts';
import { valuesOf, type Phases } from './Recorded.ts';
import type { RecordedGroup } from './RecordedGroup.ts';
import { runTrial } from './scenarios.ts';
import type { ScenarioName, ScenarioOptions } from './ScenarioOptions.ts';
import { isSentinelScenario } from './sentinel/runSentinelTrial.ts';
import { median } from './stats.ts';

export { comparePooled } from './judge.ts';
export { operateFile } from './operate/recordedShape.ts';
export {
  isOperateScenario,
  nameOfVariant,
  optionsError,
  runOperateTrial,
  variantsOf,
} from './operate/runOperateTrial.ts';
export { FAILOVER_MODES, KILLED, REFRESHES } from './operate/variants.ts';
export { CRASHES, CUTS, PERSISTENCE_MODES, SYNCS } from './replicate/variants.ts';
export { readingOf } from './phases.ts';
export { cleanRuns, countedRuns, valuesOf, type Phases, type RecordedFile } from './Recorded.ts';
export { groupsOf } from './recordedGroups.ts';
export { runTrial } from './scenarios.ts';
export {
  DEFAULT_SCENARIO,
  SCENARIOS,
  type ScenarioName,
  type ScenarioOptions,
} from './ScenarioOptions.ts';
export { inRecordedShape } from './sentinel/recordedShape.ts';
export { isSentinelScenario, runSentinelTrial } from './sentinel/runSentinelTrial.ts';
export { phaseStats } from './stats.ts';

export interface GroupComparison {
  readonly name: string;
  readonly verdicts: readonly Verdict[];
  readonly samples: readonly PooledSample[];
  /** Virtual seconds simulated. */
  readonly seconds: number;
}

export function compareGroup(group: RecordedGroup, runs: number): GroupComparison {
  const { options } = group;
  const trials = Math.max(Math.min(runs, 8), Math.round(runs * shareOfRuns(options)));
  const simulated: { phases: Phases }[] = [];
  for (let seed = 1; seed <= trials; seed++) simulated.push({ phases: runTrial(options, seed) });
  const phases = Object.keys(simulated[0]?.phases ?? {});
  const verdicts: Verdict[] = [];
  const samples: PooledSample[] = [];
  for (const phase of phases) {
    const recorded = valuesOf(group.runs, phase);
    const own = valuesOf(simulated, phase);
    if (options.scenario === 'idle') {
      verdicts.push(compareRate(phase, recorded, own, !isCpuBound(options, recorded)));
      continue;
    }
    const verdict = comparePhase(phase, readingOf(phase), recorded, own);
    verdicts.push(verdict);
    if (isPooled(verdict)) samples.push({ ...poolOf(options, phase), recorded, simulated: own });
  }
  return { name: group.name, verdicts, samples, seconds: 0 };
}

const MANY_KEYS = 100_000;
const MANY_WRITES: readonly ScenarioName[] = ['repl-lag', 'repl-crash', 'disk-crash'];

/** Whether one simulated run of this experiment takes several seconds of real time. */
export function isLarge({ scenario, keys }: ScenarioOptions): boolean {
  return scenario === 'repl-sync' && keys > MANY_KEYS;
}

/**
 * Returns the fraction of the requested runs to simulate. Slow experiments (many keys, or half a
 * minute or more under load) get fewer runs, because their metrics vary little.
 */
function shareOfRuns({ scenario, keys }: ScenarioOptions): number {
  if (scenario === 'reshard' || (scenario === 'repl-sync' && keys >= MANY_KEYS)) return 0.05;
  if (MANY_WRITES.includes(scenario)) return 0.1;
  return scenario === 'idle' || scenario === 'sentinel-split' ? 0.25 : 1;
}

/**
 * Returns the name under which a timing (`phase`) is pooled with the same timing from other
 * recordings for the Kolmogorov-Smirnov test. Also returns the timeout that the timing scales with.
 */
function poolOf(
  options: ScenarioOptions,
  phase: string,
): Pick<PooledSample, 'phase' | 'timeoutMs'> {
  const { scenario, nodeTimeoutMs, downAfterMs } = options;
  if (isOperateScenario(scenario)) {
    const sort = nameOfVariant(options, scenario);
    return { phase: [scenario, sort, phase].filter(Boolean).join(' '), timeoutMs: nodeTimeoutMs };
  }
  return isSentinelScenario(scenario)
    ? { phase: `${scenario} ${phase}`, timeoutMs: downAfterMs }
    : { phase, timeoutMs: nodeTimeoutMs };
}

/**
 * Whether a measurement is included in the pooled Kolmogorov-Smirnov test. Counts are excluded. So
 * are timings of a few ms that were polled or measured by a client, because they only reflect the
 * load on the machine that ran the real servers.
 */
function isPooled({ agreement, phase, recorded }: Verdict): boolean {
  const reading = readingOf(phase);
  if (agreement === 'notJudged' || reading === 'count') return false;
  return reading === 'log' || median(recorded) >= LONG_MS;
}

/**
 * Whether the ping rate recorded on real servers was limited by their machine's CPU. With node
 * timeouts up to 2 s, gossip timestamps (which have one-second resolution) cannot replace any
 * pings, so every peer is pinged at least once per half node timeout plus one cron tick. A lower
 * recorded rate means that the machine could not keep up.
 */
function isCpuBound(options: RecordedGroup['options'], recorded: readonly number[]): boolean {
  const nodes = options.masters * (options.replicas + 1);
  const slowest = (nodes - 1) / (options.nodeTimeoutMs / 2000 + TICK_SECONDS);
  return options.nodeTimeoutMs <= 2_000 && recorded.some((rate) => rate < slowest * RATE_SLACK);
}

const TICK_SECONDS = 0.101;
const RATE_SLACK = 0.95;
