/**
 * Tracks which optional frame data the visible panels need, and updates the subscription on the
 * host when the combined set changes.
 */
import type { ViewSubscription } from '../../protocol/messages.ts';
import { askHost } from './link.ts';
import { layoutStore } from '../layout.ts';

export type FrameSections = Partial<Omit<ViewSubscription, 'seenBy'>>;

const wants = new Set<FrameSections>();
let sent = '';

/** Registers the frame data that a visible panel needs. Returns a function that unregisters it. */
export function subscribeToSections(what: FrameSections): () => void {
  wants.add(what);
  sendSubscription();
  return () => {
    wants.delete(what);
    sendSubscription();
  };
}

/** @param isForced send even if nothing has changed, e.g. to a new host */
export function sendSubscription(isForced = false): void {
  const sum = mergeSubscriptions([...wants], layoutStore.getState().seenBy);
  const text = JSON.stringify(sum);
  if (text === sent && !isForced) return;
  sent = text;
  void askHost('view.subscribe', sum);
}

export function mergeSubscriptions(
  all: readonly FrameSections[],
  seenBy: number,
): ViewSubscription {
  const streamsOf = all.findLast((one) => one.streamsOf !== undefined)?.streamsOf;
  return {
    ...(streamsOf === undefined ? {} : { streamsOf }),
    beliefs: all.some((one) => one.beliefs),
    slots: all.some((one) => one.slots),
    packets: all.some((one) => one.packets),
    seenBy,
  };
}

layoutStore.subscribe((state, previous) => {
  if (state.seenBy !== previous.seenBy) sendSubscription();
});
