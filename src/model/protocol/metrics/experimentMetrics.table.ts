/** The metrics of experiments. docs/reference/experiment-results.md defines them. */
import { knownViolations } from '../Application.ts';
import { probed, type ExperimentMetric } from './Metric.ts';

export const EXPERIMENT_METRICS = {
  longestOutageS: {
    unit: 's',
    english: { name: 'Longest outage', noun: 'the outage', event: 'an outage' },
    isLight: true,
    growsUntilRecovery: true,
    olderName: 'outage',
    of: (run) => (run.isFailing ? Infinity : run.outageUs / 1e6),
  },
  unnecessaryFailovers: {
    unit: 'runs',
    english: {
      name: 'Running masters replaced',
      noun: 'the chance of an unnecessary failover',
      event: 'an unnecessary failover',
    },
    isLight: true,
    olderName: 'replaced',
    of: (run) => run.unnecessaryFailovers,
  },
  lostWrites: {
    unit: 'count',
    english: {
      name: 'Acknowledged writes lost',
      noun: 'the number of lost writes',
      event: 'lost writes',
    },
    olderName: 'lost',
    of: ({ lost }) => lost,
  },
  writesAtRisk: {
    unit: 'count',
    english: {
      name: 'Acknowledged writes at risk',
      noun: 'the number of writes at risk',
      event: 'writes at risk',
    },
    olderName: 'atRisk',
    of: ({ atRisk }) => atRisk,
  },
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
  evictedKeys: {
    unit: 'count',
    english: { name: 'Evicted keys', noun: 'the number of evicted keys', event: 'evicted keys' },
    needs: ['traffic'],
    of: ({ traffic }) => traffic?.evictedKeys ?? NaN,
  },
  staleReads: {
    unit: 'count',
    english: { name: 'Stale reads', noun: 'the number of stale reads', event: 'stale reads' },
    needs: ['traffic', 'replicas', 'replicaReads'],
    of: ({ traffic }) => traffic?.staleReads ?? NaN,
  },
  violations: {
    unit: 'runs',
    english: { name: 'Violations', noun: 'the chance of a violation', event: 'a violation' },
    needs: ['application'],
    of: ({ application }) => knownViolations(application) ?? NaN,
  },
  failedRequests: {
    unit: 'count',
    english: {
      name: 'Failed requests',
      noun: 'the number of failed requests',
      event: 'failed requests',
    },
    needs: ['application'],
    growsUntilRecovery: true,
    of: ({ application }) => application?.failedRequests ?? NaN,
  },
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
