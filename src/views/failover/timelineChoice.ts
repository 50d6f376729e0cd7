/** The stretch of time that the user has chosen for the failover timeline. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { runStore } from '../../store/run.ts';

export type TimelineMode = 'failover' | 'whole' | 'live';

export interface TimelineChoice {
  readonly mode: TimelineMode;
  /** The key of the framed episode; null = the one that matters most. */
  readonly episode: string | null;
  /** The start of the newest episode at the time of the choice. A later fault is framed in any case, except in `whole`. */
  readonly newestUs: number;
}

export const AUTOMATIC: TimelineChoice = { mode: 'failover', episode: null, newestUs: -1 };

const choiceStore = createStore<TimelineChoice>()(() => AUTOMATIC);

runStore.subscribe(({ generation }, former) => {
  if (generation !== former.generation) choiceStore.setState(AUTOMATIC);
});

export function useTimelineChoice(): TimelineChoice {
  return useStore(choiceStore);
}

export function chooseTimeline(choice: TimelineChoice): void {
  choiceStore.setState(choice);
}
