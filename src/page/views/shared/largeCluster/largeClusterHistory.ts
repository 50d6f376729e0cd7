/** A run's `LargeClusterHistory`, which is fed new events from the trace list. */
import { LargeClusterHistory } from '../../../charts/history/LargeClusterHistory.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { traceStore } from '../../../store/trace.ts';
import { largeClusterNow, clusterStatusNow } from './largeClusterNow.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';

/**
 * Time budget per animation frame for processing trace events. A long backlog of events is spread
 * over several frames, so that the page does not freeze.
 */
const FEEDING_MS = 2;

const feedOf = perRun(() => ({
  history: null as LargeClusterHistory | null,
  builtFor: '',
  /**
   * Number of trace events fed to the history, including those that the trace list has since dropped.
   */
  fed: 0,
}));

/**
 * Returns the cluster's history with no trace events applied yet, or null if the required data has
 * not arrived.
 */
export function emptyHistory(session: RunSession): LargeClusterHistory | null {
  const { setup, summary } = session.state;
  const cluster = largeClusterNow(session);
  if (setup === null || summary === null || cluster === null) return null;
  if (traceStore.get(session).list.droppedBefore === 0)
    return new LargeClusterHistory(setup, cluster);
  const fields = session.frames.latest?.nodes;
  const replaced = clusterStatusNow(session)?.replaced;
  if (fields === undefined || replaced === undefined) return null;
  const resumed = new LargeClusterHistory(setup, cluster);
  resumed.resume({ atUs: runClock(session).nowUs, fields, cuts: summary.faults, replaced });
  return resumed;
}

/** Returns the large cluster's history, or null until a run is open. */
export function largeClusterHistory(session: RunSession): LargeClusterHistory | null {
  const feed = feedOf(session);
  const run = session.state;
  const { list, epoch } = traceStore.get(session);
  const wanted = `${epoch}/${run.summary?.nodes.length}`;
  if (feed.history === null || wanted !== feed.builtFor)
    [feed.history, feed.builtFor, feed.fed] = [emptyHistory(session), wanted, 0];
  if (feed.history === null) return null;
  const untilMs = performance.now() + FEEDING_MS;
  let at = Math.max(0, feed.fed - list.dropped);
  while (at < list.events.length && performance.now() < untilMs)
    feed.history.take(list.events[at++] as TraceEvent);
  feed.fed = list.dropped + at;
  if (at === list.events.length) feed.history.evaluate();
  return feed.history;
}
