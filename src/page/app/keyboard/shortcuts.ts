/**
 * Global keyboard shortcuts. Single-letter shortcuts can be disabled (WCAG 2.1.4). They are ignored
 * while the user is typing, while a dialog is open, or if a panel has already handled the key.
 */
import { allowedNow, offers } from '../../store/challenge/rules.ts';
import { setSpeed, requestedSpeed } from '../../store/actions.ts';
import {
  canOpenStart,
  layoutStore,
  openDialog,
  setDrawingPartition,
  setPresenting,
  showCentreTab,
} from '../../store/layout.ts';
import { openLearn, QUESTIONS_PAGE } from '../../store/learn.ts';
import { actionOfKey, FAULT_KEYS } from '../../store/faultActions.ts';
import { hasLessonLayout, lessonStore } from '../../store/lesson/lesson.ts';
import { contextOfKey, runFault } from '../../store/runFault.ts';
import { ACTUAL_STATE, selectionStore, selectNode, showViewOf } from '../../store/selection.ts';
import { canCancelSeek, cancelSeek } from '../../store/time/seek.ts';
import { step, stepBy } from '../../store/time/step.ts';
import { toNow } from '../../store/time/toNow.ts';
import { settingsStore } from '../../store/settings.ts';
import { positionOf, POSITION_MAX, speedAt } from '../../views/player/speedScale.ts';
import { closeNodePanel } from '../panels/NodePanel.tsx';
import { CENTRE_PANELS } from '../panels/panels.ts';
import { isShown } from '../panels/shownPanels.ts';
import { listenForSpace } from './spaceKey.ts';
import { showConsole } from '../../store/console/openConsole.ts';
import { notify } from '../../store/notices.ts';
import type { RunSession, Workspace } from '../../store/session/session.ts';

/** @returns a function that removes the listeners */
export function listenForKeys(workspace: Workspace): () => void {
  const endSpace = listenForSpace(workspace);
  const onKey = (event: KeyboardEvent): void => onKeyDown(workspace, event);
  addEventListener('keydown', onKey);
  return () => {
    endSpace();
    removeEventListener('keydown', onKey);
  };
}

function onKeyDown(workspace: Workspace, event: KeyboardEvent): void {
  const isMeta = event.ctrlKey || event.metaKey;
  if (
    isMeta &&
    event.key.toLowerCase() === 'k' &&
    !(event.defaultPrevented && layoutStore.getState().dialog === null)
  ) {
    event.preventDefault();
    openDialog(layoutStore.getState().dialog === 'palette' ? null : 'palette');
    return;
  }
  if (isMeta) onUndoKey(workspace, event);
  if (event.defaultPrevented || isMeta || event.altKey || isBusy(event)) return;
  if (!settingsStore.getState().hasLetterKeys && event.key.length === 1) return;
  const run = actionOf(workspace, event);
  if (!run) return;
  event.preventDefault();
  run();
}

/** Ctrl+Z undoes, and Ctrl+Shift+Z or Ctrl+Y redoes. A text field keeps these keys for its text. */
function onUndoKey(workspace: Workspace, event: KeyboardEvent): void {
  const key = event.key.toLowerCase();
  if (key !== 'z' && !(key === 'y' && event.ctrlKey)) return;
  if (event.defaultPrevented || event.altKey || isBusy(event)) return;
  event.preventDefault();
  import('../../views/shared/undo/undoCommands.ts').then(
    ({ pressUndoKey }) => pressUndoKey(workspace, key === 'y' || event.shiftKey),
    () => notify('notLoaded', 'bad'),
  );
}

/**
 * Whether global shortcuts must be ignored, because the user is typing, a dialog or menu is open,
 * or the focused control handles keys itself.
 */
function isBusy({ target, key }: KeyboardEvent): boolean {
  if (layoutStore.getState().dialog !== null) return true;
  if (!(target instanceof HTMLElement)) return false;
  if (target.closest('[role="menu"], [role="dialog"]')) return true;
  // A slider or a radio button keeps the focus after a click. It needs the arrow keys, but no letters.
  if (target.matches('input[type="range"], input[type="radio"]')) return key.length > 1;
  return target.closest('input:not([type="checkbox"]), textarea, select, [data-editor]') !== null;
}

function actionOf(workspace: Workspace, event: KeyboardEvent): (() => void) | null {
  const { target, key } = event;
  if (
    key === 'End' &&
    !(target instanceof HTMLElement && target.closest('[role="slider"], [role="tab"]'))
  )
    return () => toNow(workspace.session);
  if (key === 'Escape') return event.repeat ? null : () => escape(workspace);
  const tab = CENTRE_PANELS.find((one) => one.key === key && isShown(workspace.session, one.panel));
  if (tab) return () => showCentreTab(workspace.session, tab.panel.name);
  const name =
    event.shiftKey && key.length === 1 ? `Shift+${key.toLowerCase()}` : key.toLowerCase();
  const act = LETTERS[name];
  return act ? () => act(workspace.session) : null;
}

/** Cancels the innermost thing that is open, and finally presses *Back*. */
function escape(workspace: Workspace): void {
  const { isDrawingPartition, isPresenting } = layoutStore.getState();
  const { seenBy } = selectionStore.get(workspace.session);
  const back = [...document.querySelectorAll<HTMLElement>('[data-back]')].at(-1);
  if (canCancelSeek(workspace.session)) cancelSeek(workspace.session);
  else if (isDrawingPartition) setDrawingPartition(false);
  else if (seenBy !== ACTUAL_STATE) showViewOf(workspace.session, ACTUAL_STATE);
  else if (isPresenting && back === undefined) setPresenting(false);
  // A lesson selects nodes itself, for its side panel.
  else if (
    isPresenting ||
    hasLessonLayout(lessonStore.get(workspace)) ||
    !clearSelection(workspace)
  )
    back?.click();
}

/** @returns whether anything was selected, or the side panel was open */
function clearSelection(workspace: Workspace): boolean {
  const { link, group } = selectionStore.get(workspace.session);
  // A selected link has a toolbar of its own, which closes first.
  const hasClosed = link !== null || closeNodePanel();
  selectNode(workspace.session, null);
  return hasClosed || group.length > 0;
}

/**
 * Maps each fault's keyboard shortcut to its handler, converting the fault table's notation (`Shift
 * R`) to the notation used here (`Shift+r`).
 */
const FAULT_LETTERS = Object.fromEntries(
  FAULT_KEYS.map((keys) => [
    keys.replace(/(\w)$/, (letter) => letter.toLowerCase()).replace(' ', '+'),
    (session: RunSession) => void runFault(session, actionOfKey(keys, contextOfKey(session, keys))),
  ]),
);

const LETTERS: Readonly<Record<string, (session: RunSession) => void>> = {
  ...FAULT_LETTERS,
  d: (session) =>
    setDrawingPartition(
      !layoutStore.getState().isDrawingPartition &&
        offers(allowedNow(session.workspace), 'link.cut'),
    ),
  g: (session) => canOpenStart(session) && openLearn(QUESTIONS_PAGE),
  z: () => setPresenting(!layoutStore.getState().isPresenting),
  '.': (session) => step(session, false),
  ',': (session) => step(session, true),
  m: (session) => stepBy(session, 'message'),
  t: (session) => stepBy(session, 'tick'),
  e: (session) => stepBy(session, 'event'),
  '-': (session) => nudgeSpeed(session, -1),
  '+': (session) => nudgeSpeed(session, 1),
  'Shift++': (session) => nudgeSpeed(session, 1),
  '=': (session) => nudgeSpeed(session, 1),
  '?': () => openDialog('help'),
  'Shift+?': () => openDialog('help'),
  '/': showConsole,
};

function nudgeSpeed(session: RunSession, by: number): void {
  const position = positionOf(requestedSpeed(session)) + by;
  setSpeed(session, speedAt(Math.max(0, Math.min(POSITION_MAX, position))));
}
