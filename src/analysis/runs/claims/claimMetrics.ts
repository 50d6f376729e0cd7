/**
 * The metrics that interactive lessons display or use in their conditions (`Claim`). Each metric is
 * computed from the simulation run.
 */
import { heartbeatBytesPerNode, heartbeatRate } from '../heartbeatRates.ts';
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { knownViolations } from '../../../model/protocol/Application.ts';
import { OPERATION_CONSOLE } from '../../../model/protocol/Operation.ts';
import type { ClusterFailover, FailoverPhases } from '../../../model/protocol/failover/Failover.ts';
import type { TraceEvent, TraceKind } from '../../../model/protocol/Trace.ts';
import type { RunFacts } from '../../../model/protocol/claims/RunFacts.ts';
import type { ClaimMetricName } from '../../../model/protocol/claims/metricNames.table.ts';
import { outageDuringUs, outcomeOf, recoveryUs } from '../outcome.ts';
import { lengthUs } from '../../../model/protocol/failover/outages.ts';
import { changedDefault } from '../../../model/formats/settings/serverFacts.ts';
import { countFailures, hitRatePercent, unservedPercent } from '../requestShares.ts';
import { listCountedHazards } from './countedHazards.ts';
import { judgedSummary } from './judgedSummary.ts';

export interface ClaimMetric {
  readonly unit: 's' | 'ms' | 'count' | 'bytes';
  /** Returns null while the value is unknown. */
  readonly read: (facts: RunFacts) => number | null;
}

const BACKLOG = 'repl-backlog-size';

export const CLAIM_METRICS = {
  /** The configured failure detection timeout. */
  nodeTimeoutS: seconds(timeoutUs),
  /** The client outage during the last failover. */
  lastFailoverOutageS: seconds((facts) => {
    const failover = lastFailover(facts);
    return failover && outageDuringUs(judgedSummary(facts), failover);
  }),
  /** Time from the fault until a node first suspected that the master had failed. */
  detectionTimeS: seconds(silenceUs),
  /**
   * Recovery time after failure detection. It starts when the first node suspects the master, and
   * ends with the first acknowledged write after the failover.
   */
  recoveryAfterDetectionS: seconds((facts) => {
    const failover = lastFailover(facts);
    const totalUs = failover && recoveryUs(failover);
    const silentUs = silenceUs(facts);
    return totalUs === null || silentUs === null ? null : totalUs - silentUs;
  }),
  /** The delay of the most recently scheduled election. */
  electionDelayS: seconds((facts) => inUs(factOf(facts, 'failover.scheduled', 'delayMs'))),
  electionVotes: { unit: 'count', read: (facts) => lastFailover(facts)?.votes ?? null },
  /** Time from the vote request to winning a majority. */
  electionTimeS: seconds((facts) => {
    const won = lastEvent(facts, 'failover.won');
    const started = won && lastEvent(facts, 'failover.started', won.node);
    return won && started ? won.atUs - started.atUs : null;
  }),
  /** Number of failovers that ended with a new master. */
  completedFailovers: {
    unit: 'count',
    read: ({ summary }) => failoversOf(summary).filter(({ outcome }) => outcome === 'won').length,
  },
  /** Number of failed masters that have not been replaced yet. */
  pendingFailovers: {
    unit: 'count',
    read: ({ summary }) =>
      failoversOf(summary).filter(({ outcome }) => outcome === 'running').length,
  },
  /** Number of masters that must report a node as PFAIL before it is marked FAIL. */
  failureReportsNeeded: {
    unit: 'count',
    read: (facts) => clusterFailover(facts)?.reportsNeeded ?? null,
  },
  /** Time since the master of the last failover was first marked FAIL. */
  timeSinceFailS: seconds((facts) => {
    const failAtUs = clusterFailover(facts)?.failAtUs ?? -1;
    return failAtUs < 0 ? null : facts.summary.nowUs - failAtUs;
  }),
  /** PINGs and PONGs per second across all nodes, averaged over the run. */
  heartbeatsPerSecond: { unit: 'count', read: heartbeatsPerSecond },
  /** Size in bytes of one cluster bus heartbeat (PING or PONG). */
  heartbeatBytes: { unit: 'bytes', read: ({ summary }) => summary.bus?.heartbeatBytes ?? null },
  /** Heartbeat bytes per node per second. */
  heartbeatBytesPerNodePerSecond: {
    unit: 'bytes',
    read: ({ summary: { bus, nowUs, nodes } }) =>
      bus === undefined || nowUs === 0 ? null : heartbeatBytesPerNode(bus, nowUs, nodes.length),
  },
  /** Number of shards whose last client command succeeded. */
  shardsWithLastCommandOk: {
    unit: 'count',
    read: ({ summary }) => summary.clients.shardOk.filter((ok) => ok === 1).length,
  },
  /** Number of shards whose last client command failed. */
  shardsWithLastCommandFailed: {
    unit: 'count',
    read: ({ summary }) => summary.clients.shardOk.filter((ok) => ok === 0).length,
  },
  /** Slots per master when the 16384 slots are divided evenly. */
  slotsPerMaster: {
    unit: 'count',
    read: ({ setup }) => Math.floor(SLOT_COUNT / Math.max(1, setup.shards)),
  },
  /** Bytes sent in the last partial resync. */
  partialResyncBytes: { unit: 'bytes', read: (facts) => factOf(facts, 'repl.continue', 'bytes') },
  /** The offset in the last PSYNC request. */
  psyncOffset: { unit: 'count', read: (facts) => factOf(facts, 'repl.psyncSent', 'offset') },
  backlogBytes: {
    unit: 'bytes',
    read: ({ setup: { config, server } }) =>
      sizeOf(config[BACKLOG] ?? changedDefault(server, BACKLOG) ?? '1mb'),
  },
  /** Successful client commands in the last full second. */
  commandsPerSecond: { unit: 'count', read: ({ summary }) => summary.clients.okPerSecond },
  /** Number of unfinished operations and operator jobs, such as `redis-cli --cluster reshard`. */
  runningOperatorJobs: { unit: 'count', read: countRunningJobs },
  /** Number of slots that the most recent slot migration has yet to migrate. */
  slotsLeftToMigrate: { unit: 'count', read: countSlotsLeft },
  /** Numbers of client commands that succeeded and that were redirected. */
  successfulCommands: { unit: 'count', read: ({ summary }) => summary.clients.ok },
  movedRedirects: { unit: 'count', read: ({ summary }) => summary.clients.moved },
  askRedirects: { unit: 'count', read: ({ summary }) => summary.clients.ask },
  staleReads: { unit: 'count', read: ({ summary }) => summary.ledger.staleReads },
  medianLatencyMs: { unit: 'ms', read: ({ summary }) => summary.clients.latencyP50Us / 1_000 },
  p99LatencyMs: {
    unit: 'ms',
    read: ({ summary: { clients } }) => (clients.traffic ?? clients).latencyP99Us / 1_000 || null,
  },
  /** The requests of open-loop traffic that timed out, were rejected or failed, in the whole run. */
  unservedRequests: {
    unit: 'count',
    read: ({ summary: { clients } }) =>
      clients.trafficTotals ? countFailures(clients.trafficTotals) : null,
  },
  /** Their share in the last full second. It is rounded up, so that 0 means none. */
  currentUnservedPercent: percent(
    ({ summary }) => unservedPercent(summary.clients.traffic),
    Math.ceil,
  ),
  currentHitRatePercent: percent(
    ({ summary }) => hitRatePercent(summary.clients.traffic),
    Math.floor,
  ),
  /** Time from the first failed client command to the next successful one. */
  clientRecoveryS: seconds((facts) => inUs(factOf(facts, 'client.recovered', 'outageMs'))),
  /** Number of slots in migration. */
  migratingSlots: { unit: 'count', read: ({ summary }) => summary.openSlots.length },
  /** Time since the lesson was opened. */
  elapsedS: seconds(({ summary, sinceUs }) => summary.nowUs - sinceUs),
  /**
   * Number of acknowledged writes that are at risk of being lost, or that have not been replicated
   * within one second.
   */
  unreplicatedWrites: { unit: 'count', read: ({ summary }) => summary.unreplicated },
  writesAtRisk: { unit: 'count', read: ({ summary }) => summary.ledger.atRisk },
  lostWrites: { unit: 'count', read: ({ summary }) => summary.ledger.lost },
  /** The next two replace those two in a lesson that was written before format 4. */
  writesAtRiskExceptUndelivered: {
    unit: 'count',
    read: ({ summary: { ledger } }) => ledger.atRisk - (ledger.undelivered ?? 0),
  },
  lostOrUndeliveredWrites: {
    unit: 'count',
    read: ({ summary: { ledger } }) => ledger.lost + (ledger.undelivered ?? 0),
  },
  /** Number of keys that the nodes have evicted. */
  evictedKeys: { unit: 'count', read: ({ summary }) => summary.load.evictedKeys },
  acknowledgedWrites: { unit: 'count', read: ({ summary }) => summary.ledger.acked },
  /** Number of shards that would reject a write now, or whose clients are in an outage. */
  unavailableShards: {
    unit: 'count',
    read: ({ summary: { availability } }) => {
      const ongoing = availability.outages.filter(({ isOver }) => !isOver);
      return new Set([...availability.writes, ...ongoing].map(({ shard }) => shard)).size;
    },
  },
  /** The longest outage that was in progress when the lesson opened, or that began later. */
  longestOutageS: seconds((facts) =>
    lengthUs(outcomeOf(judgedSummary(facts), facts.sinceUs).outage),
  ),
  /** Number of failovers since the lesson opened that replaced a master that was still alive. */
  unnecessaryFailovers: {
    unit: 'count',
    read: ({ summary, sinceUs }) => outcomeOf(summary, sinceUs).unnecessaryFailovers.length,
  },
  /** Number of replicas that are in sync. Only those of the first forty masters are counted. */
  replicasInSync: {
    unit: 'count',
    read: ({ summary }) => {
      const synced = summary.streams.flatMap(({ replicas }) =>
        replicas.filter((one) => one.isInSync),
      );
      return new Set(synced.map(({ node }) => node)).size;
    },
  },
  /** Number of running masters that could not be failed over if they went down now. */
  mastersWithoutFailover: {
    unit: 'count',
    read: ({ summary }) => new Set(summary.exposed.flatMap(({ masters }) => masters)).size,
  },
  /** Number of unsafe states, such as two masters for the same keys (see `Hazard.ts`). */
  unsafeStates: { unit: 'count', read: ({ summary }) => listCountedHazards(summary).length },
  /** The violations of the application's rule. A rule that was not checked gives no value. */
  violations: { unit: 'count', read: ({ summary }) => knownViolations(summary.application) },
  /** The application's requests that ended with an error. There is no value unless it is running. */
  failedRequests: {
    unit: 'count',
    read: ({ summary: { application } }) =>
      application?.phase === 'running' ? application.failed : null,
  },
} as const satisfies Readonly<Record<ClaimMetricName, ClaimMetric>>;

function percent(readExact: ClaimMetric['read'], round: (exact: number) => number): ClaimMetric {
  return {
    unit: 'count',
    read: (facts) => {
      const exact = readExact(facts);
      return exact === null ? null : round(exact);
    },
  };
}

function seconds(readUs: ClaimMetric['read']): ClaimMetric {
  return {
    unit: 's',
    read: (facts) => {
      const us = readUs(facts);
      return us === null ? null : us / SECOND_US;
    },
  };
}

/** An operation's own job is left out, because the operation stands for it. */
function consoleJobs({ summary }: RunFacts): RunFacts['summary']['operators'] {
  return summary.operators.filter(({ console }) => console !== OPERATION_CONSOLE);
}

function countRunningJobs(facts: RunFacts): number {
  const jobs = consoleJobs(facts).filter(({ state }) => state !== 'ended');
  const operations = (facts.summary.operations ?? []).filter(({ endedAtUs }) => endedAtUs < 0);
  return jobs.length + operations.length;
}

function countSlotsLeft(facts: RunFacts): number | null {
  const job = consoleJobs(facts).findLast(({ transfers }) => transfers.length > 0);
  const operation = facts.summary.operations?.findLast(({ transfers }) => transfers.length > 0);
  const latest =
    operation !== undefined && operation.startedAtUs >= (job?.startedAtUs ?? 0)
      ? { transfers: operation.transfers, done: operation.movedSlots }
      : job;
  if (latest === undefined) return null;
  return latest.transfers.reduce((sum, { first, last }) => sum + last - first + 1, 0) - latest.done;
}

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
  return failoversOf(summary).at(-1) ?? null;
}

function clusterFailover(facts: RunFacts): ClusterFailover | null {
  const failover = lastFailover(facts);
  return failover?.by === 'cluster' ? failover : null;
}

function heartbeatsPerSecond({ summary: { bus, nowUs } }: RunFacts): number | null {
  return bus === undefined || nowUs === 0 ? null : heartbeatRate(bus, nowUs);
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
