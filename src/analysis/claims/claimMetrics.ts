/** Figures that a lesson's sentences show and its claims measure: each is read from the run, none is written down. */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { ClusterFailover, FailoverAnatomy } from '../../protocol/Summary.ts';
import type { TraceEvent, TraceKind } from '../../protocol/Trace.ts';
import type { RunFacts } from '../../protocol/claims/RunFacts.ts';
import type { ClaimMetricName } from '../../protocol/claims/metricNames.table.ts';
import { outageDuringUs, recoveryUs } from '../outcome.ts';

export interface ClaimMetric {
  /** `us`: a span of time. */
  readonly unit: 'us' | 'count' | 'bytes';
  /** Null = not known (yet). */
  readonly read: (facts: RunFacts) => number | null;
}

export const CLAIM_METRICS = {
  /** How long a node waits for an answer before it suspects anybody. */
  timeout: { unit: 'us', read: timeoutUs },
  /** How long clients were not served during the last failover. */
  outage: {
    unit: 'us',
    read: (facts) => {
      const failover = lastFailover(facts);
      return failover && outageDuringUs(facts.summary, failover);
    },
  },
  /** From the fault to the first suspicion. */
  silence: { unit: 'us', read: silenceUs },
  /** From then to the first acknowledged write. */
  rest: {
    unit: 'us',
    read: (facts) => {
      const failover = lastFailover(facts);
      const totalUs = failover && recoveryUs(failover);
      const silentUs = silenceUs(facts);
      return totalUs === null || silentUs === null ? null : totalUs - silentUs;
    },
  },
  /** How long the replica that planned an election last chose to wait before it. */
  delay: { unit: 'us', read: (facts) => inUs(factOf(facts, 'failover.scheduled', 'delayMs')) },
  votes: { unit: 'count', read: (facts) => lastFailover(facts)?.votes ?? null },
  /** From the request to the majority. */
  vote: {
    unit: 'us',
    read: (facts) => {
      const won = lastEvent(facts, 'failover.won');
      const started = won && lastEvent(facts, 'failover.started', won.node);
      return won && started ? won.atUs - started.atUs : null;
    },
  },
  /** Failovers that ended with a new master. */
  replaced: {
    unit: 'count',
    read: ({ summary }) => summary.failovers.filter(({ outcome }) => outcome === 'won').length,
  },
  /** Masters that have failed, and are not replaced yet. */
  waiting: {
    unit: 'count',
    read: ({ summary }) => summary.failovers.filter(({ outcome }) => outcome === 'running').length,
  },
  /** Masters that have to suspect a node before it is FAIL. */
  quorum: { unit: 'count', read: (facts) => clusterFailover(facts)?.reportsNeeded ?? null },
  /** Since the first node called the master of the last failover FAIL. */
  sinceFail: {
    unit: 'us',
    read: (facts) => {
      const failAtUs = clusterFailover(facts)?.failAtUs ?? -1;
      return failAtUs < 0 ? null : facts.summary.nowUs - failAtUs;
    },
  },
  /** PINGs and PONGs a second of all nodes together, since the run began. */
  heartbeats: { unit: 'count', read: heartbeatsPerSecond },
  /** The size of one of them. */
  heartbeat: { unit: 'bytes', read: ({ summary }) => summary.bus?.heartbeatBytes ?? null },
  /** What they come to for each node, in a second. */
  gossip: {
    unit: 'bytes',
    read: (facts) => {
      const { bus, nodes } = facts.summary;
      const perSecond = heartbeatsPerSecond(facts);
      return bus && perSecond !== null
        ? Math.round((perSecond * bus.heartbeatBytes) / nodes.length)
        : null;
    },
  },
  /** Shards whose clients' last command was answered. */
  served: {
    unit: 'count',
    read: ({ summary }) => summary.clients.shardOk.filter((ok) => ok === 1).length,
  },
  /** The same, of those that are not. */
  unserved: {
    unit: 'count',
    read: ({ summary }) => summary.clients.shardOk.filter((ok) => ok === 0).length,
  },
  /** Shards of this run's slots: what each master has of the 16384. */
  share: { unit: 'count', read: ({ setup }) => Math.floor(SLOT_COUNT / Math.max(1, setup.shards)) },
  /** Sent for the last partial resync. */
  bytes: { unit: 'bytes', read: (facts) => factOf(facts, 'repl.continue', 'bytes') },
  /** The offset that a replica asked for last. */
  offset: { unit: 'count', read: (facts) => factOf(facts, 'repl.psyncSent', 'offset') },
  backlog: {
    unit: 'bytes',
    read: ({ setup }) => sizeOf(setup.config['repl-backlog-size'] ?? '1mb'),
  },
  /** Answers to clients in the last full second. */
  rate: { unit: 'count', read: ({ summary }) => summary.clients.okPerSecond },
  /** Programs of operators that are at work. */
  programs: {
    unit: 'count',
    read: ({ summary }) => summary.operators.filter(({ state }) => state !== 'ended').length,
  },
  /** Slots that the last of them set out to move and has not. */
  left: {
    unit: 'count',
    read: ({ summary }) => {
      const program = summary.operators.findLast(({ transfers }) => transfers.length > 0);
      if (program === undefined) return null;
      const all = program.transfers.reduce((sum, { first, last }) => sum + last - first + 1, 0);
      return all - program.done;
    },
  },
  /** Commands of clients that were answered, and those that were sent elsewhere. */
  ok: { unit: 'count', read: ({ summary }) => summary.clients.ok },
  moved: { unit: 'count', read: ({ summary }) => summary.clients.moved },
  asked: { unit: 'count', read: ({ summary }) => summary.clients.ask },
  stale: { unit: 'count', read: ({ summary }) => summary.ledger.staleReads },
  latency: { unit: 'us', read: ({ summary }) => summary.clients.latencyP50Us },
  /** From the first client that failed to the first that did not. */
  waited: { unit: 'us', read: (facts) => inUs(factOf(facts, 'client.recovered', 'outageMs')) },
  /** Slots that are on their way. */
  open: { unit: 'count', read: ({ summary }) => summary.openSlots.length },
  /** Since the lesson's opening moment. */
  elapsed: { unit: 'us', read: ({ summary, sinceUs }) => summary.nowUs - sinceUs },
  /** Writes at risk, and those that their master has not passed to a replica for more than a second. */
  unreplicated: { unit: 'count', read: ({ summary }) => summary.unreplicated },
  atRisk: { unit: 'count', read: ({ summary }) => summary.ledger.atRisk },
  lost: { unit: 'count', read: ({ summary }) => summary.ledger.lost },
  acked: { unit: 'count', read: ({ summary }) => summary.ledger.acked },
} as const satisfies Readonly<Record<ClaimMetricName, ClaimMetric>>;

const SIZES: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  k: 1_000,
  kb: 1_024,
  m: 1_000_000,
  mb: 1_048_576,
};

/** Bytes in a size like `16kb`, as Redis reads it. */
function sizeOf(text: string): number | null {
  const [, digits = '', unit = ''] = /^(\d+)([a-z]*)$/i.exec(text) ?? [];
  const size = SIZES[unit.toLowerCase()];
  return digits === '' || size === undefined ? null : Number(digits) * size;
}

function factOf(facts: RunFacts, kind: TraceKind, name: string): number | null {
  const value = lastEvent(facts, kind)?.facts[name];
  return typeof value === 'number' ? value : null;
}

function inUs(ms: number | null): number | null {
  return ms === null ? null : ms * 1_000;
}

const REDIS_TIMEOUT_MS = 15_000;

function timeoutUs({ setup }: RunFacts): number {
  return Number(setup.config['cluster-node-timeout'] ?? REDIS_TIMEOUT_MS) * 1_000;
}

function lastFailover({ summary }: RunFacts): FailoverAnatomy | null {
  return summary.failovers.at(-1) ?? null;
}

function clusterFailover(facts: RunFacts): ClusterFailover | null {
  const failover = lastFailover(facts);
  return failover?.by === 'cluster' ? failover : null;
}

function heartbeatsPerSecond({ summary: { bus, nowUs } }: RunFacts): number | null {
  return bus === undefined || nowUs === 0 ? null : Math.round((bus.heartbeats * 1_000_000) / nowUs);
}

function silenceUs(facts: RunFacts): number | null {
  const failover = clusterFailover(facts);
  if (failover === null || failover.firstPfailAtUs < 0) return null;
  return failover.firstPfailAtUs - failover.faultAtUs;
}

function lastEvent(
  { events }: RunFacts,
  kind: TraceKind,
  node: number | null = null,
): TraceEvent | undefined {
  return events.findLast((event) => event.kind === kind && (node === null || event.node === node));
}
