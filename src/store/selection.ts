/** The selection of the whole page: the nodes that the person points at. Every panel shows and changes it. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { NodeIndex } from '../protocol/WorldInput.ts';

export interface SelectionState {
  /** The node that inspector, console and keys act on. */
  readonly node: NodeIndex | null;
  /** Several nodes at once (a drawn side of a partition); contains `node` when it is not empty. */
  readonly group: readonly NodeIndex[];
  /** The link between two nodes; while one is selected no node is. */
  readonly link: readonly [NodeIndex, NodeIndex] | null;
  readonly slot: number | null;
  /** `seq` of the selected trace event. */
  readonly event: number | null;
  /** Under the pointer or keyboard focus: light emphasis only. */
  readonly hoverNode: NodeIndex | null;
  /** The fault that a button proposes for one node; its key does that while nothing is selected. */
  readonly offered: Offered | null;
}

export interface Offered {
  readonly keys: string;
  readonly group: readonly [NodeIndex];
}

const NOTHING: SelectionState = {
  node: null,
  group: [],
  link: null,
  slot: null,
  event: null,
  hoverNode: null,
  offered: null,
};

export const selectionStore = createStore<SelectionState>()(() => NOTHING);

export function useSelection<T>(select: (state: SelectionState) => T): T {
  return useStore(selectionStore, select);
}

export function selectNode(node: NodeIndex | null): void {
  selectionStore.setState({ node, group: node === null ? [] : [node], link: null });
}

const clickListeners = new Set<() => void>();

/** Selects a node that the user clicked in the topology, which asks for its details too. */
export function selectClickedNode(node: NodeIndex): void {
  selectNode(node);
  for (const listener of clickListeners) listener();
}

/** @returns stops listening */
export function onNodeClick(listener: () => void): () => void {
  clickListeners.add(listener);
  return () => void clickListeners.delete(listener);
}

export function selectGroup(group: readonly NodeIndex[]): void {
  selectionStore.setState({ group, node: group[0] ?? null, link: null });
}

export function selectLink(link: readonly [NodeIndex, NodeIndex]): void {
  selectionStore.setState({ node: null, group: [], link });
}

/** The nodes that a key of the fault palette concerns, and the button that shows it. */
export function aimOf(
  { group, link, offered }: Pick<SelectionState, 'group' | 'link' | 'offered'>,
  keys: string,
): readonly NodeIndex[] {
  const isFree = group.length === 0 && link === null;
  return isFree && offered?.keys === keys ? offered.group : group;
}

/** @param node -1 = no button proposes anything */
export function offerOn(node: NodeIndex, keys: string): void {
  selectionStore.setState({ offered: node < 0 ? null : { keys, group: [node] } });
}

export function selectSlot(slot: number | null): void {
  selectionStore.setState({ slot });
}

export function selectEvent(event: number | null): void {
  selectionStore.setState({ event });
}

export function hoverNode(node: NodeIndex | null): void {
  if (selectionStore.getState().hoverNode !== node) selectionStore.setState({ hoverNode: node });
}

/** Before a node joined, or in another run, it cannot be chosen. */
export function keepSelected(nodes: number): void {
  const { node, group, link } = selectionStore.getState();
  if (link?.some((end) => end >= nodes)) selectNode(null);
  if (node !== null && node >= nodes) selectNode(null);
  else if (group.some((one) => one >= nodes)) selectGroup(group.filter((one) => one < nodes));
}

/** The offer stays: it follows from the story, which goes on telling. */
export function clearSelection(): void {
  selectionStore.setState(({ offered }) => ({ ...NOTHING, offered }), true);
}
