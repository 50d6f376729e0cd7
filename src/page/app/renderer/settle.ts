import { valueOf } from '../../../content/lessons/proposal/locateSteps.ts';
import { applyClockStep } from '../../store/link/applyTransport.ts';
import { requestRedraw } from '../../store/link/redraw.ts';
import { whenShownPartsLoaded } from '../../ui/lazy.tsx';
import { currentWords } from '../../views/shared/language/useT.ts';
import type { Workspace } from '../../store/session/session.ts';

/** A view needs a few rounds to measure its room, load its parts and ask for its data. */
const ROUNDS_MAX = 30;

/**
 * Waits until the page shows the run's present state, however slow the computer is. That is the case
 * once an animation frame has passed in which no view changed, and none asked the worker for data.
 *
 * @param holdAnimations is called whenever the page may have started an animation
 * @param onState is called when the run's state has arrived
 */
export async function settle(
  workspace: Workspace,
  holdAnimations: () => void,
  onState?: () => void,
): Promise<void> {
  let hasChanged = false;
  const observer = new MutationObserver(() => (hasChanged = true));
  observer.observe(document.body, { subtree: true, childList: true });
  try {
    for (let round = 0; round < ROUNDS_MAX; round++) {
      valueOf(await workspace.ask('view.publish', null));
      applyClockStep(workspace.session);
      const requests = workspace.link?.requests;
      if (round === 0) onState?.();
      await nextTask();
      holdAnimations();
      hasChanged = false;
      requestRedraw();
      if (!(await whenShownPartsLoaded())) throw new Error(currentWords()('notices.notLoaded'));
      await nextTask();
      holdAnimations();
      await workspace.link?.whenAnswered();
      if (!hasChanged && workspace.link?.requests === requests) return;
    }
  } finally {
    observer.disconnect();
  }
}

/** Resolves after the tasks that are already queued, among which are React's renders. */
function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(null);
  return new Promise((resolve) => (port1.onmessage = resolve)).finally(() => port1.close());
}
