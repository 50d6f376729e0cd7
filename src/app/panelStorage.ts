/** Stores panel sizes. If the browser denies storage, the defaults are used. */
import { currentPanelName } from '../store/currentPanelName.ts';
import { recall, recallForeign, remember } from '../store/remembered.ts';

/**
 * The default storage key prefix of react-resizable-panels, which other pages on the same host may
 * also use.
 */
const LIBRARY_PREFIX = 'react-resizable-panels:';

export const panelStorage = {
  getItem(key: string): string | null {
    // The first release stored sizes under the default keys of react-resizable-panels. Fall back to
    // those keys until new sizes have been saved.
    const sizes = recall(ownKey(key)) ?? recallForeign(key);
    if (!areSizes(sizes)) return null;
    const entries = Object.entries(sizes).map(([name, size]) => [currentPanelName(name), size]);
    return JSON.stringify(Object.fromEntries(entries));
  },
  setItem(key: string, value: string): void {
    remember(ownKey(key), JSON.parse(value));
  },
};

function ownKey(key: string): string {
  return key.replace(LIBRARY_PREFIX, 'panels.');
}

/** Checks for a map of percentages by panel. Any other value would break rendering. */
function areSizes(value: unknown): value is Readonly<Record<string, number>> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.values(value).every((size) => typeof size === 'number' && size >= 0 && size <= 100);
}
