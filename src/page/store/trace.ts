/**
 * The page's copy of the run's trace. The list is a single mutable array outside zustand, because
 * copying up to 100,000 events on every append would be too slow. `version` signals changes to
 * React.
 */
import type { TraceEvent } from '../../model/protocol/Trace.ts';
import type { RunSession } from './session/session.ts';
import { createRunStore } from './session/scoped.ts';
import { useScopedStore } from './session/context.ts';

export class TraceList {
  /** Ordered by `seq`, and therefore by time. Must not be modified from outside this class. */
  readonly events: TraceEvent[] = [];
  /**
   * Trace events with a lower sequence number (`seq`) than this have been dropped, both here and in
   * the simulation worker.
   */
  droppedBefore = 0;
  /** The number of events that the page has dropped since the last reset. */
  dropped = 0;
  /**
   * Trace events by sequence number. In a run with many nodes, the simulation worker merges
   * equivalent events from different nodes into one. If a merged event caused an event in the list,
   * it is sent separately and is also stored here.
   */
  readonly #known = new Map<number, TraceEvent>();

  /**
   * Appends events to the trace. An event is ignored if its `seq` is not higher than that of the
   * last known event.
   */
  append(events: readonly TraceEvent[], causes: readonly TraceEvent[] = []): void {
    for (const cause of causes) if (!this.#known.has(cause.seq)) this.#known.set(cause.seq, cause);
    for (const event of events) {
      const last = this.events[this.events.length - 1];
      if (last && event.seq <= last.seq) continue;
      this.#known.set(event.seq, event);
      this.events.push(event);
    }
  }

  /** Drops the oldest events, to bound the memory used by a long run. */
  dropBefore(seq: number): void {
    if (seq === this.droppedBefore) return;
    this.droppedBefore = seq;
    const kept = this.events.findIndex((event) => event.seq >= seq);
    const count = kept < 0 ? this.events.length : kept;
    if (count === 0) return;
    this.events.splice(0, count);
    this.dropped += count;
    for (const known of this.#known.keys()) if (known < seq) this.#known.delete(known);
  }

  reset(): void {
    this.dropped = 0;
    this.events.length = 0;
    this.#known.clear();
    this.droppedBefore = 0;
  }

  /** The events up to and including a time. After a rewind, the list also holds later ones. */
  until(atUs: number): readonly TraceEvent[] {
    return this.events.slice(0, this.firstIndexAt(atUs + 1));
  }

  bySeq(seq: number): TraceEvent | undefined {
    return this.#known.get(seq);
  }

  /**
   * Returns the index of the first event at or after `atUs`, or `events.length` if there is none.
   */
  firstIndexAt(atUs: number): number {
    let low = 0;
    let high = this.events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.events[middle]?.atUs ?? 0) < atUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * Returns the event and its chain of causes, oldest first. The chain stops at a dropped or
   * unknown cause.
   */
  causesOf(seq: number): readonly TraceEvent[] {
    const chain: TraceEvent[] = [];
    let event = this.bySeq(seq);
    while (event) {
      chain.push(event);
      event = event.cause < event.seq ? this.bySeq(event.cause) : undefined;
    }
    return chain.reverse();
  }
}

export interface TraceState {
  readonly list: TraceList;
  /** Incremented on every append or reset. */
  readonly version: number;
  /** Changes only on a reset or with the run, which invalidates everything cached by `seq`. */
  readonly epoch: number;
}

export const traceStore = createRunStore<TraceState>((_session, previous) => ({
  list: new TraceList(),
  version: 0,
  epoch: (previous?.epoch ?? -1) + 1,
}));

export function useTrace<T>(select: (state: TraceState) => T): T {
  return useScopedStore(traceStore, select);
}

export function applyTrace(
  session: RunSession,
  events: readonly TraceEvent[],
  reset: boolean,
  droppedBefore: number,
  causes?: readonly TraceEvent[],
): void {
  const { list, version, epoch } = traceStore.get(session);
  if (reset) list.reset();
  list.append(events, causes);
  list.dropBefore(droppedBefore);
  if (reset || events.length > 0)
    traceStore.set(session, { version: version + 1, epoch: reset ? epoch + 1 : epoch });
}
