/** The keys of a presentation remote during a challenge. */
import {
  attemptStore,
  countUsed,
  isSolved,
  showDesign,
  showNextHint,
  undoAction,
} from '../../../store/challenge/playChallenge.ts';
import { returnFromTest, skipTest, testSolution } from '../../../store/challenge/playTest.ts';
import { shownTestStore } from '../../../store/challenge/shownTest.ts';
import { layoutStore } from '../../../store/layout.ts';
import { lessonStore } from '../../../store/lesson/lesson.ts';
import { listenForKeys } from '../../../ui/listenForKeys.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { openNext, openPrevious } from '../../../store/lesson/turnStep.ts';

/** @returns a function that removes the listener */
export function listenForClicker(workspace: Workspace): () => void {
  return listenForKeys((event) => findAction(workspace, event), '[role="menu"], [role="dialog"]');
}

/** Outside a presentation, these keys scroll the log and the task, and must not cost a hint. */
function findAction(workspace: Workspace, { key }: KeyboardEvent): (() => unknown) | undefined {
  const { isPresenting, dialog } = layoutStore.getState();
  if (!isPresenting || dialog !== null || lessonStore.get(workspace).isComing) return undefined;
  if (key === 'PageDown') return () => goOn(workspace);
  return key === 'PageUp' ? () => goBack(workspace) : undefined;
}

/** Does what the main button does, but shows the next hint while there is nothing new to test. */
function goOn(workspace: Workspace): unknown {
  const { state } = lessonStore.get(workspace);
  const { phase } = shownTestStore.get(workspace);
  const { checked, hintsShown } = attemptStore.get(workspace);
  if (state?.lesson.challenge === undefined) return undefined;
  const { hints = [] } = state.lesson.challenge;
  if (phase === 'playing') return skipTest(workspace);
  if (isSolved(checked)) return openNext(workspace, state);
  if (phase === 'ended') return returnFromTest(workspace);
  const isUntested = countUsed(workspace, state.lesson) > 0 && checked === null;
  return isUntested || hintsShown >= hints.length
    ? testSolution(workspace)
    : showNextHint(workspace);
}

function goBack(workspace: Workspace): unknown {
  const { state } = lessonStore.get(workspace);
  const { phase } = shownTestStore.get(workspace);
  if (phase === 'playing') return skipTest(workspace);
  if (attemptStore.get(workspace).showsTestRun) return showDesign(workspace);
  if (phase === 'ended') return returnFromTest(workspace);
  return state !== null && countUsed(workspace, state.lesson) === 0
    ? openPrevious(workspace, state)
    : undoAction(workspace);
}
