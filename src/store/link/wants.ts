/**
 * Tracks which frame sections the visible panels need, and updates the host's subscription when
 * their union changes.
 */
import type { ViewWants } from '../../protocol/messages.ts';
import { askHost } from './link.ts';
import { layoutStore } from '../layout.ts';

export type Want = Partial<Omit<ViewWants, 'seenBy'>>;

const wants = new Set<Want>();
let sent = '';

/** Registers the sections that a visible panel needs. Returns a function that unregisters them. */
export function want(what: Want): () => void {
  wants.add(what);
  sendWants();
  return () => {
    wants.delete(what);
    sendWants();
  };
}

/** @param isForced send even if nothing has changed, e.g. to a new host */
export function sendWants(isForced = false): void {
  const sum = sumWants([...wants], layoutStore.getState().seenBy);
  const text = JSON.stringify(sum);
  if (text === sent && !isForced) return;
  sent = text;
  void askHost('view.subscribe', sum);
}

export function sumWants(all: readonly Want[], seenBy: number): ViewWants {
  const streamsOf = all.findLast((one) => one.streamsOf !== undefined)?.streamsOf;
  return {
    ...(streamsOf === undefined ? {} : { streamsOf }),
    beliefs: all.some((one) => one.beliefs),
    slots: all.some((one) => one.slots),
    packets: all.some((one) => one.packets),
    seenBy,
  };
}

layoutStore.subscribe((state, former) => {
  if (state.seenBy !== former.seenBy) sendWants();
});
