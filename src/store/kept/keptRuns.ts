/** The store for the list of runs saved in this browser, and the actions on them. */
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
  /** Why the last change could not be saved. */
  readonly trouble: 'full' | 'forbidden' | null;
  /** The most recently deleted run. It can be restored until the page is closed. */
  readonly deleted: { readonly run: KeptRun; readonly undo: () => Promise<void> } | null;
}

const keptStore = createStore<KeptRuns>()(() => ({ runs: [], trouble: null, deleted: null }));
export const keeper = new RunKeeper(browserStorage);
const inTurn = oneAtATime();

export function useKept<T>(select: (kept: KeptRuns) => T): T {
  return useStore(keptStore, select);
}

/** Tabs announce their changes to each other on this channel. */
const CHANNEL = 'slotscope.savedRuns';

/** Why the last change failed. Reading the list successfully does not clear it. */
let changeTrouble: KeptRuns['trouble'] = null;

/** @param change if absent, the list is only reloaded, since another tab may have changed it */
export function changeKept(change?: () => Promise<void>): Promise<void> {
  return inTurn(async () => {
    if (change !== undefined) changeTrouble = await applyChange(change);
    try {
      keptStore.setState({
        runs: newestFirst(await browserStorage.list()),
        trouble: changeTrouble,
      });
    } catch {
      keptStore.setState({ trouble: changeTrouble ?? 'forbidden' });
    }
  });
}

async function applyChange(change: () => Promise<void>): Promise<KeptRuns['trouble']> {
  try {
    await change();
    const channel = new BroadcastChannel(CHANNEL);
    channel.postMessage(null);
    channel.close();
    return null;
  } catch (thrown) {
    const isFull = thrown instanceof Error && thrown.name === 'QuotaExceededError';
    // Warn only about a full quota: a user who disabled storage does not expect saving.
    if (isFull && changeTrouble === null) notify('storageFull', 'bad');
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
    if (!document.hidden) void changeKept();
  };
  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener('message', refresh);
  document.addEventListener('visibilitychange', refresh);
  return () => {
    channel.close();
    document.removeEventListener('visibilitychange', refresh);
  };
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

/** @returns null, with a notice, when the run no longer exists */
export async function fileOfKept(run: KeptRun): Promise<string | null> {
  const text = (await fileAt(run.key)) ?? (await fileOfSuccessor(run));
  if (text === null) notify('keptGone', 'bad');
  return text;
}

function fileAt(key: string): Promise<string | null> {
  return browserStorage.textOf(key).catch(() => null);
}

/** A named run that continues in another tab is stored under a new key with the same name. */
async function fileOfSuccessor({ name }: KeptRun): Promise<string | null> {
  const listed = new Set(keptStore.getState().runs.map(({ key }) => key));
  await changeKept();
  const successor = keptStore
    .getState()
    .runs.find((run) => name !== '' && run.name === name && !listed.has(run.key));
  return successor === undefined ? null : fileAt(successor.key);
}
