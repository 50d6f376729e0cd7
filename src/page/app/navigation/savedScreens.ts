/**
 * Keeps the screens whose links have a secret. A tab reads its own copy first, so that two tabs with
 * the same address never replace each other's screen. Local storage serves new tabs and bookmarks.
 */
import { browserStorage, keysIn } from '../../store/remembered.ts';
import { isScreen, type Screen } from './Screen.ts';

const PREFIX = 'slotscope.screen.';
/** A tenth of what a site may store, so that the user's work has room. Most links need under 2,000. */
const STORED_CHARS_MAX = 500_000;
/** Browsers keep at most this many history entries for a tab. */
const SCREENS_MAX = 100;

const inMemory = new Map<string, Screen>();
const ofTab = (): Storage => sessionStorage;

/** @returns the most durable place that has accepted the screen */
export function saveScreen(id: string, screen: Screen): 'browser' | 'tab' | 'memory' {
  inMemory.set(id, screen);
  const text = JSON.stringify(screen);
  const isInTab = store(ofTab, id, text);
  if (store(browserStorage, id, text)) return 'browser';
  return isInTab ? 'tab' : 'memory';
}

export function findScreen(id: string): Screen | null {
  return inMemory.get(id) ?? read(ofTab, id) ?? read(browserStorage, id);
}

function read(open: () => Storage, id: string): Screen | null {
  try {
    const screen: unknown = JSON.parse(open().getItem(PREFIX + id) ?? 'null');
    return isScreen(screen) ? screen : null;
  } catch {
    return null;
  }
}

/** Also removes the oldest screens beyond the limits. Later IDs sort after earlier ones. */
function store(open: () => Storage, id: string, text: string): boolean {
  try {
    const storage = open();
    // If the write fails, an outdated copy must not open in place of this screen.
    storage.removeItem(PREFIX + id);
    let chars = text.length;
    for (const [at, other] of keysIn(open, PREFIX).toSorted().toReversed().entries()) {
      chars += storage.getItem(PREFIX + other)?.length ?? 0;
      if (chars > STORED_CHARS_MAX || at + 1 >= SCREENS_MAX) storage.removeItem(PREFIX + other);
    }
    storage.setItem(PREFIX + id, text);
    return true;
  } catch {
    return false;
  }
}
