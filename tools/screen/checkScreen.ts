/**
 * Plays a random run with several faults, and checks its page at each pause.
 *
 * Each seed draws a small deployment of any mode and server, with two to five faults, and pauses
 * six times. Its nodes may share machines, or share one address as in the bridge, and its faults
 * include open slots. Half of the runs have fewer faults, and up to three operations.
 * Each claim is compared with this evidence:
 *
 * - Bands, arrows and partitions: a packet between each pair of processes, in a copy of the run.
 * - Roles, slots, flags and votes: ROLE, INFO, CLUSTER NODES, CLUSTER INFO, the Sentinels' replies
 *   and the log events, in a copy of the run.
 * - CPU, memory, requests and evictions: INFO now, and at both ends of the last full second.
 * - Outages and their lengths: a probing write at the start, in each phase and at the end, in a
 *   replay.
 * - Lost writes and writes at risk: the tool's own record of acknowledgements, and the keys in each
 *   node's memory and files.
 * - Operations: the inputs, and the roles, slots and quorums at the end of a step, in a replay. The
 *   number of moved keys, and the node that an error or a wait names, are not checked.
 * - The Replication and Persistence tabs: INFO, and a reconnection or a restart in a copy.
 * - What cannot happen without an operator: the next 12 s, in a copy.
 * - A button's prediction: 30 s with the action and 30 s without it. Only 8 % of the seeds run a
 *   diagnosis.
 *
 * The headline must have at most two sentences and 34 words, and must state any outage or split
 * brain. No text may lack a string or a value in either language. The tool does not check the event
 * list, the timeline's charts and what it derives from request rates, or the view of a large
 * cluster.
 *
 * `--seed` prints the run's inputs and headlines. `--sentences` writes one sentence a line, in
 * English and Chinese, and sentences that differ only in figures and node names count as one. Add a
 * seed that has found a fault to `test/tools/screen/regressionSeeds.slow.test.ts`.
 */
import { SECOND_US } from '../../src/base/timeUnits.ts';
import type { Diagnosis } from '../../src/protocol/Diagnosis.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { randomSourceOf } from '../simulation/drawFaults.ts';
import { chance, pick } from '../simulation/RandomSource.ts';
import { diagnosisOf } from './diagnosisOf.ts';
import { drawFault } from './drawFault.ts';
import { drawScreenOperation } from './drawScreenOperation.ts';
import { drawScreenRun, type RunGenerator, type ScreenRun } from './drawScreenRun.ts';
import { RecordedRun } from './evidence/RecordedRun.ts';
import { seconds, type Judgement } from './Judgement.ts';
import { judgeScreen, type Screen, type Sentence, type Viewing } from './judgeScreen.ts';

export interface ScreenResult {
  readonly seed: number;
  /** The run's server and mode. */
  readonly kind: string;
  /** The number of claims of each kind. */
  readonly checked: Readonly<Record<string, number>>;
  readonly wrong: readonly (Judgement & { readonly atUs: number })[];
  readonly sentences: readonly Sentence[];
}

export interface ScreenOptions {
  readonly server?: ServerName | undefined;
  readonly generator?: RunGenerator | undefined;
  readonly log?: ((line: string) => void) | undefined;
}

/** A diagnosis costs as much as several whole runs, so only these seeds get one, at one pause. */
const DIAGNOSED_PERCENT = 8;

/** With the short timeouts of these runs, this covers detection, an election and its retry. */
const AHEAD_US = 12 * SECOND_US;

export function checkScreen(
  seed: number,
  { server, generator, log }: ScreenOptions = {},
): ScreenResult {
  const plan = drawScreenRun(seed, server, generator);
  const random = randomSourceOf({ seed }, 'choices');
  const { mode, setup } = plan;
  log?.(
    JSON.stringify({
      ...setup,
      hosts: undefined,
      processes: setup.processes.map(({ name, host }) => `${name}@${host}`).join(),
    }),
  );
  const checked: Record<string, number> = {};
  const wrong: ScreenResult['wrong'][number][] = [];
  const sentences: Sentence[] = [];
  const isDiagnosed = chance(random, DIAGNOSED_PERCENT);
  const diagnosedUs = pick(random, plan.pausesUs);
  let diagnosis: Diagnosis | null = null;
  for (const run of pausesOf(plan, log)) {
    if (isDiagnosed && diagnosis === null && run.nowUs >= diagnosedUs && hasRepair(run))
      diagnosis = diagnosisOf(run);
    const screen = judgeOrFail(run, {
      followed: pick(random, run.now.dataNodes),
      hasRoles: chance(random, 30),
      diagnosis,
    });
    for (const judgement of screen.judgements) {
      checked[judgement.kind] = (checked[judgement.kind] ?? 0) + 1;
      const isKnown = wrong.some(
        ({ claim, why }) => claim === judgement.claim && why === judgement.why,
      );
      if (judgement.why !== null && !isKnown) wrong.push({ ...judgement, atUs: run.nowUs });
    }
    sentences.push(...screen.sentences);
    for (const [part, text] of screen.sentences)
      if (part !== 'timeline') log?.(`${seconds(run.nowUs)}  ${part}: ${text}`);
  }
  return { seed, kind: `${setup.server ?? 'redis-7.0'}/${mode}`, checked, wrong, sentences };
}

/** An exception in the page's code or in a check fails its seed, and does not end the other seeds. */
function judgeOrFail(run: RecordedRun, viewing: Viewing): Screen {
  try {
    return judgeScreen(run, viewing);
  } catch (error) {
    const why = error instanceof Error ? String(error.stack) : String(error);
    return {
      judgements: [{ kind: 'exception', claim: 'the page can be read', why }],
      sentences: [],
    };
  }
}

function hasRepair({ now }: RecordedRun): boolean {
  return (
    now.faults.length > 0 ||
    now.unwritableSlots() > 0 ||
    now.all.some((node) => !now.isRunning(node))
  );
}

/** Plays the run, and yields it at each pause. */
function* pausesOf(plan: ScreenRun, log?: ScreenOptions['log']): Generator<RecordedRun> {
  const { setup, faults, operationsUs, pausesUs, replicationDelayUs } = plan;
  const random = randomSourceOf(setup, 'faults');
  const run = new RecordedRun(setup, AHEAD_US);
  const give = (input: WorldInput): void => {
    if (run.give(input)) log?.(`${seconds(run.nowUs)}  ${JSON.stringify(input)}`);
  };
  const undos = new Map<number, readonly WorldInput[]>();
  const changesUs = faults
    .flatMap(({ atUs, undoAtUs }) => [atUs, undoAtUs])
    .filter(Number.isFinite);
  if (replicationDelayUs > 0) give({ type: 'replication.delay', delayUs: replicationDelayUs });
  for (const nowUs of [...new Set([...changesUs, ...operationsUs, ...pausesUs])].toSorted(
    (a, b) => a - b,
  )) {
    if (nowUs > Math.max(...pausesUs)) return;
    run.runTo(nowUs);
    undos.get(nowUs)?.forEach(give);
    for (const { undoAtUs } of faults.filter(({ atUs }) => atUs === nowUs)) {
      const { inputs, undo } = drawFault(random, plan, run.now);
      inputs.forEach(give);
      undos.set(undoAtUs, undo);
    }
    if (operationsUs.includes(nowUs)) drawScreenOperation(random, run).forEach(give);
    if (pausesUs.includes(nowUs)) yield run;
  }
}
