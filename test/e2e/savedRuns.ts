/** Reads and writes the page's IndexedDB database of saved runs directly. */
import type { Page } from '@playwright/test';

/** The contents of both object stores, by key. */
export interface SavedRunDatabase {
  readonly runs: Readonly<Record<string, unknown>>;
  readonly runFiles: Readonly<Record<string, string>>;
}

/** The page creates the database when it first needs it. Opening it here earlier would create one without stores. */
export function readDatabase(page: Page): Promise<SavedRunDatabase> {
  return page.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
    if ((await indexedDB.databases()).every(({ name }) => name !== 'slotscope'))
      return { runs: {}, runFiles: {} };
    const database = await resultOf(indexedDB.open('slotscope'));
    const read = async (name: string) => {
      const store = database.transaction(name).objectStore(name);
      const [keys, values] = await Promise.all([
        resultOf(store.getAllKeys()),
        resultOf(store.getAll()),
      ]);
      return Object.fromEntries(keys.map((key, at) => [key, values[at]]));
    };
    const contents = { runs: await read('runs'), runFiles: await read('runFiles') };
    database.close();
    return contents;
  });
}

/** Creates version 1 of the database with the given stores only, before the page has ever been opened. */
export async function createDatabase(page: Page, stores: Partial<SavedRunDatabase>): Promise<void> {
  // An empty document of the same origin, which runs none of the page's code and requests no icon.
  const body = '<link rel="icon" href="data:,">';
  await page.route('**/empty.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./empty.html');
  await page.evaluate(
    (contents) =>
      new Promise<void>((resolve) => {
        const request = indexedDB.open('slotscope', 1);
        request.addEventListener('upgradeneeded', () => {
          for (const [name, entries] of Object.entries(contents)) {
            const store = request.result.createObjectStore(name);
            for (const [key, value] of Object.entries(entries)) store.put(value, key);
          }
        });
        request.addEventListener('success', () => {
          request.result.close();
          resolve();
        });
      }),
    stores,
  );
}
