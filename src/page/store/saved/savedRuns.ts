/** The store for the list of runs saved in this browser, and the actions on them. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { notify } from '../notices.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { browserStorage } from './browserStorage.ts';
import type { SavedRun } from './SavedRun.ts';
import { newestFirst, RunSaver } from './RunSaver.ts';

export interface SavedRuns {
  /** The saved runs, newest first. */
  readonly runs: readonly SavedRun[];
  /**
   * Why the last change could not be saved: the browser's storage is full or disabled. Null if it
   * succeeded.
   */
  readonly storageError: 'full' | 'forbidden' | null;
  /** The most recently deleted run. It can be restored until the page is closed. */
  readonly deleted: { readonly run: SavedRun; readonly undo: () => Promise<void> } | null;
}

const savedRunsStore = createStore<SavedRuns>()(() => ({
  runs: [],
  storageError: null,
  deleted: null,
}));
export const saver = new RunSaver(browserStorage);
const inTurn = oneAtATime();

export function useKept<T>(select: (kept: SavedRuns) => T): T {
  return useStore(savedRunsStore, select);
}

/** Tabs announce their changes to each other on this channel. */
const CHANNEL = 'slotscope.savedRuns';

/**
 * Why the last change to the saved runs failed. Reading the list successfully does not clear this
 * error.
 */
let lastStorageError: SavedRuns['storageError'] = null;

/**
 * @param change the change to apply to the saved runs; if absent, the list is only reloaded, since
 *   another tab may have changed it
 */
export function changeSavedRuns(change?: () => Promise<void>): Promise<void> {
  return inTurn(async () => {
    if (change !== undefined) lastStorageError = await applyChange(change);
    try {
      savedRunsStore.setState({
        runs: newestFirst(await browserStorage.list()),
        storageError: lastStorageError,
      });
    } catch {
      savedRunsStore.setState({ storageError: lastStorageError ?? 'forbidden' });
    }
  });
}

async function applyChange(change: () => Promise<void>): Promise<SavedRuns['storageError']> {
  try {
    await change();
    const channel = new BroadcastChannel(CHANNEL);
    channel.postMessage(null);
    channel.close();
    return null;
  } catch (thrown) {
    const isFull = thrown instanceof Error && thrown.name === 'QuotaExceededError';
    return isFull ? 'full' : 'forbidden';
  }
}

/**
 * Reloads the list when another tab has changed it. Also reloads when this tab becomes visible,
 * because a frozen tab misses messages.
 *
 * @returns a function that unsubscribes
 */
export function followOtherTabs(): () => void {
  const refresh = (): void => {
    if (!document.hidden) void changeSavedRuns();
  };
  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener('message', refresh);
  document.addEventListener('visibilitychange', refresh);
  return () => {
    channel.close();
    document.removeEventListener('visibilitychange', refresh);
  };
}

export function renameKept({ key }: SavedRun, name: string): Promise<void> {
  return changeSavedRuns(() => saver.rename(key, name));
}

export function deleteKept(run: SavedRun): Promise<void> {
  return changeSavedRuns(async () => {
    const bringBack = await saver.delete(run);
    const undo = (): Promise<void> =>
      changeSavedRuns(async () => {
        await bringBack();
        savedRunsStore.setState({ deleted: null });
      });
    savedRunsStore.setState({ deleted: { run, undo } });
  });
}

/** @returns null, with a notice, when the run no longer exists */
export async function fileOfSavedRun(run: SavedRun): Promise<string | null> {
  const text = await browserStorage.textOf(run.key).catch(() => null);
  if (text === null) notify('keptGone', 'bad');
  return text;
}
