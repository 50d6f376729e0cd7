/** Handles keys while the timeline has the focus. */
import { spanUs } from '../../charts/time/TimeView.ts';
import { selectNode, selectionStore } from '../../store/selection.ts';
import { runClock } from '../../store/time/runClock.ts';
import { seek } from '../../store/time/seek.ts';
import { chooseRange, currentView, holdRange, panBy, zoomAtCursor } from './camera.ts';
import { seekToChosen, stepEvent, toCause, toEffect } from './followCauses.ts';
import type { RunSession } from '../../store/session/session.ts';

/** An arrow key moves the cursor by this fraction of the visible range, and farther with Shift. */
const STEP = 0.02;
const SHIFT_STEP = 0.1;

const zoomIn = (session: RunSession): void => zoomAtCursor(session, 0.8);
const zoomOut = (session: RunSession): void => zoomAtCursor(session, 1.25);

const ACTIONS: Readonly<Record<string, (session: RunSession, step: number) => void>> = {
  ArrowLeft: (session, step) => moveCursor(session, -step),
  ArrowRight: moveCursor,
  Home: (session) => scrubTo(session, 0),
  End: (session) => scrubTo(session, Infinity),
  PageUp: (session) => stepEvent(session, -1),
  PageDown: (session) => stepEvent(session, 1),
  ArrowUp: (session) => moveNode(session, -1),
  ArrowDown: (session) => moveNode(session, 1),
  w: zoomIn,
  '+': zoomIn,
  '=': zoomIn,
  s: zoomOut,
  '-': zoomOut,
  a: (session) => panBy(session, -0.15),
  d: (session) => panBy(session, 0.15),
  f: (session) => chooseRange(session, 'live'),
  '[': toCause,
  ']': toEffect,
  Enter: seekToChosen,
};

/** @returns whether the timeline used the key */
export function onTimelineKey(
  session: RunSession,
  {
    key,
    shiftKey,
  }: {
    readonly key: string;
    readonly shiftKey: boolean;
  },
): boolean {
  const action = ACTIONS[key.length === 1 ? key.toLowerCase() : key];
  action?.(session, shiftKey ? SHIFT_STEP : STEP);
  return action !== undefined;
}

/** Moves the whole page to a time, and keeps the timeline on the failover that it shows. */
export function scrubTo(session: RunSession, atUs: number): void {
  holdRange(session);
  seek(session, Math.min(atUs, runClock(session).headUs));
}

function moveCursor(session: RunSession, share: number): void {
  const view = currentView(session);
  const { cursorUs } = runClock(session);
  // A step back from a time after the range starts at its end, so that the cursor comes into view.
  scrubTo(session, (share < 0 ? Math.min(cursorUs, view.toUs) : cursorUs) + share * spanUs(view));
}

/** Selects the previous or the next node, in the order of the shards. */
function moveNode(session: RunSession, by: number): void {
  const { nodes = [], shards = [] } = session.state.summary ?? {};
  const order = [...new Set([...shards.flatMap((shard) => shard.nodes), ...nodes.keys()])];
  const at = order.indexOf(selectionStore.get(session).node ?? -1);
  selectNode(session, order[Math.min(order.length - 1, Math.max(0, at + by))] ?? null);
}
