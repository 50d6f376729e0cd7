/**
 * The causal chain from a fault to its outcome: the milestones, and the events that led to each of
 * them.
 */
import type { TraceEvent } from '../../protocol/Trace.ts';

/** Finds a trace event by its sequence number. Returns undefined if the event was dropped. */
export type BySeq = (seq: number) => TraceEvent | undefined;

/**
 * Collects the trace events on the causal chains from a fault to the milestones of its failover.
 *
 * @returns the events' sequence numbers, oldest first
 */
export function chainOf(
  fault: TraceEvent,
  milestones: readonly (TraceEvent | null | undefined)[],
  bySeq: BySeq,
): readonly number[] {
  const chain = new Set<number>();
  for (const milestone of milestones) {
    let event = milestone ?? undefined;
    while (event !== undefined && event.seq >= fault.seq && !chain.has(event.seq)) {
      chain.add(event.seq);
      event = event.cause >= 0 && event.cause < event.seq ? bySeq(event.cause) : undefined;
    }
  }
  return [...chain].toSorted((a, b) => a - b);
}
