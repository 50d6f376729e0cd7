/** Whether the player shows the slider of the failure detection timeout. */
import type { RunSession } from './session/session.ts';
import { createRunStore } from './session/scoped.ts';

interface TimeoutSlider {
  readonly isOpen: boolean;
  /** The button that gets the focus back, or null if the search has opened the slider. */
  readonly opener: HTMLElement | null;
}

export const timeoutSliderStore = createRunStore<TimeoutSlider>(() => ({
  isOpen: false,
  opener: null,
}));

export function toggleTimeoutSlider(session: RunSession, opener: HTMLElement | null): void {
  timeoutSliderStore.set(session, ({ isOpen }) => ({ isOpen: !isOpen, opener }));
}

export function closeTimeoutSlider(session: RunSession): void {
  timeoutSliderStore.set(session, { isOpen: false, opener: null });
}
