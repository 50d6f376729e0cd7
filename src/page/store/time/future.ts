/**
 * The result of a what-if simulation, which the timeline shows to the right of the current time.
 */
import type { WhatIfOutcome } from '../../../model/protocol/Diagnosis.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';

export interface ShownFuture {
  /** The time at which the what-if simulation started (`atUs`), and its duration (`forUs`). */
  readonly atUs: number;
  readonly forUs: number;
  readonly events: readonly TraceEvent[];
  readonly outcome: WhatIfOutcome;
  /** A description of the simulated action. */
  readonly label: string;
}

export interface FutureState {
  readonly shown: ShownFuture | null;
  /** Incremented on every change, so that canvases know when to redraw. */
  readonly changes: number;
}

export const futureStore = createRunStore<FutureState>(() => ({ shown: null, changes: 0 }));

export function showFuture(session: RunSession, shown: ShownFuture | null): void {
  futureStore.set(session, ({ changes }) => ({ shown, changes: changes + 1 }));
}
