/**
 * The signal that wakes the animation loops. It is a module of its own, because a loop depends on
 * the worker's link, which sends the signal.
 */
const listeners = new Set<() => void>();

/** Runs the draw callbacks for a short time, because something that they read may have changed. */
export function requestRedraw(): void {
  for (const listener of listeners) listener();
}

export function onRedrawRequest(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
