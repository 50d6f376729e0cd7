/**
 * Connects `decideNavigation` to the browser: reports changes of the page and of the history to it,
 * and performs its actions. A run's link is updated after each action and whenever the run is
 * paused, but not during playback.
 */
import { layoutStore } from '../../store/layout.ts';
import { isLessonOpen, lessonStore } from '../../store/lesson/lesson.ts';
import { editedLessonStore } from '../../store/lessonEditor/editedLesson.ts';
import { notify } from '../../store/notices.ts';
import type { RunState } from '../../store/run.ts';
import { saveOpenVisit } from '../../store/visits.ts';
import { guidedStore } from '../../store/you/guided.ts';
import { reloadIfOutdated, wasReloaded } from '../startup/newerBuild.ts';
import { BEFORE_LOAD, decideNavigation, type NavigationEvent } from './decideNavigation.ts';
import { readHistoryEntry, writeHistoryEntry } from './historyEntry.ts';
import { openDestination } from './openDestination.ts';
import { overlayOf, readOpened, readShown } from './readShown.ts';
import type { Workspace } from '../../store/session/session.ts';

/** Browsers limit how often the address can change, so it is not updated during a drag. */
const QUIET_MS = 400;

type Dispatch = (event: NavigationEvent) => Promise<void>;

let enterAgain: (() => Promise<void>) | null = null;

/** Opens the current history entry, and from then on keeps the history and the page in agreement. */
export function openCurrentEntry(workspace: Workspace): Promise<void> {
  return enterAgain?.() ?? keepAddressBar(workspace);
}

async function keepAddressBar(workspace: Workspace): Promise<void> {
  let state = BEFORE_LOAD;
  const dispatch: Dispatch = async (event) => {
    const { state: next, action } = decideNavigation(state, event);
    state = next;
    if (action.type === 'push' || action.type === 'replace')
      writeHistoryEntry(workspace, action.type, action.screen);
    if (action.type !== 'open') return;
    const isAccepted = await openDestination(workspace, action.destination);
    await dispatch({
      type: 'entry.opened',
      request: action.request,
      isAccepted,
      shown: readOpened(workspace),
    });
    void reportScreen();
  };
  const reportScreen = watchScreen(workspace, dispatch);
  const enter = (): Promise<void> => dispatch({ type: 'entry.entered', ...readHistoryEntry() });
  enterAgain = enter;
  // Browsers also fire `popstate` when the user enters another URL fragment.
  addEventListener('popstate', () => {
    // A new link may name a lesson, or use a format, that was published after this tab was opened.
    if (history.state === null) void reloadIfOutdated();
    void enter();
  });
  addEventListener('pagehide', () => saveRun(workspace));
  document.addEventListener('visibilitychange', () => saveRun(workspace));
  // The address does not hold the step of Follow one write, so each step is saved without delay.
  workspace.follow(guidedStore.of, ({ lesson }, previous) => {
    if (lesson !== null && lesson !== previous.lesson) saveRun(workspace);
  });
  await enter();
  // A cache may have supplied an older page, which rejects a new link or lacks an assigned exercise.
  const mayNeedNewerBuild =
    state.entry.status === 'rejected' || layoutStore.getState().dialog === 'assignment';
  if (mayNeedNewerBuild && !wasReloaded()) void reloadIfOutdated();
}

function saveRun(workspace: Workspace): void {
  if (!isLessonOpen(lessonStore.get(workspace))) saveOpenVisit(workspace);
}

/**
 * Reports each change of the screen. A new view is reported before its link is known, so that it
 * has a history entry by the time the user can press Back.
 *
 * @returns a function that reports the screen now
 */
function watchScreen(workspace: Workspace, dispatch: Dispatch): () => Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let warnedId = '';
  const report = async (): Promise<void> => {
    const shown = readShown(workspace);
    if (shown === null) return;
    void dispatch({ type: 'screen.changed', shown });
    const { kind, id } = shown.screen.content;
    const answer = kind === 'run' ? await workspace.ask('run.address', null) : null;
    if (!answer?.ok) return;
    const { link } = answer.value;
    const linked = readShown(workspace, answer.value);
    if (linked?.screen.content.id !== id) return;
    if (link === '' && warnedId !== id) notify('linkTooLong');
    if (link === '') warnedId = id;
    void dispatch({ type: 'screen.changed', shown: linked });
  };
  // Wait for the current task, which may change several stores.
  const reportNow = (): void => queueMicrotask(() => void report());
  workspace.subscribe((run, previous) => {
    if (run.visitId !== previous.visitId) reportNow();
    if (!changesLink(run, previous)) return;
    clearTimeout(timer);
    timer = setTimeout(() => void report().then(() => saveRun(workspace)), QUIET_MS);
  });
  lessonStore.subscribe(workspace, ({ state, isComing, supplied }, previous) => {
    const isMoved = state?.at !== previous.state?.at || isComing !== previous.isComing;
    if (isMoved || supplied !== previous.supplied) reportNow();
  });
  editedLessonStore.subscribe(
    workspace,
    ({ link }, previous) => link !== previous.link && reportNow(),
  );
  layoutStore.subscribe((layout, previous) => {
    const now = overlayOf(layout);
    const before = overlayOf(previous);
    if (now?.kind !== before?.kind || now?.link !== before?.link) reportNow();
  });
  return report;
}

function changesLink(run: RunState, previous: RunState): boolean {
  const isMoved = !run.transport.playing && run.transport.nowUs !== previous.transport.nowUs;
  return (
    isMoved ||
    run.transport.playing !== previous.transport.playing ||
    run.branches !== previous.branches
  );
}
