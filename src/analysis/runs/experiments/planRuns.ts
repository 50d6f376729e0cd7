/**
 * Turns an experiment's definition into runs: a setup and timed inputs for each combination of
 * configuration, fault scenario and seed.
 */
import type { Result } from '../../../model/base/Result.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { hasSlots, isSentinel } from '../../../model/protocol/deployment.ts';
import type { RunPlan } from '../../../model/protocol/Measuring.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { countSentinels } from '../../../model/formats/setup/sentinelProcesses.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { InputError, reading } from '../../../model/formats/InputError.ts';
import { RUNS_MAX, runCount, type Question } from '../../../model/formats/questions/Question.ts';
import { readFaults, type FaultLine } from '../../../model/formats/faults/readFaults.ts';
import { checkFactors, factorsOf } from '../../../model/formats/questions/factors.ts';
import {
  readExperimentSettings,
  type ExperimentSettings,
} from '../../../model/formats/settings/readExperimentSettings.ts';
import type { DeploymentSettings } from '../../../model/formats/settings/readSettings.ts';
import { checkFaultsFit, checkSimulatedTime } from './checkDuration.ts';
import { drawFaults, durationSampler } from './drawFaults.ts';
import { withFaultTimes } from './faultLength.ts';
import { checkSiteLatency } from '../../../model/formats/settings/withSites.ts';
import { leavesSentinelLoginOpen, withSentinelLogin } from './withSentinelLogin.ts';
import { allHave, checkMetrics } from './checkMetrics.ts';
import { SMALL_SERVER } from '../../../model/protocol/ServerSize.ts';

/** One of the configurations that an experiment compares, after parsing. */
export interface ReadChoice extends ExperimentSettings {
  /** The faults of each scenario, with node names resolved against this configuration's nodes. */
  readonly cases: readonly (readonly FaultLine[])[];
}

/**
 * Warm-up time before the first fault. A cluster serves clients after 2 s, and Sentinels discover
 * each other after 4 s. One more second is needed to measure normal operation.
 */
const SERVING_US = 5 * SECOND_US;
/** Masters get all the traffic until the clients find the replicas. Their queues then need time to drain. */
const DRAIN_US = 5 * SECOND_US;
/** Sentinels discover replicas from the master's INFO, which they poll every 10 s. */
const INFO_US = 10 * SECOND_US;
/** Redis's defaults for cluster-node-timeout and repl-diskless-sync-delay. */
const NODE_TIMEOUT_MS = 15_000;
const SYNC_DELAY_S = 5;
const SYNC_DELAY = 'repl-diskless-sync-delay';
const WAIT_S_MAX = 86_400;
/**
 * Average number of random writes per key that are used to populate the key space. With three,
 * about one key in twenty is never written.
 */
const WRITES_PER_KEY = 3;
const FILL = { clients: 8, pipeline: 16, perSecond: 30_000, bytesPerSecond: 30_000_000 };

export function readChoices(question: Question): Result<readonly ReadChoice[], RequestError> {
  return reading(() => {
    const runs = runCount(question);
    if (runs > RUNS_MAX) {
      const text = `This question needs ${runs} runs, but the limit is ${RUNS_MAX}.`;
      throw new InputError('tooManyRuns', text, { runs, max: RUNS_MAX });
    }
    checkFactors(factorsOf(question));
    const choices = question.choices.map((choice) => {
      const deployment = readExperimentSettings(question.setup, question.settings, choice);
      checkSiteLatency(choice, [question.settings], [deployment.setup]);
      const { setup } = deployment;
      checkWaits(setup);
      const cases = question.cases
        .map(({ faults }) => readFaults(faults, setup))
        .map((lines) => withFaultTimes(lines, deployment));
      for (const lines of cases) checkFaultsFit(deployment, lines);
      return { ...deployment, cases };
    });
    checkSimulatedTime(choices, question.cases.length * question.seeds);
    const setups = choices.map(({ setup }) => setup);
    checkSiteLatency(question.settings, question.choices, setups);
    checkMetrics(question, choices);
    if (!leavesSentinelLoginOpen(question.setup, setups)) return choices;
    return choices.map((choice) => ({ ...choice, setup: withSentinelLogin(choice.setup) }));
  });
}

/** A run lasts several times as long as these waits. @throws InputError */
function checkWaits(setup: RunSetup): void {
  const timeout = hasSlots(setup) ? 'cluster-node-timeout' : 'down-after-milliseconds';
  const waits = [
    [timeout, detectionMsOf(setup), WAIT_S_MAX * 1_000],
    [SYNC_DELAY, numberOf(setup, SYNC_DELAY, SYNC_DELAY_S), WAIT_S_MAX],
  ] as const;
  for (const [name, given, max] of waits) {
    if (given <= max) continue;
    const text = `In an experiment, ${name} can be at most ${max}, which is one day, but it is ${given}.`;
    throw new InputError('waitTooLong', text, { name, given: String(given), max: String(max) });
  }
}

export function haveTraffic(choices: readonly Pick<DeploymentSettings, 'setup'>[]): boolean {
  return allHave(choices, 'traffic');
}

/** Whether these deployments have a result even without a fault. */
export function needNoFault(choices: readonly Pick<DeploymentSettings, 'setup'>[]): boolean {
  return haveTraffic(choices) || allHave(choices, 'application');
}

/**
 * Plans the runs of one seed, one per fault list. They share the part before the first fault, which
 * does not depend on the faults.
 */
export function planRuns(
  deployment: ExperimentSettings,
  lists: readonly (readonly FaultLine[])[],
  seed: number,
): RunPlan {
  const setup = { ...deployment.setup, seed, scenario: 'custom' };
  const { inputs = [], atUs: startedUs = 0 } = deployment.start ?? {};
  const before = [...inputs, ...(deployment.isFilled ? filling(setup) : [])];
  const { replicationDelayUs: delayUs = 0 } = deployment;
  if (delayUs > 0) {
    const atUs = Math.max(settledUs(setup), before.at(-1)?.atUs ?? 0);
    before.push({ atUs, input: { type: 'replication.delay', delayUs } });
  }
  const noticeUs = detectionMsOf(setup) * 1_000;
  // Nodes that start together have synchronized timers at first, so wait for at least one heartbeat
  // interval. The fault then occurs at a random time within one further interval.
  const roundUs = Math.min(Math.max(noticeUs / 2, SECOND_US), INFO_US);
  const earliestUs = Math.max(
    settledUs(setup),
    roundUs,
    startedUs,
    (before.at(-1)?.atUs ?? 0) + delayUs + 2 * SECOND_US,
  );
  const faultUs = earliestUs + durationSampler(seed, 'moment')(roundUs);
  const scripts = lists.map((lines) =>
    drawFaults(deployment, lines, seed).map(({ atUs, input }) => ({ atUs: faultUs + atUs, input })),
  );
  const { durationUs } = deployment;
  return { setup, before, faultUs, noticeUs, ...(durationUs && { durationUs }), scripts };
}

/**
 * Returns the node timeout or the Sentinels' down-after-milliseconds, or 0 if there is no automatic
 * failover.
 */
export function detectionMsOf(setup: RunSetup): number {
  if (hasSlots(setup)) return numberOf(setup, 'cluster-node-timeout', NODE_TIMEOUT_MS);
  const shared = setup.sentinelSettings?.['down-after-milliseconds'];
  return Number(shared ?? countSentinels(setup.processes).sentinels?.downAfterMs ?? 0);
}

/** Returns the highest value of a directive on any server. */
function numberOf({ config, processes }: RunSetup, name: string, initial: number): number {
  const servers = processes.filter((process) => !isSentinel(process));
  const values = servers.map((one) => Number(one.config?.[name] ?? config[name] ?? initial));
  return Math.max(0, ...values.filter((value) => Number.isInteger(value)));
}

function settledUs(setup: RunSetup): number {
  const { sentinels } = countSentinels(setup.processes);
  const mustDiscoverReplicas = sentinels !== undefined && sentinels.knowReplicas !== true;
  const delayUs = numberOf(setup, SYNC_DELAY, SYNC_DELAY_S) * SECOND_US;
  const { traffic, readFromReplicas } = setup.workload;
  const drainUs = traffic && readFromReplicas ? DRAIN_US : 0;
  return SERVING_US + delayUs + drainUs + (mustDiscoverReplicas ? INFO_US : 0);
}

/**
 * Returns inputs that make the clients fill their key space and then resume their normal workload.
 */
function filling(setup: RunSetup): readonly TimedInput[] {
  const { waitMs: _none, ...workload } = setup.workload;
  const { clients, pipeline, perSecond, bytesPerSecond } = FILL;
  const capacity =
    setup.serverSize === 'small'
      ? SMALL_SERVER.requestsPerSecond * Math.max(1, setup.shards)
      : Infinity;
  const traffic = workload.traffic && { traffic: { ...workload.traffic, keys: 'even' as const } };
  const rate = Math.min(
    perSecond,
    capacity,
    Math.ceil(bytesPerSecond / Math.max(1, workload.valueBytes)),
  );
  const writing = {
    ...workload,
    ...traffic,
    clients,
    pipeline,
    readPercent: 0,
    ratePerSecond: rate,
  };
  const fromUs = settledUs(setup);
  const untilUs = fromUs + Math.ceil((WRITES_PER_KEY * workload.keySpace * SECOND_US) / rate);
  return [
    { atUs: fromUs, input: { type: 'workload.set', workload: writing } },
    { atUs: untilUs, input: { type: 'workload.set', workload: setup.workload } },
  ];
}
