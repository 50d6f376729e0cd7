/**
 * Whether the headline offers to heal the network. Its button states the tested cost, so the fault
 * toolbar then hides its own.
 */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

const healOfferStore = createStore<{ readonly isOffered: boolean }>()(() => ({ isOffered: false }));

export function useHealOffer(isOffered: boolean): void {
  useEffect(() => {
    healOfferStore.setState({ isOffered });
    return () => healOfferStore.setState({ isOffered: false });
  }, [isOffered]);
}

export function useIsHealOffered(): boolean {
  return useStore(healOfferStore, (state) => state.isOffered);
}
