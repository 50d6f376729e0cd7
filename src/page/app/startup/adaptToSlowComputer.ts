import { subscribeToSections } from '../../store/link/subscriptions.ts';
import type { Workspace } from '../../store/session/session.ts';

/** A summary that takes longer than an animation frame to render interrupts the picture's motion. */
const SLOW_MS = 16;
/** The gap between the two limits keeps the page from switching back and forth. */
const FAST_MS = 8;

/**
 * Asks the worker for fewer summaries while the page is slow to render them. Call it before the
 * first render.
 *
 * @returns a function that stops measuring
 */
export function adaptToSlowComputer(workspace: Workspace): () => void {
  let costsMs = [0, 0, 0];
  let unsubscribe: (() => void) | null = null;
  const noteCost = (costMs: number): void => {
    costsMs = [...costsMs.slice(1), costMs];
    if (Math.min(...costsMs) > SLOW_MS)
      unsubscribe ??= subscribeToSections(workspace, { isSlowPage: true });
    if (Math.max(...costsMs) > FAST_MS) return;
    unsubscribe?.();
    unsubscribe = null;
  };
  return workspace.subscribe(({ summary }, previous) => {
    if (summary === previous.summary) return;
    const startMs = performance.now();
    // React renders in a microtask, which a later subscriber queues.
    queueMicrotask(() => queueMicrotask(() => noteCost(performance.now() - startMs)));
  });
}
