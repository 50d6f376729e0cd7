import { flushSync } from 'react-dom';
import { selectGroup, selectionStore, selectNode } from '../../../store/selection.ts';
import type { RunSession } from '../../../store/session/session.ts';

/**
 * Selects a node of a large cluster and focuses its button, which is rendered only after the node
 * is selected.
 */
export function chooseNode(session: RunSession, node: number | null, isAdding = false): void {
  if (node === null) return selectNode(session, null);
  const { group } = selectionStore.get(session);
  const added = group.includes(node) ? group.filter((one) => one !== node) : [...group, node];
  if (isAdding) return selectGroup(session, added);
  flushSync(() => selectNode(session, node));
  document.querySelector<HTMLElement>(`[data-node="${node}"]`)?.focus({ preventScroll: true });
}
