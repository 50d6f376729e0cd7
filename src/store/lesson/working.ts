/**
 * Whether the lesson player is busy. With hundreds of nodes an operation takes seconds, and no
 * other operation is accepted in the meantime.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

export const workingStore = createStore<{ readonly isWorking: boolean }>()(() => ({
  isWorking: false,
}));

export function useIsWorking(): boolean {
  return useStore(workingStore, ({ isWorking }) => isWorking);
}
