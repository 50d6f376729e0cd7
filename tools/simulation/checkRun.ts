/** Simulates a run once, and lets each of its checkers examine it. */
import { SECOND_US } from '../../src/model/base/timeUnits.ts';
import { AVAILABILITY_CHECKER } from '../availability/checkAvailability.ts';
import { DATA_TABS_CHECKER, PageReader } from '../screen/checkScreen.ts';
import { WORDS_CHECKER } from '../screen/checkWords.ts';
import { RecordedRun, SPARSE_CHECKPOINT_US } from '../screen/evidence/RecordedRun.ts';
import { GOSSIP_CHECKER } from '../screen/gossip/judgeGossip.ts';
import { pageHeadline } from '../screen/headline/presentChecks.ts';
import { readHeadline } from '../screen/headline/readHeadline.ts';
import { type Judgement, seconds } from '../screen/Judgement.ts';
import type { Sentence } from '../screen/judgeScreen.ts';
import { SLOT_MAPS_CHECKER } from '../screen/judgeSlotMaps.ts';
import { MARKS_CHECKER } from '../screen/marks/judgeMarks.ts';
import { startWritesChecker } from '../writes/checkWrites.ts';
import { APPLICATION_CHECKER } from './checkers/checkApplication.ts';
import { DURABILITY_CHECKER } from './checkers/checkDurability.ts';
import { type Checker, TICK_US } from './checkers/Checker.ts';
import { CONVERGENCE_CHECKER, INVARIANTS_CHECKER } from './checkers/checkInvariants.ts';
import { startLoadChecker } from './checkers/checkLoad.ts';
import { startOperationsChecker } from './checkers/checkOperations.ts';
import { REMEDIES_CHECKER } from './checkers/checkRemedy.ts';
import { SCOPES } from './checkers/scopes.ts';
import { Counts } from './Counts.ts';
import type { CheckerName, PlanEntry, RunPlan } from './RunPlan.ts';
import { listEventKinds, listSituations } from './situations.ts';
import { TERMINALS_CHECKER } from './checkers/checkTerminals.ts';

export interface Failure extends Judgement {
  readonly checker: CheckerName;
  readonly atUs: number;
  /** The situations at that moment. */
  readonly situations: readonly string[];
}

export interface RunResult {
  /** How often each situation was seen, and how often each kind of claim was checked. */
  readonly situations: ReadonlyMap<string, number>;
  readonly claims: ReadonlyMap<string, number>;
  /** The first false claim of each kind. */
  readonly failures: readonly Failure[];
  readonly sentences: readonly Sentence[];
  readonly endUs: number;
}

/** @param log receives the setup, and then the events, inputs and headlines in their order */
export function checkRun(plan: RunPlan, log?: (line: string) => void): RunResult {
  const run = new RecordedRun(plan.setup, aheadUsOf(plan));
  log?.(JSON.stringify(plan.setup));
  const page = new PageReader();
  const checkers = plan.checkers.map((name) => ({ name, ...STARTS[name](page) }));
  const situations = new Counts();
  const claims = new Counts();
  const failures: Failure[] = [];
  const note = (checker: CheckerName, judge: () => readonly Judgement[] | undefined): void => {
    for (const one of judgeOrFail(checker, judge)) {
      claims.add(one.kind);
      situations.add(`checker.${checker}`);
      if (one.why === null || failures.some(({ kind }) => kind === one.kind)) continue;
      const isIntact = !one.kind.startsWith('exception');
      failures.push({
        ...one,
        checker,
        atUs: run.nowUs,
        situations: isIntact ? listSituations(run) : [],
      });
    }
  };
  const readsPast = plan.checkers.some((name) => ['cards', 'timeline', 'load'].includes(name));
  const checkpointUs = readsPast ? SECOND_US : SPARSE_CHECKPOINT_US;
  // An exception in the engine ends the run, and counts as a broken invariant.
  note('invariants', () => {
    let tickUs = TICK_US;
    let logged = 0;
    for (const entry of plan.entries) {
      const isLast = 'pause' in entry && entry.pause.stage === 'converged';
      for (; tickUs <= entry.atUs; tickUs += TICK_US) {
        if (isLast) break;
        run.runTo(tickUs, checkpointUs);
        for (const { name, onTick } of checkers) note(name, () => onTick?.(run));
      }
      run.runTo(entry.atUs, isLast ? Infinity : checkpointUs);
      log?.(describeEntry(run, entry, logged));
      logged = run.events.length;
      if ('input' in entry) run.give(entry.input);
      else {
        for (const situation of listSituations(run)) situations.add(situation);
        for (const { name, onPause } of checkers) note(name, () => onPause?.(run, entry.pause));
      }
    }
    return [];
  });
  for (const event of listEventKinds(run)) situations.add(event);
  return { situations, claims, failures, sentences: page.sentences, endUs: run.nowUs };
}

const STARTS: Readonly<Record<CheckerName, (page: PageReader) => Checker>> = {
  invariants: () => INVARIANTS_CHECKER,
  convergence: () => CONVERGENCE_CHECKER,
  availability: () => AVAILABILITY_CHECKER,
  words: () => WORDS_CHECKER,
  headline: (page) => page.checkerOf('headline'),
  cards: (page) => page.checkerOf('cards'),
  marks: () => MARKS_CHECKER,
  gossip: () => GOSSIP_CHECKER,
  slotMaps: () => SLOT_MAPS_CHECKER,
  timeline: (page) => page.checkerOf('timeline'),
  tabs: (page) => page.checkerOf('tabs'),
  dataTabs: () => DATA_TABS_CHECKER,
  writes: startWritesChecker,
  durability: () => DURABILITY_CHECKER,
  operations: startOperationsChecker,
  load: startLoadChecker,
  application: () => APPLICATION_CHECKER,
  terminals: () => TERMINALS_CHECKER,
  remedies: () => REMEDIES_CHECKER,
};

/** With the short timeouts of the page's runs, 12 s cover detection, an election and its retry. */
function aheadUsOf({ checkers }: RunPlan): number {
  return (checkers.some((name) => SCOPES[name] === SCOPES.headline) ? 12 : 30) * SECOND_US;
}

function judgeOrFail(
  checker: CheckerName,
  judge: () => readonly Judgement[] | undefined,
): readonly Judgement[] {
  try {
    return judge() ?? [];
  } catch (error) {
    const why = error instanceof Error ? String(error.stack) : String(error);
    return [{ kind: `exception.${checker}`, claim: '', why }];
  }
}

export function describeFailure({ atUs, kind, claim, why }: Failure): string {
  return `${seconds(atUs)} ${kind}: ${claim && `${claim}. But `}${why}`;
}

/** Describes an entry, after the events that have not been logged yet. */
function describeEntry(run: RecordedRun, entry: PlanEntry, logged: number): string {
  const events = run.events
    .slice(logged)
    .map(
      ({ atUs, node, kind, facts }) =>
        `${seconds(atUs)}    ${node} ${kind} ${JSON.stringify(facts)}\n`,
    );
  const text =
    'input' in entry ? JSON.stringify(entry.input) : `headline: ${pageHeadline(readHeadline(run))}`;
  return `${events.join('')}${seconds(entry.atUs)}  ${text}`;
}
