/** The time range that the user has chosen for the failover timeline. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { runStore } from '../../store/run.ts';

export type TimelineMode = 'failover' | 'whole' | 'live';

export interface TimelineChoice {
  readonly mode: TimelineMode;
  /** The key of the failover to show, or null to show the most relevant failover. */
  readonly episode: string | null;
  /**
   * The start time of the newest failover when the user made this choice. If a later fault occurs,
   * the timeline switches to that fault, unless it is showing the whole run.
   */
  readonly newestUs: number;
}

export const AUTOMATIC: TimelineChoice = { mode: 'failover', episode: null, newestUs: -1 };

const choiceStore = createStore<TimelineChoice>()(() => AUTOMATIC);

runStore.subscribe(({ generation }, previous) => {
  if (generation !== previous.generation) choiceStore.setState(AUTOMATIC);
});

export function useTimelineChoice(): TimelineChoice {
  return useStore(choiceStore);
}

export function chooseTimeline(choice: TimelineChoice): void {
  choiceStore.setState(choice);
}
