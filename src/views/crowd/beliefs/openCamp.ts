/**
 * The index of the camp whose nodes the panel lists individually. Camps are ordered largest first.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

const store = createStore<{ readonly place: number }>()(() => ({ place: 0 }));

export function openCamp(place: number): void {
  store.setState({ place });
}

/** @param count the current number of camps; the index is clamped to the last one */
export function useOpenCamp(count: number): number {
  return useStore(store, ({ place }) => Math.min(place, count - 1));
}
