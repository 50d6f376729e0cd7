/**
 * Plays lessons on the page: connects the lesson player to the page's run and to the topology view.
 * A lesson controls the run until the user leaves it or opens another run. After that, its
 * remaining requests are ignored.
 */
import { IDLE_SEGMENT } from '../../../content/lessons/slowSegments.ts';
import { EXERCISES } from '../../../content/lessons/courses.ts';
import { workNameOf } from '../../../content/lessons/builtInOf.ts';
import { doneByHand } from '../../../content/lessons/doneByHand.ts';
import type { LessonAction, Lesson } from '../../../model/formats/lessons/Lesson.ts';
import type { Choice } from '../../../model/formats/lessons/Moves.ts';
import { LessonPlayer } from '../../../content/lessons/LessonPlayer.ts';
import {
  canRepeat,
  hasFailed,
  isAsked,
  isAtEnd,
  needsPrediction,
  type LessonState,
} from '../../../content/lessons/LessonState.ts';
import { numberOfStep } from '../../../content/lessons/stepNumbers.ts';

import { layoutStore, setPresenting } from '../layout.ts';
import { openLearn } from '../learn.ts';
import { forgetHands } from './hands.ts';
import { LESSON_SEED, lessonStore } from './lesson.ts';
import {
  lessonRecord,
  recordAnswer,
  recordChoice,
  recordEnd,
  recordStep,
} from './lessonRecords.ts';

import { markBegun, markFinished, wasAttemptedEarlier } from './lessonsDone.ts';
import { playOtherRuns } from './otherRuns.ts';
import { describeOwnLesson } from './ownLesson.ts';
import { hostOf, isOpeningRun } from './pageHost.ts';
import { selectNodeForPanel } from './selectNodeForPanel.ts';
import { notify } from '../notices.ts';
import { selectNode } from '../selection.ts';
import { endSegmentPlayback } from '../time/playSegments.ts';
import { isReplaying, slowMotionStore } from '../time/slowMotion.ts';
import { newVisitId, saveOpenVisit } from '../visits.ts';
import { workingStore } from './working.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';
import { recordEnteredInputs } from './enteredInputs.ts';
import { showStepHighlights } from './showStepHighlights.ts';
import { watchDiagnosis } from '../challenge/watchDiagnosis.ts';

/** The state of one lesson session, from opening the lesson until leaving it. */
interface PlayedLesson {
  readonly player: LessonPlayer;
  /** While the lesson opens, the steps before this index are simulated without being shown. */
  shownFrom: number;
  isOver: boolean;
  /** Number of `LessonPlayer` operations in progress. */
  acting: number;
  /** Called with true when a step is shown, or with false when the lesson ends. */
  onShown: (isShown: boolean) => void;
}

export const currentOf = perWorkspace(() => ({ played: null as PlayedLesson | null }), watchLesson);

/** @returns whether the lesson is now shown: it exists, and nothing else was opened meanwhile */
export async function openLesson(workspace: Workspace, name: string): Promise<boolean> {
  const lesson = EXERCISES.find((one) => one.name === name);
  return lesson !== undefined && playLesson(workspace, lesson);
}

/** Opens a lesson at a step, and restores the answers and actions that led the learner there. */
export function playLesson(
  workspace: Workspace,
  lesson: Lesson,
  at = 0,
  seed = LESSON_SEED,
): Promise<boolean> {
  const shownFrom = Math.min(at, lesson.steps.length - 1);
  const coming = { lesson, at: shownFrom };
  const record = lessonRecord({ lesson, seed });
  // A lesson that starts again may have another class.
  if (at === 0) forgetHands();
  const answer = record.at === shownFrom && record.isAnswered ? record.predictions[at] : undefined;
  return begin(workspace, coming, shownFrom, async (player) => {
    player.skipsSteps = true;
    await player.open(lesson, at, seed, record);
    if (answer !== undefined && player.state?.at === at) await player.predict(answer);
  });
}

/** Resumes the lesson at the step where the user left it, with the earlier answers and actions. */
export async function returnToLesson(workspace: Workspace): Promise<boolean> {
  const { left } = lessonStore.get(workspace);
  return left !== null && begin(workspace, left.state, 0, (player) => player.resume(left));
}

function begin(
  workspace: Workspace,
  { lesson, at }: Pick<LessonState, 'lesson' | 'at'>,
  shownFrom: number,
  work: (player: LessonPlayer) => Promise<void>,
): Promise<boolean> {
  const current = currentOf(workspace);
  if (current.played === null) saveOpenVisit(workspace);
  end(workspace);
  return new Promise((resolve) => {
    const host = hostOf(
      workspace,
      () => mine.isOver,
      (state) => show(workspace, mine, state),
    );
    const player = new LessonPlayer(host);
    const mine: PlayedLesson = { player, shownFrom, isOver: false, acting: 0, onShown: resolve };
    current.played = mine;
    lessonStore.set(workspace, ({ isFromLearn, sequence }) => ({
      isComing: true,
      coming: { lesson, at },
      isFromLearn: isFromLearn || layoutStore.getState().dialog === 'learn',
      sequence: sequence?.includes(lesson) ? sequence : null,
    }));
    // A resumed lesson may continue the open run, which must not change the saved one.
    workspace.session.setState({ visitId: newVisitId() });
    void busy(workspace, work).then(() => {
      if (current.played !== mine || !lessonStore.get(workspace).isComing) return;
      // The requested lesson step was not reached, because an expected event did not occur or the
      // run could not be opened. Show the last step that was reached, if any.
      mine.shownFrom = 0;
      if (player.state === null) closeLesson(workspace);
      else show(workspace, mine, player.state);
    });
  });
}

/** Ends the current lesson session and cancels its pending steps. */
function end(workspace: Workspace): ReturnType<LessonPlayer['close']> {
  const current = currentOf(workspace);
  if (current.played === null) return null;
  const { player, onShown } = current.played;
  current.played.isOver = true;
  current.played = null;
  endSegmentPlayback(workspace);
  onShown(false);
  return player.close();
}

/** Closes the lesson and resets the lesson store. */
export function closeLesson(workspace: Workspace): void {
  const left = end(workspace) ?? lessonStore.get(workspace).left;
  lessonStore.set(workspace, { ...lessonStore.of(workspace).getInitialState(), left });
  slowMotionStore.set(workspace, { segments: [], keyFrames: [] });
}

/**
 * Leaves the lesson but keeps its simulation. Scheduled inputs are cancelled, so from now on only
 * the user's actions apply. A lesson that was opened from Learn returns there.
 */
export function leaveLesson(workspace: Workspace): void {
  const { isFromLearn, sequence } = lessonStore.get(workspace);
  closeLesson(workspace);
  if (sequence !== null) setPresenting(false);
  if (isFromLearn) openLearn();
  void workspace.ask('run.free', null);
  void workspace.ask('transport.glide', { legs: [], stops: true });
}

function watchLesson(workspace: Workspace): void {
  watchDiagnosis(workspace);
  recordEnteredInputs(workspace);
  showStepHighlights(workspace);
  followActions(workspace);
  workspace.onOpen(() => {
    if (!isOpeningRun(workspace) && currentOf(workspace).played !== null) closeLesson(workspace);
  });
}

/**
 * Repeats the current lesson step with other seeds: shows one run, and simulates twenty more in the
 * background.
 */
export async function repeatStep(workspace: Workspace, seed?: number): Promise<void> {
  const { state = null, places = [] } = currentOf(workspace).played?.player ?? {};
  if (state !== null && canRepeat(state))
    void playOtherRuns(workspace, { state, places: [...places] });
  endSegmentPlayback(workspace);
  await busy(workspace, (player) => player.repeat(seed));
}

/** Replays the failover that has just ended, without slow motion. */
export async function replayFailover(workspace: Workspace): Promise<void> {
  endSegmentPlayback(workspace);
  await busy(workspace, (player) => player.replay());
}

/** Repeats the prediction questions that the user got wrong. */
export async function askMissed(workspace: Workspace): Promise<void> {
  await busy(workspace, (player) => player.askAgain());
}

export async function goToStep(workspace: Workspace, at: number): Promise<void> {
  endSegmentPlayback(workspace);
  // Clear any selection that the user made while experimenting.
  if (lessonStore.get(workspace).own !== null) selectNode(workspace.session, null);
  await busy(workspace, (player) => player.goTo(at));
}

export async function chooseOption(workspace: Workspace, option: number): Promise<void> {
  if (!isActing(workspace)) await predict(workspace, option, true);
}

export async function predict(
  workspace: Workspace,
  option: number,
  leaves: boolean,
): Promise<void> {
  const { state, actions } = lessonStore.get(workspace);
  if (state !== null) recordAnswer(state, option);
  await busy(workspace, (player) => player.predict(option, leaves));
  // An action that the learner took before answering takes effect in the lesson now.
  if (actions.length > 0 && lessonStore.get(workspace).state?.at === state?.at)
    lessonStore.set(workspace, { actions });
}

/** @param isShown whether the page chose the action. It always does in a task that is to be typed. */
export async function performLessonAction(
  workspace: Workspace,
  action: LessonAction,
  isShown = false,
): Promise<void> {
  if (isActing(workspace)) return;
  const { own, state } = lessonStore.get(workspace);
  if (state === null) return;
  recordChoice(
    state,
    indexOf(workspace, action),
    isShown || state.lesson.steps[state.at]?.task !== undefined,
  );
  await busy(workspace, async (player) => {
    // Undo the user's own actions first, so that the choice applies to the state in which it was
    // offered.
    if (own !== null) await player.goTo(state.at);
    await player.act(action);
  });
}

/** Returns the index of one of the current step's actions. */
function indexOf(workspace: Workspace, action: LessonAction): number {
  return currentOf(workspace).played?.player.step?.actions?.indexOf(action) ?? -1;
}

/** Like `busy`, for an action of the learner. */
export function attempt(
  workspace: Workspace,
  choice: Choice,
  work: (player: LessonPlayer) => Promise<void>,
): Promise<void> {
  const { state } = lessonStore.get(workspace);
  if (state !== null) recordChoice(state, choice, false);
  return busy(workspace, work);
}

export function isActing(workspace: Workspace): boolean {
  const current = currentOf(workspace);
  return current.played !== null && current.played.acting > 0;
}

/**
 * Runs a lesson player operation and marks the lesson as busy. If the operation throws, the
 * Continue button returns to the current step.
 */
export async function busy(
  workspace: Workspace,
  work: (player: LessonPlayer) => Promise<void>,
): Promise<void> {
  const mine = currentOf(workspace).played;
  if (mine === null) return;
  mine.acting++;
  workingStore.set(workspace, { isWorking: true });
  try {
    await work(mine.player);
  } catch (thrown) {
    const text = thrown instanceof Error ? thrown.message : String(thrown);
    notify('problem', 'bad', { text }, text);
    mine.player.giveUp();
  } finally {
    mine.acting--;
    workingStore.set(workspace, { isWorking: isActing(workspace) });
  }
}

function show(workspace: Workspace, mine: PlayedLesson, state: LessonState): void {
  if (state.at < mine.shownFrom) return;
  mine.shownFrom = 0;
  selectNodeForPanel(workspace, state);
  const { state: previous, isComing } = lessonStore.get(workspace);
  const isSameStep = previous?.at === state.at;
  // After a replay at real speed, keep the phases of the failover (such as detection and vote) on
  // screen, so that the user can compare their durations.
  const isMeasured = isSameStep && isReplaying(slowMotionStore.get(workspace));
  const isUserSupplied = !EXERCISES.includes(state.lesson);
  if (isUserSupplied) describeOwnLesson(workspace, state.lesson);
  lessonStore.set(workspace, { state, isUserSupplied, actions: [], own: null, isComing: false });
  recordStep(state);
  mine.onShown(true);
  if (state.lesson.challenge !== undefined) return;
  if (state.phase === 'told' && !isMeasured)
    slowMotionStore.set(workspace, { segments: [IDLE_SEGMENT], keyFrames: [] });
  const isFinished = isAtEnd(state) && !hasFailed(state);
  // An address can open the last step, but only the learner can finish the lesson.
  const isLast = state.at === state.lesson.steps.length - 1;
  const hasArrived = isFinished && isLast && !isComing && !isSameStep;
  if (hasArrived) finish(state);
  if (!isFinished && !isUserSupplied)
    markBegun(state.lesson.name, numberOfStep(state.lesson, state.at));
}

function finish(state: LessonState): void {
  const mark = recordEnd(state) ?? (wasAttemptedEarlier(state.lesson) ? 'solved' : null);
  if (mark !== null) markFinished({ name: workNameOf(state.lesson) }, mark);
}

function followActions(workspace: Workspace): void {
  lessonStore.subscribe(workspace, ({ actions, state, own }, previous) => {
    if (actions.length <= previous.actions.length || state === null || own === 'aside') return;
    const offered = isAsked(state) ? (state.lesson.steps[state.at]?.actions ?? []) : [];
    const isTyped = actions.every(({ type }) => type === 'console.command');
    if (offered.length > 0 && isTyped && state.lesson.steps[state.at]?.task !== undefined)
      return void (
        isActing(workspace) ||
        busy(workspace, (player) => player.tryTyped(() => recordChoice(state, 0, false, actions)))
      );
    const done = doneByHand(offered, actions, state.facts.setup, state.facts.summary.nodes);
    if (done !== null && needsPrediction(state)) return;
    if (done !== null && done !== 'begun')
      void attempt(workspace, indexOf(workspace, done), (player) => player.actDone(done));
    else if (done === 'begun' || offered.length > 1) lessonStore.set(workspace, { own: 'try' });
    else pauseForExperiment(workspace);
  });
}

/**
 * Pauses the lesson while the user experiments. The run continues without the lesson's scheduled
 * inputs.
 */
function pauseForExperiment(workspace: Workspace): void {
  currentOf(workspace).played?.player.cancelPendingStep();
  endSegmentPlayback(workspace);
  lessonStore.set(workspace, { own: 'aside' });
  slowMotionStore.set(workspace, { segments: [], keyFrames: [] });
  void workspace.ask('run.free', null);
  void workspace.ask('transport.glide', { legs: [], stops: false });
}
