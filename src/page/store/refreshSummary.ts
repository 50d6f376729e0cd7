import { sendSubscription } from './link/subscriptions.ts';
import type { RunSession } from './session/session.ts';
import { perRun } from './session/scoped.ts';

const waitsOf = perRun(
  (): (() => void)[] => [],
  (session) => session.onDispose(() => endSummaryWaits(session)),
);

/** Resolves when the page has a summary that reflects all earlier requests, or the run has closed. */
export async function refreshSummary(session: RunSession): Promise<void> {
  // Any older summary arrives before this answer, and a subscription makes the worker send a new one.
  await session.ask('branch.list', null);
  if (session.state.isClosed) return;
  const next = new Promise<void>((resolve) => waitsOf(session).push(resolve));
  sendSubscription(session.workspace, true);
  await next;
}

/** Called for every summary, even one that equals the previous one. */
export function endSummaryWaits(session: RunSession): void {
  for (const resolve of waitsOf(session).splice(0)) resolve();
}
