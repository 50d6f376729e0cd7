/**
 * Small preferences stored in this browser. If storage is unavailable or full, they last only until
 * the page is closed. Anything that the user would miss belongs in `work/work.ts` instead.
 */

export const STORAGE_PREFIX = 'slotscope.';

/**
 * Returns the browser's local storage. It throws if the browser blocks storage, and in Node, where the
 * build and the tools import the page's stores. Node's own global `localStorage` warns when it is read.
 */
export function browserStorage(): Storage {
  return window.localStorage;
}

export function recall(key: string): unknown {
  return recallForeign(STORAGE_PREFIX + key);
}

/** Reads a value by its full key, without Slotscope's prefix. */
export function recallForeign(key: string): unknown {
  try {
    return JSON.parse(browserStorage().getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

export function remember(key: string, value: unknown): void {
  try {
    browserStorage().setItem(STORAGE_PREFIX + key, JSON.stringify(value));
  } catch {
    // Storage can fail in private windows or on a full disk. The preference is then not saved.
  }
}

/** Deletes the values whose keys match. */
export function forgetAll(keys: RegExp): void {
  for (const key of keysIn(browserStorage, STORAGE_PREFIX))
    if (keys.test(key)) browserStorage().removeItem(STORAGE_PREFIX + key);
}

/** Lists the keys that begin with a prefix, without it. Blocked storage has no keys. */
export function keysIn(open: () => Storage, prefix: string): readonly string[] {
  try {
    const storage = open();
    return Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? '')
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length));
  } catch {
    return [];
  }
}

/**
 * Returns the stored string if it is one of `allowed`, otherwise the fallback. Stored data is
 * untrusted.
 */
export function recallOneOf<T extends string>(key: string, allowed: readonly T[], fallback: T): T {
  const found = recall(key);
  return allowed.find((one) => one === found) ?? fallback;
}

/**
 * Returns the stored string, or the fallback if there is none. The string is not validated, so it
 * may be a value that this version does not know.
 */
export function recallText(key: string, fallback: string): string {
  const found = recall(key);
  return typeof found === 'string' ? found : fallback;
}
