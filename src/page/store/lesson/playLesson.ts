/**
 * Plays lessons on the page: connects the lesson player to the page's run and to the topology view.
 * A lesson controls the run until the user leaves it or opens another run. After that, its
 * remaining requests are ignored.
 */
import { IDLE_SEGMENT } from '../../../content/lessons/slowSegments.ts';
import { lessonAfter, lessonBefore, EXERCISES } from '../../../content/lessons/courses.ts';
import { workNameOf } from '../../../content/lessons/builtInOf.ts';
import { doneByHand } from '../../../content/lessons/doneByHand.ts';
import type { LessonAction, Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { UNSURE, type Choice } from '../../../model/formats/lessons/Moves.ts';
import { LessonPlayer } from '../../../content/lessons/LessonPlayer.ts';
import {
  canRepeat,
  hasFailed,
  isAsked,
  isAtEnd,
  needsPrediction,
  retryStepOf,
  type LessonState,
} from '../../../content/lessons/LessonState.ts';
import { exampleAction } from '../../../content/lessons/moves.ts';
import { numberOfStep } from '../../../content/lessons/stepNumbers.ts';
import { isQuestionOpen } from '../../../content/lessons/withheld.ts';
import '../challenge/watchDiagnosis.ts';
import { assignmentOf, nextAssigned, showAssignment } from '../homework/assignment.ts';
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
import './enteredInputs.ts';
import './showStepHighlights.ts';
import { markBegun, markFinished, wasAttemptedEarlier } from './lessonsDone.ts';
import { playOtherRuns } from './otherRuns.ts';
import { describeOwnLesson } from './ownLesson.ts';
import { hostOf, isOpeningRun } from './pageHost.ts';
import { selectNodeForPanel } from './selectNodeForPanel.ts';
import { askHost } from '../link/link.ts';
import { notify } from '../notices.ts';
import { runStore } from '../run.ts';
import { selectNode } from '../selection.ts';
import { endSegmentPlayback, nextStill } from '../time/playSegments.ts';
import { isReplaying, slowMotionStore } from '../time/slowMotion.ts';
import { newVisitId, saveOpenVisit } from '../visits.ts';
import { workingStore } from './working.ts';
import { HTML_FILE } from '../htmlFile.ts';

/** The state of one lesson session, from opening the lesson until leaving it. */
interface LessonSession {
  readonly player: LessonPlayer;
  /** While the lesson opens, the steps before this index are simulated without being shown. */
  shownFrom: number;
  isOver: boolean;
  /** Number of `LessonPlayer` operations in progress. */
  acting: number;
  /** Called with true when a step is shown, or with false when the lesson ends. */
  onShown: (isShown: boolean) => void;
}

let session: LessonSession | null = null;

/** @returns whether the lesson is now shown: it exists, and nothing else was opened meanwhile */
export async function openLesson(name: string): Promise<boolean> {
  const lesson = EXERCISES.find((one) => one.name === name);
  return lesson !== undefined && playLesson(lesson);
}

/** Opens a lesson at a step, and restores the answers and actions that led the learner there. */
export function playLesson(lesson: Lesson, at = 0, seed = LESSON_SEED): Promise<boolean> {
  const shownFrom = Math.min(at, lesson.steps.length - 1);
  const coming = { lesson, at: shownFrom };
  const record = lessonRecord({ lesson, seed });
  // A lesson that starts again may have another class.
  if (at === 0) forgetHands();
  const answer = record.at === shownFrom && record.isAnswered ? record.predictions[at] : undefined;
  return begin(coming, shownFrom, async (player) => {
    player.skipsSteps = true;
    await player.open(lesson, at, seed, record);
    if (answer !== undefined && player.state?.at === at) await player.predict(answer);
  });
}

/** Resumes the lesson at the step where the user left it, with the earlier answers and actions. */
export async function returnToLesson(): Promise<boolean> {
  const { left } = lessonStore.getState();
  return left !== null && begin(left.state, 0, (player) => player.resume(left));
}

function begin(
  { lesson, at }: Pick<LessonState, 'lesson' | 'at'>,
  shownFrom: number,
  work: (player: LessonPlayer) => Promise<void>,
): Promise<boolean> {
  if (session === null) saveOpenVisit();
  end();
  return new Promise((resolve) => {
    const host = hostOf(
      () => mine.isOver,
      (state) => show(mine, state),
    );
    const player = new LessonPlayer(host);
    const mine: LessonSession = { player, shownFrom, isOver: false, acting: 0, onShown: resolve };
    session = mine;
    lessonStore.setState(({ isFromLearn, sequence }) => ({
      isComing: true,
      coming: { lesson, at },
      isFromLearn: isFromLearn || layoutStore.getState().dialog === 'learn',
      sequence: sequence?.includes(lesson) ? sequence : null,
    }));
    // A resumed lesson may continue the open run, which must not change the saved one.
    runStore.setState({ visitId: newVisitId() });
    void busy(work).then(() => {
      if (session !== mine || !lessonStore.getState().isComing) return;
      // The requested lesson step was not reached, because an expected event did not occur or the
      // run could not be opened. Show the last step that was reached, if any.
      mine.shownFrom = 0;
      if (player.state === null) closeLesson();
      else show(mine, player.state);
    });
  });
}

/** Ends the current lesson session and cancels its pending steps. */
function end(): ReturnType<LessonPlayer['close']> {
  if (session === null) return null;
  const { player, onShown } = session;
  session.isOver = true;
  session = null;
  endSegmentPlayback();
  onShown(false);
  return player.close();
}

/** Closes the lesson and resets the lesson store. */
export function closeLesson(): void {
  const left = end() ?? lessonStore.getState().left;
  lessonStore.setState({ ...lessonStore.getInitialState(), left });
  slowMotionStore.setState({ segments: [], keyFrames: [] });
}

/**
 * Leaves the lesson but keeps its simulation. Scheduled inputs are cancelled, so from now on only
 * the user's actions apply. A lesson that was opened from Learn returns there.
 */
export function leaveLesson(): void {
  const { isFromLearn, sequence } = lessonStore.getState();
  closeLesson();
  if (sequence !== null) setPresenting(false);
  if (isFromLearn) openLearn();
  void askHost('run.free', null);
  void askHost('transport.glide', { legs: [], stops: true });
}

/** Closes the lesson when another run is opened. */
runStore.subscribe(({ generation }, previous) => {
  if (generation !== previous.generation && !isOpeningRun() && session !== null) closeLesson();
});

/**
 * Handles the "next" key, e.g. from a presentation remote. Depending on the lesson's state, it
 * skips the current playback, goes to the next step, or performs the current step's action.
 */
export async function goOn(): Promise<void> {
  const { state, own, actions, isComing } = lessonStore.getState();
  if (state === null || isComing || nextStill()) return;
  if (own === 'aside') return goToStep(state.at);
  // Ignore a double press while the first one is being handled.
  if (isActing() && state.phase !== 'moving') return;
  if (isAtEnd(state) && !isAsked(state)) return endLesson(state);
  // In presentation mode the audience votes at this point, so the question stays on screen until
  // the next key press.
  if (needsPrediction(state)) return predict(UNSURE, !layoutStore.getState().isPresenting);
  if (!isAsked(state)) return busy((player) => player.next());
  if (own === 'try') return attempt(actions, (player) => player.goOwnWay());
  const step = state.lesson.steps[state.at];
  const action = step && exampleAction(step);
  if (action !== undefined) await performLessonAction(action, true);
}

/**
 * Opens the next lesson or, if the learner failed to reach the goal, returns to the step where they
 * can try again.
 */
async function endLesson(state: LessonState): Promise<void> {
  if (hasFailed(state)) return goToStep(retryStepOf(state.lesson));
  await openNext(state);
}

/** Opens the next exercise of the student's assignment, of the presented sequence or of the path. */
export async function openNext({
  lesson,
  seed,
}: Pick<LessonState, 'lesson' | 'seed'>): Promise<void> {
  // An HTML file has the code for only one exercise.
  if (HTML_FILE !== null) return;
  const { sequence } = lessonStore.getState();
  const assignment = sequence === null ? assignmentOf(lesson, seed) : null;
  const assigned = assignment && nextAssigned(assignment, lesson);
  const next = lessonAfter(lesson, sequence);
  if (assigned !== null) await playLesson(assigned.lesson, assigned.at, assigned.seed);
  else if (assignment !== null) await showAssignment(assignment);
  else if (next !== null) await playLesson(next.lesson);
  else if (sequence !== null) leaveLesson();
}

/** While presenting, undoes `openNext`: opens the previous exercise at its last step. */
export async function openPrevious({ lesson, seed }: LessonState): Promise<void> {
  if (!layoutStore.getState().isPresenting || assignmentOf(lesson, seed) !== null) return;
  if (HTML_FILE !== null) return;
  const previous = lessonBefore(lesson, lessonStore.getState().sequence);
  if (previous !== undefined) await playLesson(previous, previous.steps.length - 1);
}

/**
 * Goes to the previous lesson step. If a run with another seed is shown, or the user has entered
 * their own actions, it restores the current step instead. While presenting, it shows an answered
 * question again.
 */
export async function goBack(): Promise<void> {
  const { state, own, isComing } = lessonStore.getState();
  if (state === null || isComing) return;
  if (state.first !== null || own !== null) return goToStep(state.at);
  const at = hidesQuestion(state) ? state.at : state.at - 1;
  if (at < 0) return openPrevious(state);
  await goToStep(at);
  const shown = lessonStore.getState().state;
  if (shown?.at === at && hidesQuestion(shown)) session?.player.withdrawAnswer();
}

function hidesQuestion(state: LessonState): boolean {
  const asks = state.lesson.steps[state.at]?.prediction !== undefined;
  return asks && layoutStore.getState().isPresenting && !isQuestionOpen(state);
}

/**
 * Repeats the current lesson step with other seeds: shows one run, and simulates twenty more in the
 * background.
 */
export async function repeatStep(seed?: number): Promise<void> {
  const { state = null, places = [] } = session?.player ?? {};
  if (state !== null && canRepeat(state)) void playOtherRuns({ state, places: [...places] });
  endSegmentPlayback();
  await busy((player) => player.repeat(seed));
}

/** Replays the failover that has just ended, without slow motion. */
export async function replayFailover(): Promise<void> {
  endSegmentPlayback();
  await busy((player) => player.replay());
}

/** Repeats the prediction questions that the user got wrong. */
export async function askMissed(): Promise<void> {
  await busy((player) => player.askAgain());
}

export async function goToStep(at: number): Promise<void> {
  endSegmentPlayback();
  // Clear any selection that the user made while experimenting.
  if (lessonStore.getState().own !== null) selectNode(null);
  await busy((player) => player.goTo(at));
}

export async function chooseOption(option: number): Promise<void> {
  if (!isActing()) await predict(option, true);
}

async function predict(option: number, leaves: boolean): Promise<void> {
  const { state, actions } = lessonStore.getState();
  if (state !== null) recordAnswer(state, option);
  await busy((player) => player.predict(option, leaves));
  // An action that the learner took before answering takes effect in the lesson now.
  if (actions.length > 0 && lessonStore.getState().state?.at === state?.at)
    lessonStore.setState({ actions });
}

/** @param isShown whether the page chose the action. It always does in a task that is to be typed. */
export async function performLessonAction(action: LessonAction, isShown = false): Promise<void> {
  if (isActing()) return;
  const { own, state } = lessonStore.getState();
  if (state === null) return;
  recordChoice(state, indexOf(action), isShown || state.lesson.steps[state.at]?.task !== undefined);
  await busy(async (player) => {
    // Undo the user's own actions first, so that the choice applies to the state in which it was
    // offered.
    if (own !== null) await player.goTo(state.at);
    await player.act(action);
  });
}

/** Returns the index of one of the current step's actions. */
function indexOf(action: LessonAction): number {
  return session?.player.step?.actions?.indexOf(action) ?? -1;
}

/** Like `busy`, for an action of the learner. */
function attempt(choice: Choice, work: (player: LessonPlayer) => Promise<void>): Promise<void> {
  const { state } = lessonStore.getState();
  if (state !== null) recordChoice(state, choice, false);
  return busy(work);
}

function isActing(): boolean {
  return session !== null && session.acting > 0;
}

/**
 * Runs a lesson player operation and marks the lesson as busy. If the operation throws, the
 * Continue button returns to the current step.
 */
async function busy(work: (player: LessonPlayer) => Promise<void>): Promise<void> {
  const mine = session;
  if (mine === null) return;
  mine.acting++;
  workingStore.setState({ isWorking: true });
  try {
    await work(mine.player);
  } catch (thrown) {
    const text = thrown instanceof Error ? thrown.message : String(thrown);
    notify('problem', 'bad', { text }, text);
    mine.player.giveUp();
  } finally {
    mine.acting--;
    workingStore.setState({ isWorking: isActing() });
  }
}

function show(mine: LessonSession, state: LessonState): void {
  if (state.at < mine.shownFrom) return;
  mine.shownFrom = 0;
  selectNodeForPanel(state);
  const { state: previous, isComing } = lessonStore.getState();
  const isSameStep = previous?.at === state.at;
  // After a replay at real speed, keep the phases of the failover (such as detection and vote) on
  // screen, so that the user can compare their durations.
  const isMeasured = isSameStep && isReplaying(slowMotionStore.getState());
  const isUserSupplied = !EXERCISES.includes(state.lesson);
  if (isUserSupplied) describeOwnLesson(state.lesson);
  lessonStore.setState({ state, isUserSupplied, actions: [], own: null, isComing: false });
  recordStep(state);
  mine.onShown(true);
  if (state.lesson.challenge !== undefined) return;
  if (state.phase === 'told' && !isMeasured)
    slowMotionStore.setState({ segments: [IDLE_SEGMENT], keyFrames: [] });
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

lessonStore.subscribe(({ actions, state, own }, previous) => {
  if (actions.length <= previous.actions.length || state === null || own === 'aside') return;
  const offered = isAsked(state) ? (state.lesson.steps[state.at]?.actions ?? []) : [];
  const isTyped = actions.every(({ type }) => type === 'console.command');
  if (offered.length > 0 && isTyped && state.lesson.steps[state.at]?.task !== undefined)
    return void (
      isActing() || busy((player) => player.tryTyped(() => recordChoice(state, 0, false, actions)))
    );
  const done = doneByHand(offered, actions, state.facts.setup, state.facts.summary.nodes);
  if (done !== null && needsPrediction(state)) return;
  if (done !== null && done !== 'begun')
    void attempt(indexOf(done), (player) => player.actDone(done));
  else if (done === 'begun' || offered.length > 1) lessonStore.setState({ own: 'try' });
  else pauseForExperiment();
});

/**
 * Pauses the lesson while the user experiments. The run continues without the lesson's scheduled
 * inputs.
 */
function pauseForExperiment(): void {
  session?.player.cancelPendingStep();
  endSegmentPlayback();
  lessonStore.setState({ own: 'aside' });
  slowMotionStore.setState({ segments: [], keyFrames: [] });
  void askHost('run.free', null);
  void askHost('transport.glide', { legs: [], stops: false });
}
