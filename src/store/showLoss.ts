import { showCentreTab } from './layout.ts';
import { selectEvent } from './selection.ts';
import { traceStore } from './trace.ts';

/**
 * Opens the Clients tab, whose first sentence explains the loss, and selects the newest loss so that the timeline draws its causes.
 *
 * @param reason only losses of this kind
 */
export function showLoss(reason?: string): void {
  const lost = traceStore
    .getState()
    .list.events.findLast(
      ({ kind, facts }) =>
        kind === 'write.lost' && (reason === undefined || facts['reason'] === reason),
    );
  if (lost) selectEvent(lost.seq);
  showCentreTab('clients');
  // The tab may already be open and scrolled down, or may be rendered only in the next frame.
  requestAnimationFrame(() =>
    document.getElementById('losses')?.scrollIntoView({ block: 'nearest' }),
  );
}
