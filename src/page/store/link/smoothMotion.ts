/**
 * Decides how many frames the worker sends while the open run plays. Ten a second are enough for text,
 * and for what the compositor moves. A view that draws its own motion asks for sixty.
 */
import { subscribeToSections } from './subscriptions.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';

/** A request is valid for this long. */
const SMOOTH_MS = 600;
/** Sixty animation frames of this cost take a tenth of the main thread's time. */
const CHEAP_FRAME_MS = 1.6;

const motionOf = perWorkspace(() => ({
  requestedAtMs: -Infinity,
  unsubscribe: null as (() => void) | null,
}));
/** The time that the last animation frames took, including their layout and painting. */
const costsMs = [Infinity, Infinity, Infinity];

/** Called by each drawing whose content would jump at ten frames a second, such as a packet. */
export function requireSmoothMotion(workspace: Workspace): void {
  const motion = motionOf(workspace);
  if (!workspace.session.state.transport.playing) return;
  motion.requestedAtMs = performance.now();
  motion.unsubscribe ??= subscribeToSections(workspace, { isSmooth: true });
}

/** Called by each drawing that moves a few pixels in a frame. A slow computer ignores the request. */
export function preferSmoothMotion(workspace: Workspace): void {
  const [, medianMs = Infinity] = costsMs.toSorted((a, b) => a - b);
  if (medianMs < CHEAP_FRAME_MS) requireSmoothMotion(workspace);
}

/**
 * Called at the start of each animation frame.
 *
 * @returns whether smooth motion is still requested
 */
export function beginFrame(workspace: Workspace): boolean {
  const motion = motionOf(workspace);
  const startMs = performance.now();
  // The timer fires once the browser has rendered the frame.
  setTimeout(() => {
    costsMs.shift();
    costsMs.push(performance.now() - startMs);
  });
  if (startMs - motion.requestedAtMs < SMOOTH_MS) return true;
  motion.unsubscribe?.();
  motion.unsubscribe = null;
  return false;
}
