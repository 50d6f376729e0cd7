import { vi } from 'vitest';

/** Gives the page's stores this local storage, until `vi.unstubAllGlobals`. */
export function stubLocalStorage(localStorage: Partial<Storage>): void {
  vi.stubGlobal('window', { localStorage });
}
