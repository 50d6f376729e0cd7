/** Moves the open lesson forward and back, as the keys of a presentation remote do. */
import { lessonAfter, lessonBefore } from '../../../content/lessons/courses.ts';
import { UNSURE } from '../../../model/formats/lessons/Moves.ts';
import {
  hasFailed,
  isAsked,
  isAtEnd,
  needsPrediction,
  retryStepOf,
  type LessonState,
} from '../../../content/lessons/LessonState.ts';
import { exampleAction } from '../../../content/lessons/moves.ts';
import { isQuestionOpen } from '../../../content/lessons/withheld.ts';
import { assignmentOf, nextAssigned, showAssignment } from '../homework/assignment.ts';
import { layoutStore } from '../layout.ts';
import { lessonStore } from './lesson.ts';
import { nextStill } from '../time/playSegments.ts';
import { HTML_FILE } from '../htmlFile.ts';
import type { Workspace } from '../session/session.ts';
import {
  attempt,
  busy,
  currentOf,
  goToStep,
  isActing,
  leaveLesson,
  performLessonAction,
  playLesson,
  predict,
} from './playLesson.ts';

/**
 * Handles the "next" key, e.g. from a presentation remote. Depending on the lesson's state, it
 * skips the current playback, goes to the next step, or performs the current step's action.
 */
export async function goOn(workspace: Workspace): Promise<void> {
  const { state, own, actions, isComing } = lessonStore.get(workspace);
  if (state === null || isComing || nextStill(workspace)) return;
  if (own === 'aside') return goToStep(workspace, state.at);
  // Ignore a double press while the first one is being handled.
  if (isActing(workspace) && state.phase !== 'moving') return;
  if (isAtEnd(state) && !isAsked(state)) return endLesson(workspace, state);
  // In presentation mode the audience votes at this point, so the question stays on screen until
  // the next key press.
  if (needsPrediction(state))
    return predict(workspace, UNSURE, !layoutStore.getState().isPresenting);
  if (!isAsked(state)) return busy(workspace, (player) => player.next());
  if (own === 'try') return attempt(workspace, actions, (player) => player.goOwnWay());
  const step = state.lesson.steps[state.at];
  const action = step && exampleAction(step);
  if (action !== undefined) await performLessonAction(workspace, action, true);
}

/**
 * Opens the next lesson or, if the learner failed to reach the goal, returns to the step where they
 * can try again.
 */
async function endLesson(workspace: Workspace, state: LessonState): Promise<void> {
  if (hasFailed(state)) return goToStep(workspace, retryStepOf(state.lesson));
  await openNext(workspace, state);
}

/** Opens the next exercise of the student's assignment, of the presented sequence or of the path. */
export async function openNext(
  workspace: Workspace,
  { lesson, seed }: Pick<LessonState, 'lesson' | 'seed'>,
): Promise<void> {
  // An HTML file has the code for only one exercise.
  if (HTML_FILE !== null) return;
  const { sequence } = lessonStore.get(workspace);
  const assignment = sequence === null ? assignmentOf(lesson, seed) : null;
  const assigned = assignment && nextAssigned(assignment, lesson);
  const next = lessonAfter(lesson, sequence);
  if (assigned !== null) await playLesson(workspace, assigned.lesson, assigned.at, assigned.seed);
  else if (assignment !== null) await showAssignment(assignment);
  else if (next !== null) await playLesson(workspace, next.lesson);
  else if (sequence !== null) leaveLesson(workspace);
}

/** While presenting, undoes `openNext`: opens the previous exercise at its last step. */
export async function openPrevious(
  workspace: Workspace,
  { lesson, seed }: LessonState,
): Promise<void> {
  if (!layoutStore.getState().isPresenting || assignmentOf(lesson, seed) !== null) return;
  if (HTML_FILE !== null) return;
  const previous = lessonBefore(lesson, lessonStore.get(workspace).sequence);
  if (previous !== undefined) await playLesson(workspace, previous, previous.steps.length - 1);
}

/**
 * Goes to the previous lesson step. If a run with another seed is shown, or the user has entered
 * their own actions, it restores the current step instead. While presenting, it shows an answered
 * question again.
 */
export async function goBack(workspace: Workspace): Promise<void> {
  const { state, own, isComing } = lessonStore.get(workspace);
  if (state === null || isComing) return;
  if (state.first !== null || own !== null) return goToStep(workspace, state.at);
  const at = hidesQuestion(state) ? state.at : state.at - 1;
  if (at < 0) return openPrevious(workspace, state);
  await goToStep(workspace, at);
  const shown = lessonStore.get(workspace).state;
  if (shown?.at === at && hidesQuestion(shown))
    currentOf(workspace).played?.player.withdrawAnswer();
}

function hidesQuestion(state: LessonState): boolean {
  const asks = state.lesson.steps[state.at]?.prediction !== undefined;
  return asks && layoutStore.getState().isPresenting && !isQuestionOpen(state);
}
