/** What became of a copy of the run, while the timeline shows it to the right of now. */
import { createStore } from 'zustand/vanilla';
import type { TraceEvent } from '../../protocol/Trace.ts';

export interface ShownFuture {
  /** The copy was made at this moment of the run, and watched for so long. */
  readonly atUs: number;
  readonly forUs: number;
  readonly events: readonly TraceEvent[];
  /** What was done to it, in words. */
  readonly label: string;
}

export interface FutureState {
  readonly shown: ShownFuture | null;
  /** Tells drawings that they are stale. */
  readonly changes: number;
}

export const futureStore = createStore<FutureState>()(() => ({ shown: null, changes: 0 }));

export function showFuture(shown: ShownFuture | null): void {
  futureStore.setState(({ changes }) => ({ shown, changes: changes + 1 }));
}
