/**
 * Tracks which optional simulation data the visible panels need. When the combined set changes, it
 * tells the simulation worker what to include in its state snapshots (frames).
 */
import type { ViewSubscription } from '../../../model/protocol/ViewSubscription.ts';
import { askHost } from './link.ts';
import { isRunCovered } from '../isRunCovered.ts';
import { layoutStore } from '../layout.ts';

export type FrameSections = Partial<Omit<ViewSubscription, 'seenBy' | 'isCovered' | 'isSteady'>> & {
  /** Whether the panel needs sixty frames a second. */
  readonly isSmooth?: boolean;
};

const wants = new Set<FrameSections>();
let sent = '';

/**
 * Registers the optional simulation data that a visible panel needs. Returns a function that
 * unregisters it.
 */
export function subscribeToSections(what: FrameSections): () => void {
  wants.add(what);
  sendSubscription();
  return () => {
    wants.delete(what);
    sendSubscription();
  };
}

/**
 * @param isForced whether to send the subscription even if it has not changed, e.g. to a newly
 *   started worker
 */
export function sendSubscription(isForced = false): void {
  const sum = {
    ...mergeSubscriptions([...wants], layoutStore.getState().seenBy),
    ...(isRunCovered() && { isCovered: true, isSteady: true }),
  };
  const text = JSON.stringify(sum);
  if (text === sent && !isForced) return;
  sent = text;
  void askHost('view.subscribe', sum);
}

export function mergeSubscriptions(
  all: readonly FrameSections[],
  seenBy: number,
): ViewSubscription {
  const replicasOf = all.findLast((one) => one.replicasOf !== undefined)?.replicasOf;
  const durabilityOf = all.findLast((one) => one.durabilityOf !== undefined)?.durabilityOf;
  const gossipOf = all.findLast((one) => one.gossipOf !== undefined)?.gossipOf;
  const migrationOf = all.findLast((one) => one.migrationOf !== undefined)?.migrationOf;
  const { writesOf, alsoWritesOf = [] } = all.findLast((one) => one.writesOf !== undefined) ?? {};
  const followedWrite = all.findLast((one) => one.followedWrite !== undefined)?.followedWrite;
  const subjects = all.flatMap((one) => one.subjects ?? []);
  return {
    ...(subjects.length > 0 && { subjects }),
    ...(followedWrite === undefined ? {} : { followedWrite }),
    ...(replicasOf === undefined ? {} : { replicasOf }),
    ...(durabilityOf === undefined ? {} : { durabilityOf }),
    ...(gossipOf === undefined ? {} : { gossipOf }),
    ...(migrationOf === undefined ? {} : { migrationOf }),
    ...(writesOf === undefined ? {} : { writesOf }),
    ...(alsoWritesOf.length > 0 && { alsoWritesOf }),
    ...(all.some((one) => one.typed) && { typed: true }),
    ...(!all.some((one) => one.isSmooth) && { isSteady: true }),
    ...(all.some((one) => one.isSlowPage) && { isSlowPage: true }),
    ...(all.some((one) => one.isOnRequest) && { isOnRequest: true }),
    beliefs: all.some((one) => one.beliefs),
    slots: all.some((one) => one.slots),
    packets: all.some((one) => one.packets),
    seenBy,
  };
}

layoutStore.subscribe((state, previous) => {
  if (state.seenBy !== previous.seenBy || state.dialog !== previous.dialog) sendSubscription();
});
