import { useSyncExternalStore } from 'react';

/** Returns whether a media query currently matches. */
export function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (changed) => {
      const list = matchMedia(query);
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    },
    () => matchMedia(query).matches,
  );
}

/** Phones and tablets in portrait orientation get a single column. */
export function useIsNarrow(): boolean {
  return useMedia('(max-width: 900px)');
}
