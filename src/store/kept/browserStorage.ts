/** Kept runs in IndexedDB, which has room for runs with recorded traffic. Listing them reads no file. */
import type { KeptRun, RunStorage } from './KeptRun.ts';

const DATABASE = 'slotscope';
const CARDS = 'runs';
const FILES = 'runFiles';

let opened: Promise<IDBDatabase> | null = null;

export const browserStorage: RunStorage = {
  async list() {
    const all = await transact('readonly', (stores) => stores.objectStore(CARDS).getAll());
    return (all.result as readonly unknown[]).filter(isKeptRun);
  },
  async textOf(key) {
    const { result } = await transact('readonly', (stores) => stores.objectStore(FILES).get(key));
    return typeof result === 'string' ? result : null;
  },
  change: ({ put, text, remove = [] }) =>
    transact('readwrite', (stores) => {
      for (const key of remove)
        for (const name of [CARDS, FILES]) stores.objectStore(name).delete(key);
      if (put !== undefined) stores.objectStore(CARDS).put(put, put.key);
      if (put !== undefined && text !== undefined) stores.objectStore(FILES).put(text, put.key);
    }),
};

async function transact<T>(
  mode: IDBTransactionMode,
  work: (stores: IDBTransaction) => T,
): Promise<T> {
  const stores = (await (opened ??= open())).transaction([CARDS, FILES], mode);
  return new Promise((resolve, reject) => {
    let done: T;
    stores.addEventListener('complete', () => resolve(done));
    stores.addEventListener('abort', () => reject(stores.error ?? new Error('aborted')));
    try {
      done = work(stores);
      // A tab that is being closed has no later turn in which this would happen by itself.
      stores.commit();
    } catch (thrown) {
      stores.abort();
      reject(thrown instanceof Error ? thrown : new Error(String(thrown)));
    }
  });
}

function open(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(DATABASE);
    request.addEventListener('upgradeneeded', () => {
      for (const name of [CARDS, FILES]) request.result.createObjectStore(name);
    });
    request.addEventListener('error', () => reject(request.error ?? new Error('refused')));
    request.addEventListener('success', () => {
      const database = request.result;
      // Somebody clears the site's data, or a later version wants other stores.
      for (const event of ['close', 'versionchange'])
        database.addEventListener(event, () => {
          database.close();
          opened = null;
        });
      resolve(database);
    });
  });
}

/** Storage is data from outside. */
function isKeptRun(found: unknown): found is KeptRun {
  const { key, name, scenario, atUs, keptAtMs, miniature } = (found ?? {}) as Partial<KeptRun>;
  return (
    [key, name, scenario].every((text) => typeof text === 'string') &&
    [atUs, keptAtMs].every(Number.isFinite) &&
    Array.isArray(miniature?.lanes)
  );
}
