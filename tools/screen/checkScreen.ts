/** Plays a random run with several faults, and checks its page at each pause. */
import { SECOND_US } from '../../src/base/timeUnits.ts';
import type { Diagnosis } from '../../src/protocol/Diagnosis.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { randomSourceOf } from '../simulation/drawFaults.ts';
import { chance, pick } from '../simulation/RandomSource.ts';
import { diagnosisOf } from './diagnosisOf.ts';
import { drawFault } from './drawFault.ts';
import { drawScreenRun, type ScreenRun } from './drawScreenRun.ts';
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
  readonly log?: ((line: string) => void) | undefined;
}

/** A diagnosis costs as much as several whole runs, so only these seeds get one, at one pause. */
const DIAGNOSED_PERCENT = 8;

/** With the short timeouts of these runs, this covers detection, an election and its retry. */
const AHEAD_US = 12 * SECOND_US;

export function checkScreen(seed: number, { server, log }: ScreenOptions = {}): ScreenResult {
  const plan = drawScreenRun(seed, server);
  const random = randomSourceOf({ seed }, 'choices');
  const { mode, setup } = plan;
  log?.(
    JSON.stringify({
      ...setup,
      hosts: undefined,
      processes: setup.processes.map(({ name }) => name).join(),
    }),
  );
  const checked: Record<string, number> = {};
  const wrong: ScreenResult['wrong'][number][] = [];
  const sentences: Sentence[] = [];
  const [isDiagnosed, diagnosedUs] = [
    chance(random, DIAGNOSED_PERCENT),
    pick(random, plan.pausesUs),
  ];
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
  const { mode, setup, faults, pausesUs, replicationDelayUs } = plan;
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
  for (const nowUs of [...new Set([...changesUs, ...pausesUs])].toSorted((a, b) => a - b)) {
    if (nowUs > Math.max(...pausesUs)) return;
    run.runTo(nowUs);
    undos.get(nowUs)?.forEach(give);
    for (const { undoAtUs } of faults.filter(({ atUs }) => atUs === nowUs)) {
      const { inputs, undo } = drawFault(random, mode, run.now);
      inputs.forEach(give);
      undos.set(undoAtUs, undo);
    }
    if (pausesUs.includes(nowUs)) yield run;
  }
}
