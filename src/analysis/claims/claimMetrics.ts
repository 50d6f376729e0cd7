/**
 * The metrics that interactive lessons display or use in their conditions (`Claim`). Each metric is
 * computed from the simulation run.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { ClusterFailover, FailoverPhases } from '../../protocol/Summary.ts';
import type { TraceEvent, TraceKind } from '../../protocol/Trace.ts';
import type { RunFacts } from '../../protocol/claims/RunFacts.ts';
import type { ClaimMetricName } from '../../protocol/claims/metricNames.table.ts';
import { lengthUs, outageDuringUs, outcomeOf, recoveryUs } from '../outcome.ts';
import { changedDefault } from '../../formats/settings/serverFacts.ts';

export interface ClaimMetric {
  /** The metric's unit. `us` means a duration in microseconds. */
  readonly unit: 'us' | 'count' | 'bytes';
  /** Returns null while the value is unknown. */
  readonly read: (facts: RunFacts) => number | null;
}

const BACKLOG = 'repl-backlog-size';

export const CLAIM_METRICS = {
  /** The configured failure detection timeout. */
  timeout: { unit: 'us', read: timeoutUs },
  /** The client outage during the last failover. */
  outage: {
    unit: 'us',
    read: (facts) => {
      const failover = lastFailover(facts);
      return failover && outageDuringUs(facts.summary, failover);
    },
  },
  /** Time from the fault until a node first suspected that the master had failed. */
  silence: { unit: 'us', read: silenceUs },
  /**
   * Recovery time after failure detection. It starts when the first node suspects the master, and
   * ends with the first acknowledged write after the failover.
   */
  rest: {
    unit: 'us',
    read: (facts) => {
      const failover = lastFailover(facts);
      const totalUs = failover && recoveryUs(failover);
      const silentUs = silenceUs(facts);
      return totalUs === null || silentUs === null ? null : totalUs - silentUs;
    },
  },
  /** The delay of the most recently scheduled election. */
  delay: { unit: 'us', read: (facts) => inUs(factOf(facts, 'failover.scheduled', 'delayMs')) },
  votes: { unit: 'count', read: (facts) => lastFailover(facts)?.votes ?? null },
  /** Time from the vote request to winning a majority. */
  vote: {
    unit: 'us',
    read: (facts) => {
      const won = lastEvent(facts, 'failover.won');
      const started = won && lastEvent(facts, 'failover.started', won.node);
      return won && started ? won.atUs - started.atUs : null;
    },
  },
  /** Number of failovers that ended with a new master. */
  replaced: {
    unit: 'count',
    read: ({ summary }) => summary.failovers.filter(({ outcome }) => outcome === 'won').length,
  },
  /** Number of failed masters that have not been replaced yet. */
  waiting: {
    unit: 'count',
    read: ({ summary }) => summary.failovers.filter(({ outcome }) => outcome === 'running').length,
  },
  /** Number of masters that must report a node as PFAIL before it is marked FAIL. */
  quorum: { unit: 'count', read: (facts) => clusterFailover(facts)?.reportsNeeded ?? null },
  /** Time since the master of the last failover was first marked FAIL. */
  sinceFail: {
    unit: 'us',
    read: (facts) => {
      const failAtUs = clusterFailover(facts)?.failAtUs ?? -1;
      return failAtUs < 0 ? null : facts.summary.nowUs - failAtUs;
    },
  },
  /** PINGs and PONGs per second across all nodes, averaged over the run. */
  heartbeats: { unit: 'count', read: heartbeatsPerSecond },
  /** Size in bytes of one cluster bus heartbeat (PING or PONG). */
  heartbeat: { unit: 'bytes', read: ({ summary }) => summary.bus?.heartbeatBytes ?? null },
  /** Heartbeat bytes per node per second. */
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
  /** Number of shards whose last client command succeeded. */
  served: {
    unit: 'count',
    read: ({ summary }) => summary.clients.shardOk.filter((ok) => ok === 1).length,
  },
  /** Number of shards whose last client command failed. */
  unserved: {
    unit: 'count',
    read: ({ summary }) => summary.clients.shardOk.filter((ok) => ok === 0).length,
  },
  /** Slots per master when the 16384 slots are divided evenly. */
  share: { unit: 'count', read: ({ setup }) => Math.floor(SLOT_COUNT / Math.max(1, setup.shards)) },
  /** Bytes sent in the last partial resync. */
  bytes: { unit: 'bytes', read: (facts) => factOf(facts, 'repl.continue', 'bytes') },
  /** The offset in the last PSYNC request. */
  offset: { unit: 'count', read: (facts) => factOf(facts, 'repl.psyncSent', 'offset') },
  backlog: {
    unit: 'bytes',
    read: ({ setup: { config, server } }) =>
      sizeOf(config[BACKLOG] ?? changedDefault(server, BACKLOG) ?? '1mb'),
  },
  /** Successful client commands in the last full second. */
  rate: { unit: 'count', read: ({ summary }) => summary.clients.okPerSecond },
  /** Number of running operator jobs, such as `redis-cli --cluster reshard`. */
  programs: {
    unit: 'count',
    read: ({ summary }) => summary.operators.filter(({ state }) => state !== 'ended').length,
  },
  /** Number of slots that the most recent slot migration job has yet to migrate. */
  left: {
    unit: 'count',
    read: ({ summary }) => {
      const program = summary.operators.findLast(({ transfers }) => transfers.length > 0);
      if (program === undefined) return null;
      const all = program.transfers.reduce((sum, { first, last }) => sum + last - first + 1, 0);
      return all - program.done;
    },
  },
  /** Numbers of client commands that succeeded and that were redirected. */
  ok: { unit: 'count', read: ({ summary }) => summary.clients.ok },
  moved: { unit: 'count', read: ({ summary }) => summary.clients.moved },
  asked: { unit: 'count', read: ({ summary }) => summary.clients.ask },
  stale: { unit: 'count', read: ({ summary }) => summary.ledger.staleReads },
  latency: { unit: 'us', read: ({ summary }) => summary.clients.latencyP50Us },
  /** Time from the first failed client command to the next successful one. */
  waited: { unit: 'us', read: (facts) => inUs(factOf(facts, 'client.recovered', 'outageMs')) },
  /** Number of slots in migration. */
  open: { unit: 'count', read: ({ summary }) => summary.openSlots.length },
  /** Time since the lesson was opened. */
  elapsed: { unit: 'us', read: ({ summary, sinceUs }) => summary.nowUs - sinceUs },
  /**
   * Number of acknowledged writes that are at risk of being lost, or that have not been replicated
   * within one second.
   */
  unreplicated: { unit: 'count', read: ({ summary }) => summary.unreplicated },
  atRisk: { unit: 'count', read: ({ summary }) => summary.ledger.atRisk },
  lost: { unit: 'count', read: ({ summary }) => summary.ledger.lost },
  /** Number of keys that the nodes have evicted. */
  evicted: { unit: 'count', read: ({ summary }) => summary.evictedKeys ?? 0 },
  acked: { unit: 'count', read: ({ summary }) => summary.ledger.acked },
  /** Number of shards that would reject a write now, or whose clients are in an outage. */
  unavailable: {
    unit: 'count',
    read: ({ summary: { availability } }) => {
      const ongoing = availability.outages.filter(({ isOver }) => !isOver);
      return new Set([...availability.writes, ...ongoing].map(({ shard }) => shard)).size;
    },
  },
  /** The longest outage that was in progress when the lesson opened, or that began later. */
  downtime: {
    unit: 'us',
    read: ({ summary, sinceUs }) => lengthUs(outcomeOf(summary, sinceUs).outage),
  },
  /** Number of failovers since the lesson opened that replaced a master that was still alive. */
  unnecessary: {
    unit: 'count',
    read: ({ summary, sinceUs }) => outcomeOf(summary, sinceUs).unnecessaryFailovers.length,
  },
  /** Number of replicas that are in sync. Only those of the first forty masters are counted. */
  online: {
    unit: 'count',
    read: ({ summary }) => {
      const synced = summary.streams.flatMap(({ replicas }) =>
        replicas.filter((one) => one.isInSync),
      );
      return new Set(synced.map(({ node }) => node)).size;
    },
  },
  /** Number of running masters that could not be failed over if they went down now. */
  exposed: {
    unit: 'count',
    read: ({ summary }) => new Set(summary.exposed.flatMap(({ masters }) => masters)).size,
  },
  /** Number of unsafe states, such as two masters for the same keys (see `Hazard.ts`). */
  hazards: { unit: 'count', read: ({ summary }) => summary.hazards?.length ?? 0 },
} as const satisfies Readonly<Record<ClaimMetricName, ClaimMetric>>;

const SIZES: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  k: 1_000,
  kb: 1_024,
  m: 1_000_000,
  mb: 1_048_576,
};

/** Parses a size such as `16kb` to bytes, as Redis does. */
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

function lastFailover({ summary }: RunFacts): FailoverPhases | null {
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
