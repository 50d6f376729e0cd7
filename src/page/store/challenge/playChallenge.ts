/**
 * The learner's attempt at the open challenge. The lesson player opens the challenge's run, and the
 * learner then acts on it in the workbench.
 */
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
import { lessonStore } from '../lesson/lesson.ts';
import { takeRun } from '../lesson/pageHost.ts';
import { closeLesson } from '../lesson/playLesson.ts';
import { factsOfNow } from '../nodeFacts.ts';
import { WorkerPool } from '../manyRuns/WorkerPool.ts';
import { selectNode } from '../selection.ts';
import {
  challengeRecord,
  preferAttempt,
  recordAttempt,
  recordCheck,
  recordHints,
  resumeAttempt,
} from './challengeRecords.ts';
import { migrateSiteDraft } from './migrateSiteDraft.ts';
import { clearConsole, consoleStore, setConsoleNode } from '../console/consoleLog.ts';
import { restoreConsole } from '../console/restoreConsole.ts';
import { countActions } from '../../../content/lessons/challenges/allowedActions.ts';
import { hideCharts } from '../layout.ts';
import { isTestShown, NO_TEST, shownTestStore } from './shownTest.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { userActions } from '../undo/userActions.ts';
import { requestInputFocus } from '../terminal/inputFocus.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore, perWorkspace } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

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

export const attemptStore = createWorkspaceStore<ChallengeAttempt>(() => ({
  ...UNCHECKED,
  hintsShown: 0,
  design: { options: [] },
  showsTestRun: false,
  isRestoring: false,
}));

export function useAttempt<T>(select: (attempt: ChallengeAttempt) => T): T {
  return useScopedStore(attemptStore, select);
}

export function isSolved(checked: CheckedSolution | null): boolean {
  return checked?.verdict.ok === true && checked.verdict.value.isSolved;
}

export const playingOf = perWorkspace(() => ({
  /** The workers of the check in progress. */
  pool: null as WorkerPool | null,
  /** The challenge that the attempt belongs to. It is null while the attempt is being restored. */
  open: null as LessonState | null,
  /** The lesson state that `followLesson` has last seen. */
  seen: null as LessonState | null,
}));

export function attemptedChallenge(workspace: Workspace): LessonState | null {
  return playingOf(workspace).open;
}

export function discardCheck(workspace: Workspace): void {
  const playing = playingOf(workspace);
  playing.pool?.close();
  playing.pool = null;
  attemptStore.set(workspace, UNCHECKED);
}

/** Restores the attempt that the learner last made, as after a reload. */
async function begin(workspace: Workspace, state: LessonState): Promise<void> {
  const playing = playingOf(workspace);
  const { lesson, seed } = state;
  const { hintsShown } = challengeRecord(lesson, seed);
  const draft = resumeAttempt(lesson, seed);
  attemptStore.set(workspace, { hintsShown, showsTestRun: false });
  hideCharts();
  const { challenge } = lesson;
  if (challenge?.level === 'design') {
    const isKnown = draft !== null && 'options' in draft && Array.isArray(draft.options);
    playing.open = state;
    return chooseDesign(
      workspace,
      isKnown && isDesignOf(challenge, draft, lesson)
        ? draft
        : (migrateSiteDraft(lesson, challenge, seed) ?? firstDesign(challenge)),
    );
  }
  if (draft !== null && 'inputs' in draft && Array.isArray(draft.inputs))
    await showActions(workspace, state, draft);
  else if (challenge?.level === 'lab')
    await showActions(workspace, state, { inputs: [], checkedAtUs: opensAtUs(lesson) });
  // The console has the replies to the script's commands, which the learner did not send.
  clearConsole(workspace.session);
  selectFirstNode(workspace, state);
  if (lessonStore.get(workspace).state === state) playing.open = state;
}

async function show(workspace: Workspace, position: RunPosition): Promise<void> {
  const { state } = lessonStore.get(workspace);
  const answer = await workspace.ask('run.open', position);
  if (answer.ok) takeRun(workspace, answer.value);
  if (!answer.ok || lessonStore.get(workspace).state !== state) return;
  selectNode(workspace.session, state?.lesson.challenge?.level === 'design' ? null : 0);
}

async function showActions(
  workspace: Workspace,
  state: LessonState,
  actions: Actions,
): Promise<void> {
  const { lesson, seed } = state;
  const { challenge } = lesson;
  if (challenge === undefined || challenge.level === 'design') return;
  const run = checkedRun(lesson, challenge, seed, actions);
  await show(workspace, { ...run, atUs: actions.checkedAtUs });
  selectFirstNode(workspace, state);
  await restoreConsole(workspace.session, { entries: [] });
  if (challenge.level !== 'lab' || lessonStore.get(workspace).state !== state) return;
  setSpeed(workspace.session, 1);
  requestInputFocus();
  await workspace.ask('transport.play', null);
}

/** In *Fix it*, redis-cli connects to the first running node, whose card is then selected. */
function selectFirstNode(workspace: Workspace, { lesson }: LessonState): void {
  if (lesson.challenge?.level !== 'fix') return selectNode(workspace.session, null);
  const running = factsOfNow(workspace.session).findIndex(({ state }) => state === ProcessState.up);
  const node = Math.max(running, 0);
  selectNode(workspace.session, node);
  setConsoleNode(workspace.session, node);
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
export function actionsInRun(
  workspace: Workspace,
  inputs: readonly TimedInput[],
  checkedAtUs: number,
): Actions {
  const { setup } = workspace.session.state;
  const rules = setup?.engine11Rules && { engine11Rules: setup.engine11Rules };
  return { inputs, checkedAtUs, ...labVersionOf(setup), ...rules };
}

/** Counts what the learner has used of the target: changes to the design, or actions up to now. */
export function countUsed(workspace: Workspace, lesson: Lesson): number {
  if (lesson.challenge?.level === 'design') return countChanges(attemptStore.get(workspace).design);
  return countActions(
    ownInputs(lesson, workspace.session.inputs, workspace.session.state.transport.nowUs),
  );
}

export async function chooseDesign(workspace: Workspace, design: Design): Promise<void> {
  const playing = playingOf(workspace);
  if (playing.open?.lesson.challenge?.level !== 'design') return;
  discardCheck(workspace);
  attemptStore.set(workspace, { design });
  recordAttempt(playing.open.lesson, playing.open.seed, design);
  await showDesign(workspace);
}

/** Shows the deployment of the learner's design, without faults. The last verdict is kept. */
export async function showDesign(workspace: Workspace): Promise<void> {
  const playing = playingOf(workspace);
  if (playing.open?.lesson.challenge?.level !== 'design') return;
  const { lesson, seed } = playing.open;
  const { design } = attemptStore.get(workspace);
  const read = readChoices(designQuestion(lesson, playing.open.lesson.challenge, design));
  attemptStore.set(workspace, { showsTestRun: false });
  // The check reports a design whose settings contradict each other.
  const [chosen] = read.ok ? read.value : [];
  if (chosen)
    await show(workspace, {
      setup: { ...chosen.setup, seed },
      inputs: [],
      atUs: opensAtUs(lesson),
    });
}

export async function restartChallenge(workspace: Workspace): Promise<void> {
  const playing = playingOf(workspace);
  if (playing.open === null) return;
  const { lesson, seed } = playing.open;
  if (lesson.challenge?.level === 'design')
    return chooseDesign(workspace, firstDesign(lesson.challenge));
  discardCheck(workspace);
  shownTestStore.set(workspace, NO_TEST);
  await showActions(workspace, playing.open, { inputs: [], checkedAtUs: opensAtUs(lesson) });
  recordAttempt(lesson, seed, null);
}

/** Opens another stored attempt, and keeps the present one. */
export function switchAttempt(workspace: Workspace, attempt: Solution): void {
  const playing = playingOf(workspace);
  if (playing.open === null) return;
  preferAttempt(playing.open.lesson, playing.open.seed, attempt);
  playing.seen = null;
  followLesson(workspace);
}

/** Removes the learner's last action, and returns to the time at which it was taken. */
export async function undoAction(workspace: Workspace): Promise<void> {
  const playing = playingOf(workspace);
  if (
    playing.open === null ||
    playing.open.lesson.challenge?.level === 'design' ||
    isTestShown(shownTestStore.get(workspace))
  )
    return;
  const { lesson, seed } = playing.open;
  const { nowUs, headUs } = workspace.session.state.transport;
  // The page's clock is throttled, so it may not have reached the last action yet.
  const inputs = ownInputs(lesson, workspace.session.inputs, nowUs < headUs ? nowUs : Infinity);
  const last = userActions(inputs).at(-1);
  if (last === undefined) return;
  const draft = actionsInRun(workspace, inputs.slice(0, last.index), last.atUs);
  const { entries } = consoleStore.get(workspace.session);
  discardCheck(workspace);
  await showActions(workspace, playing.open, draft);
  consoleStore.set(workspace.session, { entries });
  recordAttempt(lesson, seed, draft);
}

export function showNextHint(workspace: Workspace): void {
  const playing = playingOf(workspace);
  if (playing.open === null) return;
  const count = playing.open.lesson.challenge?.hints?.length ?? 0;
  const hintsShown = Math.min(count, attemptStore.get(workspace).hintsShown + 1);
  attemptStore.set(workspace, { hintsShown });
  recordHints(playing.open.lesson, playing.open.seed, hintsShown);
}

async function currentSolution(workspace: Workspace, lesson: Lesson): Promise<Solution | null> {
  await requestOrNotify(workspace.session, 'transport.pause', null);
  if (lesson.challenge?.level === 'design') return attemptStore.get(workspace).design;
  const now = await requestOrNotify(workspace.session, 'run.ahead', { waits: [], withinUs: 0 });
  if (!now.ok) return null;
  const checkedAtUs = Math.max(opensAtUs(lesson), now.value.nowUs);
  return actionsInRun(workspace, ownInputs(lesson, now.value.inputs, now.value.nowUs), checkedAtUs);
}

/** Judges the learner's solution in background workers, and records the result. */
export async function checkSolution(workspace: Workspace): Promise<void> {
  const playing = playingOf(workspace);
  if (playing.open === null || playing.pool !== null) return;
  const { lesson, seed } = playing.open;
  // The open run is paused during the check, so the workers can use every core.
  const own = (playing.pool = new WorkerPool(() => 0));
  shownTestStore.set(workspace, { decided: [] });
  attemptStore.set(workspace, { checking: 0, checked: null });
  const solution = await currentSolution(workspace, lesson);
  if (solution === null) return discardCheck(workspace);
  const judges = { count: own.count, ask: own.ask.bind(own) };
  const verdict = await judge(lesson, seed, solution, judges, {
    onProgress: (checking, many) => {
      if (playing.pool !== own) return;
      shownTestStore.set(workspace, { decided: decidedGoals(many) });
      attemptStore.set(workspace, { checking });
    },
  });
  if (playing.pool !== own) return;
  discardCheck(workspace);
  const solvedIn = verdict.ok && verdict.value.isSolved ? verdict.value.actions : null;
  const mark = verdict.ok ? recordCheck(lesson, seed, solution, solvedIn) : null;
  attemptStore.set(workspace, { checked: { solution, verdict, mark } });
}

/** Shows one of the runs that tested the design. */
export async function showTestRun(workspace: Workspace, position: RunPosition): Promise<void> {
  attemptStore.set(workspace, { showsTestRun: true });
  await show(workspace, position);
}

/** Leaves the challenge, and replays the checked run from its first fault with the page's headline and diagnosis. */
export async function replaySolution(workspace: Workspace, actions: Actions): Promise<void> {
  const playing = playingOf(workspace);
  const challenge = playing.open?.lesson.challenge;
  if (playing.open === null || challenge === undefined || challenge.level === 'design') return;
  const { setup, inputs } = checkedRun(playing.open.lesson, challenge, playing.open.seed, actions);
  const fromUs = Math.min(opensAtUs(playing.open.lesson), inputs[0]?.atUs ?? Infinity) - SECOND_US;
  closeLesson(workspace);
  await openRun(workspace, setup, inputs, Math.max(0, fromUs));
}

export function followLesson(workspace: Workspace): void {
  const playing = playingOf(workspace);
  const { state, isComing } = lessonStore.get(workspace);
  const shown = isComing || state?.lesson.challenge === undefined ? null : state;
  if (shown === playing.seen) return;
  [playing.seen, playing.open] = [shown, null];
  discardCheck(workspace);
  shownTestStore.set(workspace, NO_TEST);
  attemptStore.set(workspace, { isRestoring: shown !== null });
  if (shown !== null)
    void begin(workspace, shown).then(() =>
      attemptStore.set(workspace, { isRestoring: playing.open === null }),
    );
}
