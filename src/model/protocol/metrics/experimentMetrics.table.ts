/**
 * The metrics of experiments, in the order of their menus and columns.
 * docs/reference/experiment-results.md defines them.
 */
import { probed, type ExperimentMetric } from './Metric.ts';
import { SHARED_METRICS } from './sharedMetrics.table.ts';

export const EXPERIMENT_METRICS = {
  longestOutageS: SHARED_METRICS.longestOutageS,
  unnecessaryFailovers: SHARED_METRICS.unnecessaryFailovers,
  lostWrites: SHARED_METRICS.lostWrites,
  writesAtRisk: SHARED_METRICS.writesAtRisk,
  failedOrBlockedWrites: {
    unit: 'count',
    english: {
      name: 'Failed or blocked writes',
      noun: 'the number of failed or blocked writes',
      event: 'failed or blocked writes',
    },
    growsUntilRecovery: true,
    olderName: 'unwritten',
    of: (run) => run.failedOrBlocked,
  },
  p99LatencyBeforeMs: {
    unit: 'ms',
    english: {
      name: 'p99 latency before the fault',
      noun: 'the p99 latency before the fault',
      event: 'a measured latency before the fault',
    },
    olderName: 'latency',
    of: ({ latencyUs }) => latencyUs / 1e3,
  },
  p99LatencyWorstMs: {
    unit: 'ms',
    english: {
      name: 'Peak p99 latency',
      noun: 'the peak p99 latency',
      event: 'a measured latency after the fault',
    },
    olderName: 'slowest',
    of: ({ slowestUs }) => slowestUs / 1e3,
  },
  failedCommands: {
    unit: 'count',
    english: { name: 'Client errors', noun: 'the number of client errors', event: 'client errors' },
    growsUntilRecovery: true,
    olderName: 'errors',
    of: ({ errors }) => errors,
  },
  redirects: {
    unit: 'count',
    english: { name: 'Redirects', noun: 'the number of redirects', event: 'redirects' },
    of: ({ redirects }) => redirects,
  },
  migrationTimeS: {
    unit: 's',
    english: {
      name: 'Slot migration time',
      noun: 'the slot migration time',
      event: 'a slot migration',
    },
    olderName: 'moving',
    of: ({ movingUs }) => movingUs / 1e6,
  },
  servedPerSecond: {
    unit: 'count',
    english: {
      name: 'Requests served per second',
      noun: 'the number of requests served per second',
      event: 'served requests',
    },
    needs: ['traffic'],
    of: ({ traffic }) => traffic?.servedPerSecond ?? NaN,
  },
  unservedPercent: {
    unit: '%',
    english: {
      name: 'Requests not served',
      noun: 'the share of requests not served',
      event: 'unserved requests',
    },
    needs: ['traffic'],
    of: ({ traffic }) => traffic?.unservedPercent ?? NaN,
  },
  hitRatePercent: {
    unit: '%',
    english: { name: 'Hit rate', noun: 'the hit rate', event: 'cache hits' },
    needs: ['traffic'],
    of: ({ traffic }) => traffic?.hitRatePercent ?? NaN,
  },
  missRatePercent: {
    unit: '%',
    english: { name: 'Miss rate', noun: 'the miss rate', event: 'cache misses' },
    needs: ['traffic'],
    of: ({ traffic }) => traffic?.missRatePercent ?? NaN,
  },
  evictedKeys: SHARED_METRICS.evictedKeys,
  staleReads: SHARED_METRICS.staleReads,
  violations: SHARED_METRICS.violations,
  failedRequests: SHARED_METRICS.failedRequests,
  availabilityPercent: {
    unit: '%',
    english: { name: 'Availability', noun: 'the availability', event: 'any available time' },
    isLight: true,
    of: probed('availabilityPercent'),
  },
  unrecoveredRuns: {
    unit: 'runs',
    english: {
      name: 'Runs without recovery',
      noun: 'the chance that service does not recover',
      event: 'an outage that did not end',
    },
    isLight: true,
    of: ({ isFailing }) => Number(isFailing),
  },
  busMessagesPerSecond: {
    unit: 'count',
    english: {
      name: 'Bus messages per node and second',
      noun: 'the number of bus messages per node and second',
      event: 'bus messages',
    },
    needs: ['cluster'],
    isLight: true,
    isOnRequest: true,
    of: probed('busMessagesPerSecond'),
  },
  busBytesPerSecond: {
    unit: 'count',
    english: {
      name: 'Bus bytes per node and second',
      noun: 'the number of bus bytes per node and second',
      event: 'bus traffic',
    },
    needs: ['cluster'],
    isLight: true,
    isOnRequest: true,
    of: probed('busBytesPerSecond'),
  },
  convergenceS: {
    unit: 's',
    english: {
      name: 'Convergence time',
      noun: 'the convergence time',
      event: 'a change of the nodes’ views',
    },
    needs: ['cluster'],
    isLight: true,
    isOnRequest: true,
    of: probed('convergenceS'),
  },
  staleReadPercent: {
    unit: '%',
    english: {
      name: 'Share of stale reads',
      noun: 'the share of stale reads',
      event: 'stale reads',
    },
    needs: ['replicas', 'replicaReads'],
    isOnRequest: true,
    of: probed('staleReadPercent'),
  },
  p99StalenessMs: {
    unit: 'ms',
    english: {
      name: 'p99 age of stale reads',
      noun: 'the p99 age of stale reads',
      event: 'stale reads',
    },
    needs: ['replicas', 'replicaReads'],
    isOnRequest: true,
    of: probed('p99StalenessMs'),
  },
  replicationLagMs: {
    unit: 'ms',
    english: {
      name: 'Peak replication lag',
      noun: 'the peak replication lag',
      event: 'replication lag',
    },
    needs: ['replicas'],
    isOnRequest: true,
    of: probed('replicationLagMs'),
  },
  fullSyncs: {
    unit: 'count',
    english: { name: 'Full syncs', noun: 'the number of full syncs', event: 'a full sync' },
    needs: ['replicas'],
    isOnRequest: true,
    of: probed('fullSyncs'),
  },
  lostKeysPercent: {
    unit: '%',
    english: { name: 'Keys lost', noun: 'the share of lost keys', event: 'lost keys' },
    needs: ['keys'],
    isLight: true,
    isOnRequest: true,
    of: probed('lostKeysPercent'),
  },
} as const satisfies Readonly<Record<string, ExperimentMetric>>;
