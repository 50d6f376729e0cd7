/** From a question's words to runs: a setup and timed inputs for each choice, case and seed. */
import { createRandomStreams, nextBelow, randomStream } from '../../base/random.ts';
import type { Result } from '../../base/Result.ts';
import { hasSlots, isSentinel } from '../../protocol/deployment.ts';
import type { RunPlan } from '../../protocol/Measuring.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { countSentinels } from '../../formats/setup/sentinelProcesses.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';
import { InputError, reading } from '../../formats/InputError.ts';
import { RUNS_MAX, runCount, type Question } from '../../formats/questions/Question.ts';
import { readFaults, type FaultLine } from '../../formats/faults/readFaults.ts';
import { readSettings, type Deployment } from '../../formats/settings/readSettings.ts';
import { checkSiteLatency } from '../../formats/settings/withSites.ts';
import { leavesSentinelLoginOpen, withSentinelLogin } from './withSentinelLogin.ts';

/** A choice whose words have been read. */
export interface ReadChoice extends Deployment {
  /** The faults of each case, for the nodes that this choice has. */
  readonly cases: readonly (readonly FaultLine[])[];
}

export type WrittenInput = TimedInput & Pick<FaultLine, 'line'>;

const SECOND_US = 1_000_000;
/** A cluster serves after 2 s, Sentinels have met after 4, and the last full second has been measured. */
const SERVING_US = 5 * SECOND_US;
/** Sentinels hear of replicas by their master's INFO, every 10 s. */
const INFO_US = 10 * SECOND_US;
/** Redis's defaults. */
const NODE_TIMEOUT_MS = 15_000;
const SYNC_DELAY_S = 5;
/** Three writes a key leave one key in twenty unwritten. */
const WRITES_PER_KEY = 3;
const FILL = { clients: 8, pipeline: 16, perSecond: 30_000, bytesPerSecond: 30_000_000 };

export function readChoices(question: Question): Result<readonly ReadChoice[], RequestError> {
  return reading(() => {
    const runs = runCount(question);
    if (runs > RUNS_MAX) {
      const text = `These are ${runs} runs; a question has at most ${RUNS_MAX}.`;
      throw new InputError('tooManyRuns', text, { runs, max: RUNS_MAX });
    }
    const choices = question.choices.map((choice) => {
      const deployment = readSettings(question.setup, question.given, choice);
      checkSiteLatency(choice, [question.given], [deployment.setup]);
      const cases = question.cases.map(({ faults }) => readFaults(faults, deployment.setup));
      return { ...deployment, cases };
    });
    const setups = choices.map(({ setup }) => setup);
    checkSiteLatency(question.given, question.choices, setups);
    if (!leavesSentinelLoginOpen(question.setup, setups)) return choices;
    return choices.map((choice) => ({ ...choice, setup: withSentinelLogin(choice.setup) }));
  });
}

/** The runs of one seed. Where a run begins does not depend on what happens to it. */
export function planRuns(
  deployment: Deployment,
  lists: readonly (readonly FaultLine[])[],
  seed: number,
): RunPlan {
  const setup = { ...deployment.setup, seed, scenario: 'custom' };
  const before = deployment.isFilled ? filling(setup) : [];
  const noticeUs = noticeMsOf(setup) * 1_000;
  // Heartbeats of nodes that started together need a round to drift apart; the fault meets any moment of the next.
  const roundUs = Math.min(Math.max(noticeUs / 2, SECOND_US), INFO_US);
  const earliestUs = Math.max(
    settledUs(setup),
    roundUs,
    (before.at(-1)?.atUs ?? 0) + 2 * SECOND_US,
  );
  const faultUs = earliestUs + drawer(seed, 'moment')(roundUs);
  const scripts = lists.map((lines) =>
    timed(lines, faultUs, seed).map(({ atUs, input }) => ({ atUs, input })),
  );
  return { setup, before, faultUs, noticeUs, scripts };
}

/** The script that `planRuns` makes of these lines, with the written line of each input. */
export function linesOfInputs(lines: readonly FaultLine[], seed: number): readonly WrittenInput[] {
  return timed(lines, 0, seed);
}

/** The node timeout, or the Sentinels' down-after; 0 = there is no automatic failover. */
export function noticeMsOf(setup: RunSetup): number {
  if (!hasSlots(setup)) return countSentinels(setup.processes).sentinels?.downAfterMs ?? 0;
  return numberOf(setup, 'cluster-node-timeout', NODE_TIMEOUT_MS);
}

/** The greatest that any server has. */
function numberOf({ config, processes }: RunSetup, name: string, initial: number): number {
  const servers = processes.filter((process) => !isSentinel(process));
  const values = servers.map((one) => Number(one.config?.[name] ?? config[name] ?? initial));
  return Math.max(0, ...values.filter((value) => Number.isSafeInteger(value)));
}

function settledUs(setup: RunSetup): number {
  const { sentinels } = countSentinels(setup.processes);
  const mustHear = sentinels !== undefined && sentinels.knowReplicas !== true;
  const delayUs = numberOf(setup, 'repl-diskless-sync-delay', SYNC_DELAY_S) * SECOND_US;
  return SERVING_US + delayUs + (mustHear ? INFO_US : 0);
}

/** Clients write as many keys as their key space has, then go on as before. */
function filling(setup: RunSetup): readonly TimedInput[] {
  const { waitMs: _none, ...workload } = setup.workload;
  const { clients, pipeline, perSecond, bytesPerSecond } = FILL;
  const rate = Math.min(perSecond, Math.ceil(bytesPerSecond / Math.max(1, workload.valueBytes)));
  const writing = { ...workload, clients, pipeline, readPercent: 0, ratePerSecond: rate };
  const fromUs = settledUs(setup);
  const untilUs = fromUs + Math.ceil((WRITES_PER_KEY * workload.keySpace * SECOND_US) / rate);
  return [
    { atUs: fromUs, input: { type: 'workload.set', workload: writing } },
    { atUs: untilUs, input: { type: 'workload.set', workload: setup.workload } },
  ];
}

/** Draws whole ms from 0 to a time, as µs. */
function drawer(seed: number, name: string): (mostUs: number) => number {
  const streams = createRandomStreams(seed);
  const stream = randomStream(streams, `question.${name}`);
  return (mostUs) => nextBelow(streams, stream, Math.floor(mostUs / 1_000) + 1) * 1_000;
}

function timed(
  lines: readonly FaultLine[],
  beginUs: number,
  seed: number,
): readonly WrittenInput[] {
  const draw = drawer(seed, 'faults');
  return lines
    .flatMap(({ fromUs, toUs, inputs, line }) => {
      const atUs = beginUs + fromUs + (toUs > fromUs ? draw(toUs - fromUs) : 0);
      return inputs.map((input) => ({ atUs, input, line }));
    })
    .toSorted((a, b) => a.atUs - b.atUs);
}
