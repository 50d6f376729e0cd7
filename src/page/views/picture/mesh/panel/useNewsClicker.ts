/** While presenting, a clicker steps through the news of the mesh. */
import { useEffect } from 'react';
import { layoutStore, useLayout } from '../../../../store/layout.ts';
import { listenForKeys } from '../../../../ui/listenForKeys.ts';
import { showNextNews, showPreviousNews } from './followMessage.ts';
import { useCanStep } from './NextNews.tsx';
import type { RunSession } from '../../../../store/session/session.ts';
import { useSession } from '../../../../store/session/context.ts';

const OWN_PAGE_KEYS = 'input, textarea, select, [data-editor], [role="menu"], [role="dialog"]';

export function useNewsClicker(): void {
  const session = useSession();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isActive = useCanStep() && isPresenting;
  useEffect(() => (isActive ? listenForClicker(session) : undefined), [session, isActive]);
}

function listenForClicker(session: RunSession): () => void {
  let passedOn: Event | null = null;
  // Without further news, the key does what it does in the other tabs.
  const goOn = async (): Promise<void> => {
    if (await showNextNews(session)) return;
    passedOn = new KeyboardEvent('keydown', { key: 'PageDown', cancelable: true });
    dispatchEvent(passedOn);
  };
  const steps: Readonly<Record<string, () => Promise<unknown>>> = {
    PageDown: goOn,
    PageUp: () => showPreviousNews(session),
  };
  // Each step begins where the previous one has ended.
  let queue: Promise<unknown> = Promise.resolve();
  return listenForKeys((event) => {
    const step = steps[event.key];
    const isOurs = event !== passedOn && layoutStore.getState().dialog === null;
    if (!isOurs || step === undefined) return undefined;
    // Presses that were waiting for a fruitless search must not repeat the main button's action.
    const before = passedOn;
    const run = (): unknown => passedOn === before && step();
    return () => (queue = queue.then(run, run));
  }, OWN_PAGE_KEYS);
}
