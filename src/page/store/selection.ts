/** The selection of a run's nodes. Every panel displays it and can change it. */
import { isRemoved } from '../../model/protocol/deployment.ts';
import type { NodeSummary } from '../../model/protocol/Summary.ts';
import type { NodeIndex } from '../../model/protocol/WorldInput.ts';
import type { RunSession, Workspace } from './session/session.ts';
import { createRunStore, perWorkspace, type ScopedStore } from './session/scoped.ts';
import { endNotice } from './notices.ts';
import { useScopedStore } from './session/context.ts';

export interface SelectionState {
  /** The node that the inspector, the console and keyboard shortcuts act on. */
  readonly node: NodeIndex | null;
  /**
   * All selected nodes, such as one side of a partition that the user has drawn. Unless the list is
   * empty, it includes `node`.
   */
  readonly group: readonly NodeIndex[];
  /** The selected link between two nodes. While a link is selected, no node is selected. */
  readonly link: readonly [NodeIndex, NodeIndex] | null;
  readonly slot: number | null;
  /** The sequence number (`seq`) of the selected trace event. */
  readonly event: number | null;
  /** The node under the pointer or with keyboard focus. It is only lightly highlighted. */
  readonly hoverNode: NodeIndex | null;
  /**
   * The fault and target node that a button in the status headline currently suggests. While no
   * node is selected, that fault's keyboard shortcut applies to the suggested node.
   */
  readonly offered: SuggestedFault | null;
  /** The node whose view the topology and the slot map show, or `ACTUAL_STATE`. */
  readonly seenBy: NodeIndex;
}

export interface SuggestedFault {
  readonly keys: string;
  readonly group: readonly [NodeIndex];
}

/** The `seenBy` value that shows the actual state instead of one node's view. */
export const ACTUAL_STATE = -1;

const NOTHING: SelectionState = {
  seenBy: ACTUAL_STATE,
  node: null,
  group: [],
  link: null,
  slot: null,
  event: null,
  hoverNode: null,
  offered: null,
};

export const selectionStore: ScopedStore<RunSession, SelectionState> =
  createRunStore<SelectionState>(
    () => NOTHING,
    (session) =>
      selectionStore.subscribe(session, ({ group, link }, previous) => {
        if (group !== previous.group || link !== previous.link) endNotice('action');
      }),
  );

export function useSelection<T>(select: (state: SelectionState) => T): T {
  return useScopedStore(selectionStore, select);
}

export function selectNode(session: RunSession, node: NodeIndex | null): void {
  selectionStore.set(session, { node, group: node === null ? [] : [node], link: null });
}

const clickListenersOf = perWorkspace(() => new Set<() => void>());

/**
 * Selects a node that the user clicked in the topology or the node list, and notifies the listeners that show its
 * details.
 */
export function selectClickedNode(session: RunSession, node: NodeIndex): void {
  selectNode(session, node);
  for (const listener of clickListenersOf(session.workspace)) listener();
}

/** @returns a function that unsubscribes */
export function onNodeClick(workspace: Workspace, listener: () => void): () => void {
  clickListenersOf(workspace).add(listener);
  return () => void clickListenersOf(workspace).delete(listener);
}

export function selectGroup(session: RunSession, group: readonly NodeIndex[]): void {
  selectionStore.set(session, { group, node: group[0] ?? null, link: null });
}

export function selectLink(session: RunSession, link: readonly [NodeIndex, NodeIndex]): void {
  selectionStore.set(session, { node: null, group: [], link });
}

/** Returns the nodes that a fault's keyboard shortcut or toolbar button would act on. */
export function targetsOf(
  { group, link, offered }: Pick<SelectionState, 'group' | 'link' | 'offered'>,
  keys: string,
): readonly NodeIndex[] {
  const isFree = group.length === 0 && link === null;
  return isFree && offered?.keys === keys ? offered.group : group;
}

/** @param node the suggested node, or -1 to clear the suggestion */
export function suggestFaultOn(session: RunSession, node: NodeIndex, keys: string): void {
  selectionStore.set(session, { offered: node < 0 ? null : { keys, group: [node] } });
}

export function showViewOf(session: RunSession, seenBy: NodeIndex): void {
  selectionStore.set(session, { seenBy });
}

export function selectSlot(session: RunSession, slot: number | null): void {
  selectionStore.set(session, { slot });
}

export function selectEvent(session: RunSession, event: number | null): void {
  selectionStore.set(session, { event });
}

export function hoverNode(session: RunSession, node: NodeIndex | null): void {
  if (selectionStore.get(session).hoverNode !== node)
    selectionStore.set(session, { hoverNode: node });
}

/**
 * Deselects nodes that have been removed or do not exist, as after a rewind to before they joined.
 */
export function keepSelected(
  session: RunSession,
  nodes: readonly Pick<NodeSummary, 'membership'>[],
): void {
  const { node, group, link } = selectionStore.get(session);
  const isGone = (one: NodeIndex): boolean => one >= nodes.length || isRemoved(nodes[one]);
  if (link?.some(isGone) || (node !== null && isGone(node))) selectNode(session, null);
  else if (group.some(isGone))
    selectGroup(
      session,
      group.filter((one) => !isGone(one)),
    );
}

/**
 * Clears the selection. The suggested fault and the viewed node are not part of it.
 */
export function clearSelection(session: RunSession): void {
  selectionStore.set(session, ({ offered, seenBy }) => ({ ...NOTHING, offered, seenBy }));
}
