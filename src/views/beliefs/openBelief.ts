/**
 * Selects the trace event that set a cell of the matrix, which is the latest event of the row's
 * node about the column's node.
 */
import { selectEvent, selectNode } from '../../store/selection.ts';
import { runClock } from '../../store/time/runClock.ts';
import { traceStore } from '../../store/trace.ts';

const BELIEF_EVENTS: ReadonlySet<string> = new Set([
  'node.pfail',
  'node.pfailCleared',
  'node.fail',
  'node.failCleared',
  'node.handshakeDone',
  'node.met',
]);

export function openBelief(observer: number, subject: number): void {
  selectNode(observer);
  const { list } = traceStore.getState();
  for (let at = list.firstIndexAt(runClock().nowUs + 1) - 1; at >= 0; at--) {
    const event = list.events[at];
    if (event === undefined || event.node !== observer || !BELIEF_EVENTS.has(event.kind)) continue;
    if (event.facts['subject'] === subject) return selectEvent(event.seq);
  }
}
