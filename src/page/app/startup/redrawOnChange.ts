import { requestRedraw } from '../../store/link/redraw.ts';
import { sendSubscription } from '../../store/link/subscriptions.ts';
import { layoutStore } from '../../store/layout.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';
import { selectionStore } from '../../store/selection.ts';
import { cursorStore } from '../../store/time/cursor.ts';
import { futureStore } from '../../store/time/future.ts';
import { onPaletteChange } from '../../ui/palette.ts';
import type { Workspace } from '../../store/session/session.ts';

/** A view may keep the effect of these events to itself, as a canvas does with its zoom. */
const EVENTS = [
  'pointermove',
  'pointerup',
  'keydown',
  'click',
  'input',
  'wheel',
  'scroll',
  'resize',
];

/** Wakes the animation loop for every change that does not come from a worker. */
export function redrawOnChange(workspace: Workspace): void {
  layoutStore.subscribe(requestRedraw);
  lessonStore.subscribe(workspace, requestRedraw);
  workspace.follow(selectionStore.of, requestRedraw);
  workspace.follow(cursorStore.of, requestRedraw);
  workspace.follow(futureStore.of, requestRedraw);
  workspace.subscribe(({ transport }) => transport.playing || requestRedraw());
  for (const type of EVENTS)
    addEventListener(type, requestRedraw, { capture: true, passive: true });
  onPaletteChange(requestRedraw);
  document.addEventListener('visibilitychange', () => sendSubscription(workspace));
}
