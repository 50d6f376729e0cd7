/**
 * What a page is told of a large run: events that many nodes have alike become the first of them, with the nodes of the
 * others. Nobody is left out, and what one node thinks of another changes in the order in which it did.
 */
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { TraceLog } from '../TraceLog.ts';
import { GROUPED_BY } from '../../protocol/groupedEvents.table.ts';

/** An event is told at most so much earlier than it happened. */
const TOGETHER_US = 500_000;

interface Fold {
  readonly first: TraceEvent;
  readonly alike: NodeIndex[];
}

/** The events about one thing. */
interface Thread {
  /** The latest fold for each way of saying something about it. */
  readonly open: Fold[];
  /** For each node, the number of the event that holds its latest word. */
  readonly heldBy: Map<NodeIndex, number>;
}

/** The events numbered `fromSeq` (inclusive) to `toSeq` (exclusive), as far as they are kept. */
export function foldAlike(log: TraceLog, fromSeq: number, toSeq: number): TraceEvent[] {
  const folds: Fold[] = [];
  const threads = new Map<number, Thread>();
  for (let seq = Math.max(fromSeq, log.droppedBefore); seq < toSeq; seq++) {
    const event = log.bySeq(seq);
    if (event === undefined) break;
    const names = GROUPED_BY[event.kind];
    // A node that ends loses its beliefs: what it says afterwards must not be told before that.
    if (names === undefined && isTurningPoint(event)) threads.clear();
    const fold =
      names === undefined ? { first: event, alike: [] } : join(threadOf(threads, event), event);
    if (fold.first === event) folds.push(fold);
  }
  return folds.map(({ first, alike }) => (alike.length > 0 ? { ...first, alike } : first));
}

function isTurningPoint({ kind }: TraceEvent): boolean {
  return kind.startsWith('fault.') || kind === 'node.exited' || kind === 'node.crashed';
}

/** Beliefs in a node, votes for it and its slots share one; the state of the cluster has its own. */
function threadOf(threads: Map<number, Thread>, event: TraceEvent): Thread {
  const about = factOf(event, GROUPED_BY[event.kind]?.[0] ?? '');
  const key = typeof about === 'number' ? about : -1;
  let thread = threads.get(key);
  if (thread === undefined) threads.set(key, (thread = { open: [], heldBy: new Map() }));
  return thread;
}

/** @returns the fold that holds the event now */
function join({ open, heldBy }: Thread, event: TraceEvent): Fold {
  const place = open.findIndex(({ first }) => isAlike(first, event));
  let fold = open[place];
  // A report changes nobody's mind, so its place among the rest does not matter.
  const isOrdered = event.kind !== 'node.reported';
  const afterSeq = isOrdered ? (heldBy.get(event.node) ?? -1) : -1;
  if (fold && event.atUs - fold.first.atUs <= TOGETHER_US && fold.first.seq >= afterSeq)
    fold.alike.push(event.node);
  else open[place < 0 ? open.length : place] = fold = { first: event, alike: [] };
  if (isOrdered) heldBy.set(event.node, fold.first.seq);
  return fold;
}

function isAlike(a: TraceEvent, b: TraceEvent): boolean {
  if (a.kind !== b.kind) return false;
  for (const name of GROUPED_BY[a.kind] ?? [])
    if (factOf(a, name) !== factOf(b, name)) return false;
  return true;
}

function factOf(event: TraceEvent, name: string): number | string | undefined {
  return name === 'node' ? event.node : event.facts[name];
}

/** What led to these events and may have been folded away: a page follows causes through them. */
export function foldedCauses(log: TraceLog, events: readonly TraceEvent[]): TraceEvent[] {
  const known = new Set(events.map(({ seq }) => seq));
  const causes: TraceEvent[] = [];
  for (const event of events) {
    let cause = known.has(event.cause) ? undefined : log.bySeq(event.cause);
    while (cause !== undefined && GROUPED_BY[cause.kind] !== undefined && !known.has(cause.seq)) {
      known.add(cause.seq);
      causes.push(cause);
      cause = log.bySeq(cause.cause);
    }
  }
  return causes;
}
