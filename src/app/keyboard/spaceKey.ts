/**
 * Space toggles playback, as in a media player, instead of pressing the button that kept the focus
 * after a click. Enter still presses the focused button. Space keeps its default behaviour on
 * controls that need it (such as checkboxes), in text fields, menus and dialogs, and everywhere if
 * letter shortcuts are disabled.
 */
import { togglePlaying } from '../../store/actions.ts';
import { layoutStore } from '../../store/layout.ts';
import { settingsStore } from '../../store/settings.ts';
import { isTypedInto } from './isTypedInto.ts';

const KEEPS_SPACE =
  '[type="checkbox"], [type="radio"], [role="menu"], [role="dialog"], [role="listbox"], [role="switch"]';

/** @returns a function that removes the listeners */
export function listenForSpace(): () => void {
  // Listen in the capture phase, before the page's controls get the event.
  addEventListener('keydown', onDown, true);
  addEventListener('keyup', onUp, true);
  return () => {
    removeEventListener('keydown', onDown, true);
    removeEventListener('keyup', onUp, true);
  };
}

function onDown(event: KeyboardEvent): void {
  if (!isOurs(event)) return;
  take(event);
  if (!event.repeat) togglePlaying();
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

function isOurs({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean {
  if (key !== ' ' || ctrlKey || metaKey || altKey || isTypedInto(target)) return false;
  if (layoutStore.getState().dialog !== null || !settingsStore.getState().hasLetterKeys)
    return false;
  return !(target instanceof Element && target.closest(KEEPS_SPACE) !== null);
}
