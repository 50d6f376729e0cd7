/**
 * The metrics that lessons display or use in their conditions (`Claim`). docs/reference/lesson-metrics.md
 * defines them. The name of a duration ends with its unit.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { failoversOf } from '../failover/episodeSources.ts';
import { outageDuringUs, recoveryUs } from '../failover/failoverOutcome.ts';
import { profileNamed } from '../servers/profiles.ts';
import { listCountedHazards } from './countedHazards.ts';
import { heartbeatBytesPerNode } from './heartbeatRates.ts';
import { judgedSummary } from './judgedSummary.ts';
import {
  clusterFailover,
  countRunningJobs,
  countSlotsLeft,
  factOf,
  heartbeatsPerSecond,
  inSeconds,
  inUs,
  lastEvent,
  lastFailover,
  rounded,
  silenceUs,
  sizeOf,
  timeoutUs,
} from './lessonReaders.ts';
import type { LessonMetric } from './Metric.ts';
import { countFailures, hitRatePercent, unservedPercent } from './requestShares.ts';
import { SHARED_METRICS } from './sharedMetrics.table.ts';

const BACKLOG = 'repl-backlog-size';

export const LESSON_METRICS = {
  ...SHARED_METRICS,
  /** The configured failure detection timeout. */
  nodeTimeoutS: {
    unit: 's',
    english: { subject: 'The timeout' },
    olderLessonName: 'timeout',
    read: inSeconds(timeoutUs),
  },
  /** The client outage during the last failover. */
  lastFailoverOutageS: {
    unit: 's',
    english: { subject: 'The outage' },
    olderLessonName: 'outage',
    read: inSeconds((facts) => {
      const failover = lastFailover(facts);
      return failover && outageDuringUs(judgedSummary(facts), failover);
    }),
  },
  /** Time from the fault until a node first suspected that the master had failed. */
  detectionTimeS: {
    unit: 's',
    english: { subject: 'The detection time' },
    olderLessonName: 'silence',
    read: inSeconds(silenceUs),
  },
  /**
   * Recovery time after failure detection. It starts when the first node suspects the master, and
   * ends with the first acknowledged write after the failover.
   */
  recoveryAfterDetectionS: {
    unit: 's',
    english: { subject: 'The recovery time after detection' },
    olderLessonName: 'rest',
    read: inSeconds((facts) => {
      const failover = lastFailover(facts);
      const totalUs = failover && recoveryUs(failover);
      const silentUs = silenceUs(facts);
      return totalUs === null || silentUs === null ? null : totalUs - silentUs;
    }),
  },
  /** The delay of the most recently scheduled election. */
  electionDelayS: {
    unit: 's',
    english: { subject: 'The election delay' },
    olderLessonName: 'delay',
    read: inSeconds((facts) => inUs(factOf(facts, 'failover.scheduled', 'delayMs'))),
  },
  electionVotes: {
    unit: 'count',
    english: { subject: 'The number of votes' },
    olderLessonName: 'votes',
    read: (facts) => lastFailover(facts)?.votes ?? null,
  },
  /** Time from the vote request to winning a majority. */
  electionTimeS: {
    unit: 's',
    english: { subject: 'The election time' },
    olderLessonName: 'vote',
    read: inSeconds((facts) => {
      const won = lastEvent(facts, 'failover.won');
      const started = won && lastEvent(facts, 'failover.started', won.node);
      return won && started ? won.atUs - started.atUs : null;
    }),
  },
  /** Number of failovers that ended with a new master. */
  completedFailovers: {
    unit: 'count',
    english: { subject: 'The number of completed failovers' },
    olderLessonName: 'replaced',
    read: ({ summary }) => failoversOf(summary).filter(({ outcome }) => outcome === 'won').length,
  },
  /** Number of failed masters that have not been replaced yet. */
  pendingFailovers: {
    unit: 'count',
    english: { subject: 'The number of pending failovers' },
    olderLessonName: 'waiting',
    read: ({ summary }) =>
      failoversOf(summary).filter(({ outcome }) => outcome === 'running').length,
  },
  /** Number of masters that must report a node as PFAIL before it is marked FAIL. */
  failureReportsNeeded: {
    unit: 'count',
    english: { subject: 'The number of failure reports needed' },
    olderLessonName: 'quorum',
    read: (facts) => clusterFailover(facts)?.reportsNeeded ?? null,
  },
  /** Time since the master of the last failover was first marked FAIL. */
  timeSinceFailS: {
    unit: 's',
    english: { subject: 'The time since the first FAIL' },
    olderLessonName: 'sinceFail',
    read: inSeconds((facts) => {
      const failAtUs = clusterFailover(facts)?.failAtUs ?? -1;
      return failAtUs < 0 ? null : facts.summary.nowUs - failAtUs;
    }),
  },
  /** PINGs and PONGs per second across all nodes, averaged over the run. */
  heartbeatsPerSecond: {
    unit: 'count',
    english: { subject: 'The number of heartbeats per second' },
    olderLessonName: 'heartbeats',
    read: heartbeatsPerSecond,
  },
  /** Size in bytes of one cluster bus heartbeat (PING or PONG). */
  heartbeatBytes: {
    unit: 'bytes',
    english: { subject: 'The heartbeat size' },
    olderLessonName: 'heartbeat',
    read: ({ summary }) => summary.bus?.heartbeatBytes ?? null,
  },
  /** Heartbeat bytes per node per second. */
  heartbeatBytesPerNodePerSecond: {
    unit: 'bytes',
    english: { subject: 'The heartbeat traffic per node per second' },
    olderLessonName: 'gossip',
    read: ({ summary: { bus, nowUs, nodes } }) =>
      bus === undefined || nowUs === 0 ? null : heartbeatBytesPerNode(bus, nowUs, nodes.length),
  },
  /** Number of shards whose last client command succeeded. */
  shardsWithLastCommandOk: {
    unit: 'count',
    english: { subject: 'The number of available shards' },
    olderLessonName: 'served',
    read: ({ summary }) => summary.clients.shardOk.filter((ok) => ok === 1).length,
  },
  /** Number of shards whose last client command failed. */
  shardsWithLastCommandFailed: {
    unit: 'count',
    english: { subject: 'The number of unavailable shards' },
    olderLessonName: 'unserved',
    read: ({ summary }) => summary.clients.shardOk.filter((ok) => ok === 0).length,
  },
  /** Slots per master when the 16384 slots are divided evenly. */
  slotsPerMaster: {
    unit: 'count',
    english: { subject: 'The number of slots per master' },
    olderLessonName: 'share',
    read: ({ setup }) => Math.floor(SLOT_COUNT / Math.max(1, setup.shards)),
  },
  /** Bytes sent in the last partial resync. */
  partialResyncBytes: {
    unit: 'bytes',
    english: { subject: 'The size of the partial resync' },
    olderLessonName: 'bytes',
    read: (facts) => factOf(facts, 'repl.continue', 'bytes'),
  },
  /** The offset in the last PSYNC request. */
  psyncOffset: {
    unit: 'count',
    english: { subject: 'The requested replication offset' },
    olderLessonName: 'offset',
    read: (facts) => factOf(facts, 'repl.psyncSent', 'offset'),
  },
  backlogBytes: {
    unit: 'bytes',
    english: { subject: 'The backlog size' },
    olderLessonName: 'backlog',
    read: ({ setup: { config, server } }) =>
      sizeOf(config[BACKLOG] ?? profileNamed(server).defaults[BACKLOG] ?? '1mb'),
  },
  /** Successful client commands in the last full second. */
  commandsPerSecond: {
    unit: 'count',
    english: { subject: 'The number of commands per second' },
    olderLessonName: 'rate',
    read: ({ summary }) => summary.clients.okPerSecond,
  },
  /** Number of unfinished operations and operator jobs, such as `redis-cli --cluster reshard`. */
  runningOperatorJobs: {
    unit: 'count',
    english: { subject: 'The number of running redis-cli jobs' },
    olderLessonName: 'programs',
    read: countRunningJobs,
  },
  /** Number of slots that the most recent slot migration has yet to migrate. */
  slotsLeftToMigrate: {
    unit: 'count',
    english: { subject: 'The number of slots left to migrate' },
    olderLessonName: 'left',
    read: countSlotsLeft,
  },
  /** Numbers of client commands that succeeded and that were redirected. */
  successfulCommands: {
    unit: 'count',
    english: { subject: 'The number of successful commands' },
    olderLessonName: 'ok',
    read: ({ summary }) => summary.clients.ok,
  },
  movedRedirects: {
    unit: 'count',
    english: { subject: 'The number of MOVED redirects' },
    olderLessonName: 'moved',
    read: ({ summary }) => summary.clients.moved,
  },
  askRedirects: {
    unit: 'count',
    english: { subject: 'The number of ASK redirects' },
    olderLessonName: 'asked',
    read: ({ summary }) => summary.clients.ask,
  },
  medianLatencyMs: {
    unit: 'ms',
    english: { subject: 'The median latency' },
    olderLessonName: 'latency',
    read: ({ summary }) => summary.clients.latencyP50Us / 1_000,
  },
  p99LatencyMs: {
    unit: 'ms',
    english: { subject: 'The p99 latency' },
    olderLessonName: 'p99LatencyUs',
    read: ({ summary: { clients } }) => (clients.traffic ?? clients).latencyP99Us / 1_000 || null,
  },
  /** The requests of open-loop traffic that timed out, were rejected or failed, in the whole run. */
  unservedRequests: {
    unit: 'count',
    english: { subject: 'The number of requests that were not served' },
    read: ({ summary: { clients } }) =>
      clients.trafficTotals ? countFailures(clients.trafficTotals) : null,
  },
  /** Their share in the last full second. It is rounded up, so that 0 means none. */
  currentUnservedPercent: {
    unit: 'count',
    english: { subject: 'The percentage of requests that are not served' },
    read: rounded(({ summary }) => unservedPercent(summary.clients.traffic), Math.ceil),
  },
  currentHitRatePercent: {
    unit: 'count',
    english: { subject: 'The hit rate in percent' },
    read: rounded(({ summary }) => hitRatePercent(summary.clients.traffic), Math.floor),
  },
  /** Time from the first failed client command to the next successful one. */
  clientRecoveryS: {
    unit: 's',
    english: { subject: 'The clients’ recovery time' },
    olderLessonName: 'waited',
    read: inSeconds((facts) => inUs(factOf(facts, 'client.recovered', 'outageMs'))),
  },
  /** Number of slots in migration. */
  migratingSlots: {
    unit: 'count',
    english: { subject: 'The number of migrating slots' },
    olderLessonName: 'open',
    read: ({ summary }) => summary.openSlots.length,
  },
  /** Time since the lesson was opened. */
  elapsedS: {
    unit: 's',
    english: { subject: 'The elapsed time' },
    olderLessonName: 'elapsed',
    read: inSeconds(({ summary, sinceUs }) => summary.nowUs - sinceUs),
  },
  /**
   * Number of acknowledged writes that are at risk of being lost, or that have not been replicated
   * within one second.
   */
  unreplicatedWrites: {
    unit: 'count',
    english: { subject: 'The number of unreplicated writes' },
    olderLessonName: 'unreplicated',
    read: ({ summary }) => summary.unreplicated,
  },
  /** This and the next replace `writesAtRisk` and `lostWrites` in a lesson that was written before format 4. */
  writesAtRiskExceptUndelivered: {
    unit: 'count',
    english: { subject: 'The number of writes at risk outside undelivered packets' },
    olderLessonName: 'atRiskExceptUndelivered',
    read: ({ summary: { ledger } }) => ledger.atRisk - (ledger.undelivered ?? 0),
  },
  lostOrUndeliveredWrites: {
    unit: 'count',
    english: { subject: 'The number of lost or undelivered writes' },
    olderLessonName: 'lostOrUndelivered',
    read: ({ summary: { ledger } }) => ledger.lost + (ledger.undelivered ?? 0),
  },
  acknowledgedWrites: {
    unit: 'count',
    english: { subject: 'The number of acknowledged writes' },
    olderLessonName: 'acked',
    read: ({ summary }) => summary.ledger.acked,
  },
  /** Number of shards that would reject a write now, or whose clients are in an outage. */
  unavailableShards: {
    unit: 'count',
    english: { subject: 'The number of shards in an outage' },
    olderLessonName: 'unavailable',
    read: ({ summary: { availability } }) => {
      const ongoing = availability.outages.filter(({ isOver }) => !isOver);
      return new Set([...availability.writes, ...ongoing].map(({ shard }) => shard)).size;
    },
  },
  /** Number of replicas that are in sync. Only those of the first forty masters are counted. */
  replicasInSync: {
    unit: 'count',
    english: { subject: 'The number of replicas in sync' },
    olderLessonName: 'online',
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
    english: { subject: 'The number of masters that cannot fail over' },
    olderLessonName: 'exposed',
    read: ({ summary }) => new Set(summary.exposed.flatMap(({ masters }) => masters)).size,
  },
  /** Number of unsafe states, such as two masters for the same keys (see `Hazard.ts`). */
  unsafeStates: {
    unit: 'count',
    english: { subject: 'The number of unsafe states' },
    olderLessonName: 'hazards',
    read: ({ summary }) => listCountedHazards(summary).length,
  },
} as const satisfies Readonly<Record<string, LessonMetric>>;
