import { showCentreTab, showTimelineDetails } from './layout.ts';
import { selectEvent } from './selection.ts';
import { traceStore } from './trace.ts';
import type { RunSession } from './session/session.ts';

/** Opens the Clients tab, whose first sentence explains why writes were lost. */
export function showLoss(session: RunSession): void {
  selectNewestLoss(session);
  showCentreTab(session, 'clients');
  // Scroll to the explanation in the next animation frame. The tab may already be open and scrolled
  // down, or may not be rendered until then.
  requestAnimationFrame(() =>
    document.getElementById('losses')?.scrollIntoView({ block: 'nearest' }),
  );
}

/**
 * Opens the timeline and selects the most recent write loss with the given reason, so that its
 * causes are shown.
 */
export function showLossOnLanes(session: RunSession, reason: string): void {
  selectNewestLoss(session, reason);
  showTimelineDetails();
}

function selectNewestLoss(session: RunSession, reason?: string): void {
  const lost = traceStore
    .get(session)
    .list.events.findLast(
      ({ kind, facts }) =>
        kind === 'write.lost' && (reason === undefined || facts['reason'] === reason),
    );
  if (lost) selectEvent(session, lost.seq);
}
