import { holdKeys, isTextBox } from '../../store/heldKeys.ts';
import { layoutStore, type LayoutState } from '../../store/layout.ts';
import { nodeFactsStore } from '../../store/nodeFacts.ts';
import { whenShownPartsLoaded } from '../../ui/lazy.tsx';
import { releaseFirstKeys } from '../startup/firstWorker.ts';
import type { Workspace } from '../../store/session/session.ts';

/**
 * Replays the keys of the first moments once the first run is shown. From then on, the keys that are
 * typed into the search or into redis-cli wait until that part has loaded. They would otherwise be lost,
 * or act as shortcuts.
 *
 * @returns a function that stops doing so
 */
export function holdKeysWhileLoading(workspace: Workspace): () => void {
  const stops = [
    workspace.subscribe(() => releaseWhenShown(workspace)),
    workspace.follow(nodeFactsStore.of, () => releaseWhenShown(workspace)),
    layoutStore.subscribe((layout, before) => {
      if (hasOpenedField(layout, before)) void holdUntilLoaded();
    }),
  ];
  releaseWhenShown(workspace);
  return () => stops.forEach((stop) => stop());
}

function releaseWhenShown(workspace: Workspace): void {
  const { phase, summary } = workspace.session.state;
  if (phase === 'loading') return;
  // An empty lab has no node whose facts could arrive.
  const isShown =
    summary?.nodes.length === 0 || nodeFactsStore.get(workspace.session).facts.length > 0;
  if (phase !== 'running') releaseFirstKeys(false);
  else if (summary !== null && isShown) releaseFirstKeys(true);
}

function hasOpenedField(layout: LayoutState, before: LayoutState): boolean {
  const hasOpened = (isOpen: (state: LayoutState) => boolean): boolean =>
    isOpen(layout) && !isOpen(before);
  return (
    hasOpened(({ dialog }) => dialog === 'palette') ||
    hasOpened(({ openDocks }) => openDocks.includes('console')) ||
    hasOpened(({ sheetTab }) => sheetTab === 'console')
  );
}

async function holdUntilLoaded(): Promise<void> {
  const release = holdKeys(({ target }) => !isTextBox(target));
  release(await whenShownPartsLoaded());
}
