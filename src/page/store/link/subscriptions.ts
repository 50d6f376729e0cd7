/**
 * Tracks which optional simulation data the visible panels need. When the combined set changes, it
 * tells the simulation worker what to include in its state snapshots (frames).
 */
import type { ViewSubscription } from '../../../model/protocol/ViewSubscription.ts';
import { isRunCovered } from '../isRunCovered.ts';
import { selectionStore } from '../selection.ts';
import type { Workspace } from '../session/session.ts';
import { layoutStore } from '../layout.ts';
import { perWorkspace } from '../session/scoped.ts';

export type FrameSections = Partial<Omit<ViewSubscription, 'seenBy' | 'isCovered' | 'isSteady'>> & {
  /** Whether the panel needs sixty frames a second. */
  readonly isSmooth?: boolean;
};

const sectionsOf = perWorkspace(
  () => ({ wants: new Set<FrameSections>(), sent: '' }),
  (workspace) => {
    const send = (): void => sendSubscription(workspace);
    workspace.follow(selectionStore.of, (now, before) => now.seenBy !== before.seenBy && send());
    workspace.onDispose(
      layoutStore.subscribe((now, before) => now.dialog !== before.dialog && send()),
    );
  },
);

/**
 * Registers the optional simulation data that a visible panel needs. Returns a function that
 * unregisters it.
 */
export function subscribeToSections(workspace: Workspace, what: FrameSections): () => void {
  const sections = sectionsOf(workspace);
  sections.wants.add(what);
  sendSubscription(workspace);
  return () => {
    sections.wants.delete(what);
    sendSubscription(workspace);
  };
}

/**
 * @param isForced whether to send the subscription even if it has not changed, e.g. to a newly
 *   started worker
 */
export function sendSubscription(workspace: Workspace, isForced = false): void {
  const sections = sectionsOf(workspace);
  const sum = {
    ...mergeSubscriptions([...sections.wants], selectionStore.get(workspace.session).seenBy),
    ...(workspace.isInteractive && isRunCovered() && { isCovered: true, isSteady: true }),
  };
  const text = JSON.stringify(sum);
  if (text === sections.sent && !isForced) return;
  sections.sent = text;
  void workspace.ask('view.subscribe', sum);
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
