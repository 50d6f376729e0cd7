import type { TraceEvent, TraceKind } from './Trace.ts';

/** The retained events of one branch, for observers that read the trace incrementally. */
export interface TracePast {
  /** Events with a lower `seq` have been dropped. */
  readonly droppedBefore: number;
  bySeq(seq: number): TraceEvent | undefined;
  /** Returns the kind of a retained event without materializing the event. */
  kindOf(seq: number): TraceKind | undefined;
  /**
   * True for a trace with millions of events. An observer that has already read the dropped events
   * then continues where it left off instead of rereading the retained events.
   */
  readonly isLong: boolean;
  /** Each observer's private incremental state, keyed by the observer's name. */
  readonly readings: Map<string, unknown>;
}

/** Wraps a list of consecutive events as a `TracePast`. */
export function pastOf(events: readonly TraceEvent[]): TracePast {
  const first = events[0]?.seq ?? 0;
  return {
    droppedBefore: first,
    bySeq: (seq) => events[seq - first],
    kindOf: (seq) => events[seq - first]?.kind,
    isLong: false,
    readings: new Map(),
  };
}
