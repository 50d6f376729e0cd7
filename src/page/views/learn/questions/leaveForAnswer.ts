/** An answer is a page of the guide, so opening it unloads the playground until the user presses Back. */
import { layoutStore } from '../../../store/layout.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { manyRunsStore } from '../../../store/manyRuns/manyRunsStore.ts';
import { keysIn, STORAGE_PREFIX } from '../../../store/remembered.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { saveOpenVisit } from '../../../store/visits.ts';

/** The state of the list of questions that is not in its URL. */
interface ReturnPoint {
  readonly query: string;
  readonly scrollTop: number;
}

const KEY = `${STORAGE_PREFIX}questionsReturn`;

function readAddress(): string | null {
  return layoutStore.getState().dialogLink;
}

/**
 * Saves the open run and the position in the list.
 *
 * @returns false if Back would not restore everything, so that the answer needs a tab of its own.
 * The tab does not store an attempt at an exercise, an experiment's results or a very large run.
 */
export function leaveForAnswer(workspace: Workspace, point: ReturnPoint): boolean {
  if (isLessonOpen(lessonStore.get(workspace))) return false;
  if (manyRunsStore.getState().experiment !== null) return false;
  saveOpenVisit(workspace);
  const stored = keysIn(() => sessionStorage, `${STORAGE_PREFIX}visit.`);
  if (!stored.includes(workspace.session.state.visitId)) return false;
  try {
    sessionStorage.setItem(KEY, JSON.stringify({ ...point, address: readAddress() }));
  } catch {
    // The storage is full, so Back returns to the top of the list.
  }
  return true;
}

/** Returns the top of the list unless the user left the filter that is open now. */
export function readReturnPoint(): ReturnPoint {
  try {
    const stored = JSON.parse(sessionStorage.getItem(KEY) ?? '{}') as Record<string, unknown>;
    const { address, query, scrollTop } = stored;
    if (address === readAddress() && typeof query === 'string' && typeof scrollTop === 'number')
      return { query, scrollTop };
  } catch {
    // The storage is blocked, or its value is damaged.
  }
  return { query: '', scrollTop: 0 };
}

export function forgetReturnPoint(): void {
  try {
    sessionStorage.removeItem(KEY);
  } catch {
    // Blocked storage has nothing to forget.
  }
}
