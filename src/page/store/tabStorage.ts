import { createJSONStorage, type PersistStorage } from 'zustand/middleware';
import { guardLeaving } from './guardLeaving.ts';

/**
 * The storage for a store that survives a reload, but that other tabs and the file of work never
 * see. While the browser refuses the store's state, it asks the user before the page is left.
 */
export function tabStorage<State>(
  reason: 'classTable' | 'assignmentForm',
  isEmpty: (state: State) => boolean,
): PersistStorage<State> {
  const open = () => createJSONStorage<State>(() => sessionStorage);
  return {
    getItem: (name) => open()?.getItem(name) ?? null,
    removeItem: (name) => open()?.removeItem(name),
    setItem(name, value) {
      try {
        if (isEmpty(value.state)) sessionStorage.removeItem(name);
        else sessionStorage.setItem(name, JSON.stringify(value));
        guardLeaving(reason, false);
      } catch {
        guardLeaving(reason, !isEmpty(value.state));
      }
    },
  };
}
