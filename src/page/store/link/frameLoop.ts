/**
 * The one requestAnimationFrame loop of a workspace. Panels register a draw callback and
 * unregister it when hidden. Other code must not start its own animation loop.
 *
 * The loop stops when nothing has changed for a while, and `requestRedraw` starts it again. While the
 * open run plays, the loop draws once for each request, unless a view needs smooth motion. It does not
 * follow a run that plays behind a dialog.
 */
import type { FrameView } from '../../../model/protocol/Frame.ts';
import { isRunCovered } from '../isRunCovered.ts';
import { notify } from '../notices.ts';
import { onRedrawRequest } from './redraw.ts';
import { beginFrame } from './smoothMotion.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';

export interface Draw {
  /**
   * @param timeMs the animation clock
   * @param serial changes whenever `frame` is a new frame
   */
  (frame: FrameView | null, timeMs: number, serial: number): void;
}

/** The time for which the loop outlasts a change. A callback may postpone its update for this long. */
const AWAKE_MS = 600;

const loopOf = perWorkspace(
  () => ({
    draws: new Set<Draw>(),
    handle: 0,
    isChanged: false,
    awakeUntilMs: 0,
    wasSuspended: false,
  }),
  wakeOnRequest,
);
/**
 * Draw callbacks that have thrown an error. Each callback's error is reported once, not on every
 * frame. A panel may replace its callback, so the last error is not reported again either.
 */
const reported = new WeakSet<Draw>();
let lastError: string | null = null;

function wakeOnRequest(workspace: Workspace): void {
  const loop = loopOf(workspace);
  // One more turn lets the views stop their animations.
  const stop = onRedrawRequest(
    () => (loop.wasSuspended && isSuspended(workspace)) || wake(workspace),
  );
  workspace.onDispose(stop);
  workspace.onDispose(() => loop.draws.clear());
}

/** @returns a function that unregisters the callback */
export function onFrame(workspace: Workspace, draw: Draw): () => void {
  const loop = loopOf(workspace);
  loop.draws.add(draw);
  wake(workspace);
  return () => loop.draws.delete(draw);
}

function wake(workspace: Workspace): void {
  const loop = loopOf(workspace);
  loop.isChanged = true;
  if (loop.handle === 0 && loop.draws.size > 0)
    loop.handle = requestAnimationFrame((timeMs) => turn(workspace, timeMs));
}

function isSuspended(workspace: Workspace): boolean {
  return workspace.session.state.transport.playing && isRunCovered();
}

function turn(workspace: Workspace, timeMs: number): void {
  const loop = loopOf(workspace);
  if (loop.isChanged) loop.awakeUntilMs = timeMs + AWAKE_MS;
  loop.isChanged = false;
  loop.wasSuspended = isSuspended(workspace);
  const isContinuous = beginFrame(workspace) || !workspace.session.state.transport.playing;
  const isAwake =
    isContinuous && !loop.wasSuspended && loop.draws.size > 0 && timeMs < loop.awakeUntilMs;
  loop.handle = isAwake ? requestAnimationFrame((timeMs) => turn(workspace, timeMs)) : 0;
  for (const draw of loop.draws) {
    try {
      draw(workspace.session.frames.latest, timeMs, workspace.session.frames.serial);
    } catch (thrown) {
      // Catch the error here, because React error boundaries do not cover animation frame callbacks
      // and the remaining panels must still be drawn.
      report(draw, thrown);
    }
  }
}

function report(draw: Draw, thrown: unknown): void {
  if (reported.has(draw)) return;
  reported.add(draw);
  const text = thrown instanceof Error ? thrown.message : String(thrown);
  if (text === lastError) return;
  lastError = text;
  reportError(thrown);
  notify('problem', 'bad', { text }, text);
}

/**
 * Registers a per-frame callback that needs only the animation clock.
 *
 * @returns a function that unregisters the callback
 */
export function onTick(workspace: Workspace, draw: (timeMs: number) => void): () => void {
  return onFrame(workspace, (_frame, timeMs) => draw(timeMs));
}
