/**
 * The learner's attempt at the open challenge. The lesson player opens the challenge's run, and the
 * learner then acts on it in the workbench.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { readChoices } from '../../../analysis/runs/experiments/planRuns.ts';
import type { Actions, Design, Solution } from '../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import {
  checkedRun,
  countChanges,
  designQuestion,
  firstDesign,
  isDesignOf,
  opensAtUs,
} from '../../../content/lessons/challenges/challengeRuns.ts';
import { decidedGoals } from '../../../content/lessons/challenges/designResults.ts';
import { judge, type Verdict } from '../../../content/lessons/challenges/judge.ts';
import type { Mark } from '../../../content/lessons/marks.ts';
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import { ProcessState } from '../../../model/protocol/Frame.ts';
import type { Answer } from '../../../model/protocol/messages.ts';
import { labVersionOf } from '../../../model/protocol/labVersion.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { openRun, requestOrNotify, setSpeed } from '../actions.ts';
import { countKeptInputs } from '../failedRuns.ts';
import { lessonStore } from '../lesson/lesson.ts';
import { takeRun } from '../lesson/pageHost.ts';
import { closeLesson } from '../lesson/playLesson.ts';
import { askHost, isReplacingRun } from '../link/link.ts';
import { factsOfNow } from '../nodeFacts.ts';
import { hasStopped, historyKeyOf, inputsOfBranch, runStore } from '../run.ts';
import { WorkerPool } from '../manyRuns/WorkerPool.ts';
import { selectNode } from '../selection.ts';
import {
  challengeRecord,
  ownAttempt,
  preferAttempt,
  recordAttempt,
  recordCheck,
  recordHints,
  resumeAttempt,
} from './challengeRecords.ts';
import { migrateSiteDraft } from './migrateSiteDraft.ts';
import {
  clearConsole,
  consoleStore,
  setConsoleNode,
  type PendingCommand,
} from '../console/consoleLog.ts';
import { restoreConsole } from '../console/restoreConsole.ts';
import { countActions } from '../../../content/lessons/challenges/allowedActions.ts';
import { hideCharts } from '../layout.ts';
import { isTestShown, NO_TEST, testStore } from './shownTest.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { userActions } from '../undo/userActions.ts';
import { workStatusStore } from '../work/workStatus.ts';
import { requestInputFocus } from '../terminal/inputFocus.ts';

export interface CheckedSolution {
  readonly solution: Solution;
  readonly verdict: Answer<Verdict>;
  /** Null unless the solution meets every goal. */
  readonly mark: Mark | null;
}

export interface ChallengeAttempt {
  readonly hintsShown: number;
  /** The chosen options in a design challenge. */
  readonly design: Design;
  /** The number of finished runs while a check is in progress, and otherwise null. */
  readonly checking: number | null;
  /** The last check, until the learner changes the solution. */
  readonly checked: CheckedSolution | null;
  /** Whether the page shows one of the runs that tested the design. */
  readonly showsTestRun: boolean;
  /** Whether the stored attempt is being replayed. */
  readonly isRestoring: boolean;
}

const UNCHECKED = { checking: null, checked: null } as const;

export const attemptStore = createStore<ChallengeAttempt>()(() => ({
  ...UNCHECKED,
  hintsShown: 0,
  design: { options: [] },
  showsTestRun: false,
  isRestoring: false,
}));

export function useAttempt<T>(select: (attempt: ChallengeAttempt) => T): T {
  return useStore(attemptStore, select);
}

export function isSolved(checked: CheckedSolution | null): boolean {
  return checked?.verdict.ok === true && checked.verdict.value.isSolved;
}

/** The workers of the check in progress. */
let pool: WorkerPool | null = null;
/** The challenge that the attempt belongs to. It is null while the attempt is being restored. */
let open: LessonState | null = null;

export function attemptedChallenge(): LessonState | null {
  return open;
}

function discardCheck(): void {
  pool?.close();
  pool = null;
  attemptStore.setState(UNCHECKED);
}

/** Restores the attempt that the learner last made, as after a reload. */
async function begin(state: LessonState): Promise<void> {
  const { lesson, seed } = state;
  const { hintsShown } = challengeRecord(lesson, seed);
  const draft = resumeAttempt(lesson, seed);
  attemptStore.setState({ hintsShown, showsTestRun: false });
  hideCharts();
  const { challenge } = lesson;
  if (challenge?.level === 'design') {
    const isKnown = draft !== null && 'options' in draft && Array.isArray(draft.options);
    open = state;
    return chooseDesign(
      isKnown && isDesignOf(challenge, draft, lesson)
        ? draft
        : (migrateSiteDraft(lesson, challenge, seed) ?? firstDesign(challenge)),
    );
  }
  if (draft !== null && 'inputs' in draft && Array.isArray(draft.inputs))
    await showActions(state, draft);
  else if (challenge?.level === 'lab')
    await showActions(state, { inputs: [], checkedAtUs: opensAtUs(lesson) });
  // The console has the replies to the script's commands, which the learner did not send.
  clearConsole();
  selectFirstNode(state);
  if (lessonStore.getState().state === state) open = state;
}

async function show(position: RunPosition): Promise<void> {
  const { state } = lessonStore.getState();
  const answer = await askHost('run.open', position);
  if (!answer.ok || lessonStore.getState().state !== state) return;
  takeRun(answer.value);
  selectNode(state?.lesson.challenge?.level === 'design' ? null : 0);
}

async function showActions(state: LessonState, actions: Actions): Promise<void> {
  const { lesson, seed } = state;
  const { challenge } = lesson;
  if (challenge === undefined || challenge.level === 'design') return;
  const run = checkedRun(lesson, challenge, seed, actions);
  await show({ ...run, atUs: actions.checkedAtUs });
  selectFirstNode(state);
  await restoreConsole({ entries: [] });
  if (challenge.level !== 'lab' || lessonStore.getState().state !== state) return;
  setSpeed(1);
  requestInputFocus();
  await askHost('transport.play', null);
}

/** In *Fix it*, redis-cli connects to the first running node, whose card is then selected. */
function selectFirstNode({ lesson }: LessonState): void {
  if (lesson.challenge?.level !== 'fix') return selectNode(null);
  const running = factsOfNow().findIndex(({ state }) => state === ProcessState.up);
  const node = Math.max(running, 0);
  selectNode(node);
  setConsoleNode(node);
}

/** Returns the inputs that the learner has given. A challenge's script ends before it opens. */
export function ownInputs(
  lesson: Lesson,
  inputs: readonly TimedInput[],
  nowUs: number,
): readonly TimedInput[] {
  return inputs.filter(({ atUs }) => atUs >= opensAtUs(lesson) && atUs <= nowUs);
}

/** An attempt that an earlier release began keeps the rules of that release. */
export function actionsInRun(inputs: readonly TimedInput[], checkedAtUs: number): Actions {
  const { setup } = runStore.getState();
  const rules = setup?.engine11Rules && { engine11Rules: setup.engine11Rules };
  return { inputs, checkedAtUs, ...labVersionOf(setup), ...rules };
}

/** Counts what the learner has used of the target: changes to the design, or actions up to now. */
export function countUsed(lesson: Lesson): number {
  if (lesson.challenge?.level === 'design') return countChanges(attemptStore.getState().design);
  return countActions(ownInputs(lesson, inputsOfBranch(), runStore.getState().transport.nowUs));
}

export async function chooseDesign(design: Design): Promise<void> {
  if (open?.lesson.challenge?.level !== 'design') return;
  discardCheck();
  attemptStore.setState({ design });
  recordAttempt(open.lesson, open.seed, design);
  await showDesign();
}

/** Shows the deployment of the learner's design, without faults. The last verdict is kept. */
export async function showDesign(): Promise<void> {
  if (open?.lesson.challenge?.level !== 'design') return;
  const { lesson, seed } = open;
  const { design } = attemptStore.getState();
  const read = readChoices(designQuestion(lesson, open.lesson.challenge, design));
  attemptStore.setState({ showsTestRun: false });
  // The check reports a design whose settings contradict each other.
  const [chosen] = read.ok ? read.value : [];
  if (chosen) await show({ setup: { ...chosen.setup, seed }, inputs: [], atUs: opensAtUs(lesson) });
}

export async function restartChallenge(): Promise<void> {
  if (open === null) return;
  const { lesson, seed } = open;
  if (lesson.challenge?.level === 'design') return chooseDesign(firstDesign(lesson.challenge));
  discardCheck();
  testStore.setState(NO_TEST);
  await showActions(open, { inputs: [], checkedAtUs: opensAtUs(lesson) });
  recordAttempt(lesson, seed, null);
}

/** Opens another stored attempt, and keeps the present one. */
export function switchAttempt(attempt: Solution): void {
  if (open === null) return;
  preferAttempt(open.lesson, open.seed, attempt);
  seen = null;
  follow();
}

/** Removes the learner's last action, and returns to the time at which it was taken. */
export async function undoAction(): Promise<void> {
  if (open === null || open.lesson.challenge?.level === 'design' || isTestShown()) return;
  const { lesson, seed } = open;
  const { nowUs, headUs } = runStore.getState().transport;
  // The page's clock is throttled, so it may not have reached the last action yet.
  const inputs = ownInputs(lesson, inputsOfBranch(), nowUs < headUs ? nowUs : Infinity);
  const last = userActions(inputs).at(-1);
  if (last === undefined) return;
  const draft = actionsInRun(inputs.slice(0, last.index), last.atUs);
  const { entries } = consoleStore.getState();
  discardCheck();
  await showActions(open, draft);
  consoleStore.setState({ entries });
  recordAttempt(lesson, seed, draft);
}

export function showNextHint(): void {
  if (open === null) return;
  const count = open.lesson.challenge?.hints?.length ?? 0;
  const hintsShown = Math.min(count, attemptStore.getState().hintsShown + 1);
  attemptStore.setState({ hintsShown });
  recordHints(open.lesson, open.seed, hintsShown);
}

async function currentSolution(lesson: Lesson): Promise<Solution | null> {
  await requestOrNotify('transport.pause', null);
  if (lesson.challenge?.level === 'design') return attemptStore.getState().design;
  const now = await requestOrNotify('run.ahead', { waits: [], withinUs: 0 });
  if (!now.ok) return null;
  const checkedAtUs = Math.max(opensAtUs(lesson), now.value.nowUs);
  return actionsInRun(ownInputs(lesson, now.value.inputs, now.value.nowUs), checkedAtUs);
}

/** Judges the learner's solution in background workers, and records the result. */
export async function checkSolution(): Promise<void> {
  if (open === null || pool !== null) return;
  const { lesson, seed } = open;
  // The open run is paused during the check, so the workers can use every core.
  const own = (pool = new WorkerPool(() => 0));
  testStore.setState({ decided: [] });
  attemptStore.setState({ checking: 0, checked: null });
  const solution = await currentSolution(lesson);
  if (solution === null) return discardCheck();
  const judges = { count: own.count, ask: own.ask.bind(own) };
  const verdict = await judge(lesson, seed, solution, judges, {
    onProgress: (checking, many) => {
      if (pool !== own) return;
      testStore.setState({ decided: decidedGoals(many) });
      attemptStore.setState({ checking });
    },
  });
  if (pool !== own) return;
  discardCheck();
  const solvedIn = verdict.ok && verdict.value.isSolved ? verdict.value.actions : null;
  const mark = verdict.ok ? recordCheck(lesson, seed, solution, solvedIn) : null;
  attemptStore.setState({ checked: { solution, verdict, mark } });
}

/** Shows one of the runs that tested the design. */
export async function showTestRun(position: RunPosition): Promise<void> {
  attemptStore.setState({ showsTestRun: true });
  await show(position);
}

/** Leaves the challenge, and replays the checked run from its first fault with the page's headline and diagnosis. */
export async function replaySolution(actions: Actions): Promise<void> {
  const challenge = open?.lesson.challenge;
  if (open === null || challenge === undefined || challenge.level === 'design') return;
  const { setup, inputs } = checkedRun(open.lesson, challenge, open.seed, actions);
  const fromUs = Math.min(opensAtUs(open.lesson), inputs[0]?.atUs ?? Infinity) - SECOND_US;
  closeLesson();
  await openRun(setup, inputs, Math.max(0, fromUs));
}

/** The lesson state that `follow` has last seen. */
let seen: LessonState | null = null;

function follow(): void {
  const { state, isComing } = lessonStore.getState();
  const shown = isComing || state?.lesson.challenge === undefined ? null : state;
  if (shown === seen) return;
  [seen, open] = [shown, null];
  discardCheck();
  testStore.setState(NO_TEST);
  attemptStore.setState({ isRestoring: shown !== null });
  if (shown !== null)
    void begin(shown).then(() => attemptStore.setState({ isRestoring: open === null }));
}

// The challenge may have been opened before this module was loaded.
follow();
lessonStore.subscribe(follow);

// A hint that another tab has shown counts here too.
workStatusStore.subscribe(() => {
  if (open === null) return;
  const { hintsShown } = challengeRecord(open.lesson, open.seed);
  if (hintsShown > attemptStore.getState().hintsShown) attemptStore.setState({ hintsShown });
});

runStore.subscribe((run, previous) => {
  if (open === null || open.lesson.challenge?.level === 'design') return;
  if (isTestShown() || isReplacingRun() || historyKeyOf(run) === historyKeyOf(previous)) return;
  const inputs = ownInputs(open.lesson, inputsOfBranch(), Infinity);
  const checkedAtUs = inputs.at(-1)?.atUs;
  if (pool === null) discardCheck();
  if (checkedAtUs !== undefined)
    recordAttempt(open.lesson, open.seed, actionsInRun(inputs, checkedAtUs));
});

// An attempt whose actions keep crashing the worker would make its exercise impossible to open.
runStore.subscribe((run, previous) => {
  if (seen === null || !hasStopped(run) || previous.phase !== 'running') return;
  const { lesson, seed } = seen;
  const attempt = ownAttempt(lesson, seed);
  if (attempt === null || !('inputs' in attempt) || !Array.isArray(attempt.inputs)) return;
  const { inputs, checkedAtUs } = attempt;
  const kept = countKeptInputs(`${lesson.name} ${seed}`, checkedAtUs, inputs.length);
  if (kept === null) return;
  const endUs = inputs[kept]?.atUs ?? opensAtUs(lesson);
  preferAttempt(lesson, seed, { ...attempt, inputs: inputs.slice(0, kept), checkedAtUs: endUs });
});

/** Enough simulated time for a node to answer, and for `redis-cli --cluster` to print or prompt. */
const REPLY_US: Partial<Record<PendingCommand, number>> = { answer: 20_000, program: SECOND_US };

// A challenge is often paused while the learner investigates, and a paused node would not reply.
runStore.subscribe(({ branches, transport }, previous) => {
  if (open === null || branches === previous.branches || transport.playing || isTestShown()) return;
  const last = inputsOfBranch().at(-1);
  const replyUs = REPLY_US[consoleStore.getState().underWay];
  if (last?.input.type === 'console.command' && replyUs !== undefined)
    void askHost('transport.runUntil', { kind: 'time', atUs: last.atUs + replyUs });
});

// Rewinding past an action undoes that action, so the last verdict no longer applies.
runStore.subscribe(({ transport }) => {
  if (isTestShown()) return;
  const solution = attemptStore.getState().checked?.solution;
  const lastUs = solution && 'inputs' in solution ? solution.inputs.at(-1)?.atUs : undefined;
  if (lastUs !== undefined && transport.nowUs < lastUs) discardCheck();
});
