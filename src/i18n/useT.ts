/** The page's current language. */
import { useSyncExternalStore } from 'react';
import { translate, wordsIn, type Params, type T } from './translate.ts';

export type { T };

let spoken = 'en';
const listeners = new Set<() => void>();

/** Switches to a language whose strings are already loaded. */
export function speakIn(language: string): void {
  spoken = language;
  for (const listener of listeners) listener();
}

/** Re-renders all text after more strings have loaded. */
export function sayAgain(): void {
  speakIn(spoken);
}

/**
 * Returns the translate function of the current language, and re-renders the component when it
 * changes.
 */
export function useT(): T {
  return useSyncExternalStore(listen, currentWords);
}

function currentWords(): T {
  return wordsIn(spoken);
}

function listen(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/**
 * Translates a dynamic key, such as an error code. Returns the fallback if the key does not exist.
 */
export function sayCode(key: string, params: Params, fallback: string): string {
  return translate(spoken, key, params) ?? fallback;
}
