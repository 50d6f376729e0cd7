import type { RunSession } from './session/session.ts';

/** Resolves when the simulation next reports its state, or when no report can follow. */
export function nextSummary(session: RunSession): Promise<void> {
  return new Promise((resolve) => {
    const stop = session.subscribe(({ summary, phase, isClosed }, before) => {
      if (summary === before.summary && phase === before.phase && !isClosed) return;
      stop();
      resolve();
    });
  });
}
