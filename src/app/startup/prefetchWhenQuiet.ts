import { isInSlowMotion, runStore } from '../../store/run.ts';
import { prefetchLazyParts } from '../../ui/lazy.tsx';

/** A user who has not clicked or typed for this long is probably reading or watching. */
const QUIET_MS = 4_000;

/**
 * Fetches the page's remaining parts. Running their code takes seconds on a slow CPU, so it waits
 * while the user clicks or types, and during slow motion.
 */
export async function prefetchWhenQuiet(): Promise<void> {
  let isActive = true;
  const listening = new AbortController();
  for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, () => (isActive = true), { capture: true, signal: listening.signal });
  const isBusy = (): boolean => isActive || isInSlowMotion(runStore.getState());
  await prefetchLazyParts(async () => {
    while (isBusy()) {
      isActive = false;
      await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
    }
  });
  listening.abort();
}
