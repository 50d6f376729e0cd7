/** The runs that this browser keeps, as the page lists them, and what can be done with them. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { notify } from '../notices.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { browserStorage } from './browserStorage.ts';
import type { KeptRun } from './KeptRun.ts';
import { newestFirst, RunKeeper } from './RunKeeper.ts';

export interface KeptRuns {
  /** Newest first. */
  readonly runs: readonly KeptRun[];
  /** Why the last change was not kept. */
  readonly trouble: 'full' | 'forbidden' | null;
  /** The run that was deleted last, until it is brought back or the page is left. */
  readonly deleted: { readonly run: KeptRun; readonly undo: () => Promise<void> } | null;
}

const keptStore = createStore<KeptRuns>()(() => ({ runs: [], trouble: null, deleted: null }));
export const keeper = new RunKeeper(browserStorage);
const inTurn = oneAtATime();

export function useKept<T>(select: (kept: KeptRuns) => T): T {
  return useStore(keptStore, select);
}

/** @param change absent: the list is only read again, since another tab may have changed it */
export function changeKept(change?: () => Promise<void>): Promise<void> {
  return inTurn(async () => {
    try {
      await change?.();
      const runs = newestFirst(await browserStorage.list());
      keptStore.setState(change === undefined ? { runs } : { runs, trouble: null });
    } catch (thrown) {
      const isFull = thrown instanceof Error && thrown.name === 'QuotaExceededError';
      // Who has forbidden storage knows it; who has run out of it believes that all is kept.
      if (isFull && keptStore.getState().trouble === null) notify('storageFull', 'bad');
      keptStore.setState({ trouble: isFull ? 'full' : 'forbidden' });
    }
  });
}

export function renameKept({ key }: KeptRun, name: string): Promise<void> {
  return changeKept(() => keeper.rename(key, name));
}

export function deleteKept(run: KeptRun): Promise<void> {
  return changeKept(async () => {
    const bringBack = await keeper.delete(run);
    const undo = (): Promise<void> =>
      changeKept(async () => {
        await bringBack();
        keptStore.setState({ deleted: null });
      });
    keptStore.setState({ deleted: { run, undo } });
  });
}

/** @returns null when it is gone, which is said */
export async function fileOfKept({ key }: KeptRun): Promise<string | null> {
  const text = await browserStorage.textOf(key).catch(() => null);
  if (text === null) notify('keptGone', 'bad');
  return text;
}
