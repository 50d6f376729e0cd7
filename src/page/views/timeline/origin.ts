/**
 * Finds the time from which relative times are measured: the fault at the root of the selected
 * event's causal chain, if there is one.
 */
import { formatClock, formatDelta } from '../../../model/base/formatTime.ts';
import { indexFromSeq } from '../../charts/timeline/traceChain.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import { selectionStore } from '../../store/selection.ts';
import { traceStore } from '../../store/trace.ts';
import type { RunSession } from '../../store/session/session.ts';
import { perRun } from '../../store/session/scoped.ts';

const chainOf = perRun(() => ({ cachedFor: '', cached: [] as readonly TraceEvent[] }));

/**
 * Returns the selected event and its causes, oldest first, or an empty list if none is selected.
 */
export function chosenChain(session: RunSession): readonly TraceEvent[] {
  const chain = chainOf(session);
  const { event } = selectionStore.get(session);
  const { list, epoch } = traceStore.get(session);
  if (event === null) return [];
  const wanted = `${epoch}/${event}`;
  if (wanted !== chain.cachedFor || chain.cached.length === 0) {
    chain.cached = list.causesOf(event);
    chain.cachedFor = wanted;
  }
  return chain.cached;
}

/**
 * Returns the fault that the timeline measures times from, or null to show absolute simulated time.
 * A PFAIL is caused by a missing reply and has no causing event, so for a PFAIL this returns the
 * latest earlier fault on the suspected node.
 */
export function originFault(session: RunSession): TraceEvent | null {
  const root = chosenChain(session)[0];
  if (root === undefined) return null;
  if (root.kind.startsWith('fault.')) return root;
  const { events } = traceStore.get(session).list;
  const subject = root.facts['subject'];
  for (let at = indexFromSeq(events, root.seq) - 1; at >= 0; at--) {
    const event = events[at];
    if (event?.kind.startsWith('fault.') === true && event.node === subject) return event;
  }
  return null;
}

export function originMoment(session: RunSession): number | null {
  return originFault(session)?.atUs ?? null;
}

/** Formats a time relative to the selected event's fault or, without one, as the virtual clock. */
export function timeSince(session: RunSession, atUs: number): string {
  const originUs = originMoment(session);
  return originUs === null ? formatClock(atUs) : formatDelta(atUs - originUs);
}
