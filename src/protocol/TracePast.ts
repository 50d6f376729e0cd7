import type { TraceEvent, TraceKind } from './Trace.ts';

/** The retained trace events of one branch, for code that reads the trace incrementally. */
export interface TracePast {
  /** Events with a lower `seq` have been dropped. */
  readonly droppedBefore: number;
  bySeq(seq: number): TraceEvent | undefined;
  /** Returns the kind of a retained event without materializing the event. */
  kindOf(seq: number): TraceKind | undefined;
  /**
   * True for a trace with millions of events. When old events are dropped from such a trace, a
   * reader that has already scanned them continues from its position instead of rescanning the
   * retained events.
   */
  readonly isLong: boolean;
  /** The scan state of each incremental reader, keyed by the reader's name. */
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
