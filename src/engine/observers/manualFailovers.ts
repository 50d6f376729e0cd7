/** The manual failovers of a run, with the time of each step, read from the trace. */
import type { ManualFailover } from '../../protocol/Summary.ts';
import type { TraceEvent, TraceKind } from '../../protocol/Trace.ts';
import type { TracePast } from '../../protocol/TracePast.ts';
import type { World } from '../kernel/World.ts';
import { readTrace } from './readTrace.ts';

/**
 * Collects the trace events of manual failovers. Without Cluster the trace has no
 * `failover.ordered` event, so a FAILOVER begins with the master's write pause.
 */
class ManualFailoverEvents {
  readonly kinds = new Set<TraceKind>(['failover.ordered', ...STEPS]);
  /**
   * One event list for each manual failover. A list starts with the failover command (or with the
   * pause, if no command was traced) and holds the events that follow.
   */
  lists: TraceEvent[][] = [];

  take(event: TraceEvent): void {
    const list = this.lists.at(-1);
    const hasOrder = list?.[0]?.kind === 'failover.ordered';
    const begins =
      event.kind === 'failover.ordered' || (event.kind === 'failover.paused' && !hasOrder);
    if (!begins) return void list?.push(event);
    if (list !== undefined && isRestartedBy(list, event)) this.lists.pop();
    this.lists = [...this.lists.slice(1 - HANDOVERS_MAX), [event]];
  }
}

/**
 * Whether `event` is a second CLUSTER FAILOVER on the same replica, which restarts a manual
 * failover that has neither succeeded nor timed out.
 */
function isRestartedBy([order, ...later]: readonly TraceEvent[], event: TraceEvent): boolean {
  if (order?.kind !== 'failover.ordered' || order.node !== event.node) return false;
  const hasWon =
    order.facts['how'] === 'takeover' || timeOf(later, 'failover.won', order.node) >= 0;
  return !hasWon && event.atUs <= order.atUs + TIMEOUT_US;
}

const HANDOVERS_MAX = 50;
/**
 * The timeout of a manual failover (CLUSTER_MF_TIMEOUT). An election that starts after it belongs
 * to an automatic failover.
 */
const TIMEOUT_US = 5_000_000;

const STEPS: ReadonlySet<TraceKind> = new Set([
  'failover.paused',
  'failover.released',
  'failover.started',
  'failover.won',
  'repl.promoted',
  'role.replica',
]);

/** Lists the manual failovers, oldest first. */
export function listManualFailovers(
  { traceSeq }: World,
  past: TracePast,
): readonly ManualFailover[] {
  const begin = (): ManualFailoverEvents => new ManualFailoverEvents();
  return readTrace(past, 'handovers', traceSeq, '', begin).lists.flatMap(([first, ...later]) => {
    if (first === undefined) return [];
    return first.kind === 'failover.ordered'
      ? clusterHandover(first, later)
      : standaloneManualFailover(first, later);
  });
}

function clusterHandover(ordered: TraceEvent, later: readonly TraceEvent[]): ManualFailover {
  const how = ordered.facts['how'] as ManualFailover['how'];
  const master = Number(ordered.facts['master']);
  // Look for the end of the write pause only after this failover's pause began. A master that is
  // still paused for an earlier failover is unpaused first, and that event must be ignored.
  const pause = later.findIndex(({ kind, node }) => kind === 'failover.paused' && node === master);
  const since = pause < 0 ? [] : later.slice(pause);
  const hasStarted = timeOf(later, 'failover.started', ordered.node) <= ordered.atUs + TIMEOUT_US;
  const inTime = hasStarted ? later : [];
  return {
    how,
    master,
    replica: ordered.node,
    orderedAtUs: ordered.atUs,
    pausedAtUs: since[0]?.atUs ?? -1,
    startedAtUs: timeOf(inTime, 'failover.started', ordered.node),
    // With TAKEOVER the replica requests no votes.
    wonAtUs: how === 'takeover' ? ordered.atUs : timeOf(inTime, 'failover.won', ordered.node),
    releasedAtUs: timeOf(since, 'failover.released', master),
  };
}

/**
 * A manual failover without Cluster. There is no vote: the master promotes a replica that has
 * caught up.
 */
function standaloneManualFailover(
  paused: TraceEvent,
  later: readonly TraceEvent[],
): ManualFailover {
  const master = paused.node;
  const promoted = later.find(({ kind, node }) => kind === 'repl.promoted' && node !== master);
  return {
    how: 'plain',
    master,
    replica: promoted?.node ?? Number(paused.facts['replica']),
    orderedAtUs: paused.atUs,
    pausedAtUs: paused.atUs,
    startedAtUs: timeOf(later, 'role.replica', master),
    wonAtUs: promoted?.atUs ?? -1,
    releasedAtUs: timeOf(later, 'failover.released', master),
  };
}

/** The time of a node's first event of this kind, or -1 if there is none. */
function timeOf(events: readonly TraceEvent[], kind: TraceKind, node: number): number {
  return events.find((event) => event.kind === kind && event.node === node)?.atUs ?? -1;
}
