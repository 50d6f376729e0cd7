/** Whether the player shows the slider of the failure detection timeout. */
import { createStore } from 'zustand/vanilla';
import { runStore } from './run.ts';

interface TimeoutSlider {
  readonly isOpen: boolean;
  /** The button that gets the focus back, or null if the search has opened the slider. */
  readonly opener: HTMLElement | null;
}

export const timeoutSliderStore = createStore<TimeoutSlider>()(() => ({
  isOpen: false,
  opener: null,
}));

runStore.subscribe(({ generation }, previous) => {
  if (generation !== previous.generation) closeTimeoutSlider();
});

export function toggleTimeoutSlider(opener: HTMLElement | null): void {
  timeoutSliderStore.setState(({ isOpen }) => ({ isOpen: !isOpen, opener }));
}

export function closeTimeoutSlider(): void {
  timeoutSliderStore.setState({ isOpen: false, opener: null });
}
