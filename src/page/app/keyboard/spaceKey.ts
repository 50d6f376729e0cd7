/**
 * Space toggles playback, as in a media player, even if a button kept the focus after a click. It
 * keeps its default behaviour on a button that was reached by keyboard, on controls that need it
 * (such as checkboxes), in text fields, menus and dialogs, and everywhere if letter shortcuts are
 * disabled.
 */
import { togglePlaying } from '../../store/actions.ts';
import { layoutStore } from '../../store/layout.ts';
import { settingsStore } from '../../store/settings.ts';
import { spacePressesButton, trackFocusOrigin } from '../../ui/spacePressesButton.ts';
import { isTypedInto } from './isTypedInto.ts';
import type { Workspace } from '../../store/session/session.ts';

const KEEPS_SPACE =
  '[type="checkbox"], [type="radio"], [role="menu"], [role="dialog"], [role="listbox"], [role="switch"]';

/** @returns a function that removes the listeners */
export function listenForSpace(workspace: Workspace): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  trackFocusOrigin(signal);
  // Listen in the capture phase, before the page's controls get the event.
  addEventListener('keydown', (event) => onDown(workspace, event), { capture: true, signal });
  addEventListener('keyup', onUp, { capture: true, signal });
  return () => listening.abort();
}

function onDown(workspace: Workspace, event: KeyboardEvent): void {
  if (!isOurs(event)) return;
  take(event);
  if (!event.repeat) togglePlaying(workspace.session);
}

/**
 * Suppresses the Space keyup event too, because some browsers activate the focused button on keyup.
 */
function onUp(event: KeyboardEvent): void {
  if (isOurs(event)) take(event);
}

function take(event: KeyboardEvent): void {
  event.preventDefault();
  event.stopPropagation();
}

function isOurs(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, altKey, target } = event;
  if (key !== ' ' || ctrlKey || metaKey || altKey || isTypedInto(target)) return false;
  if (spacePressesButton(event)) return false;
  if (layoutStore.getState().dialog !== null || !settingsStore.getState().hasLetterKeys)
    return false;
  return !(target instanceof Element && target.closest(KEEPS_SPACE) !== null);
}
