/** The metrics that both experiments and lessons have. `of` reads a finished run, and `read` a lesson's run so far. */
import { knownViolations } from '../Application.ts';
import { outagesSince, unnecessaryFailoversSince } from '../failover/failoverOutcome.ts';
import { lengthUs, longestOutage } from '../failover/outages.ts';
import { judgedSummary } from './judgedSummary.ts';
import { inSeconds } from './lessonReaders.ts';
import type { ExperimentMetric, LessonMetric } from './Metric.ts';

export const SHARED_METRICS = {
  staleReads: {
    unit: 'count',
    english: {
      name: 'Stale reads',
      noun: 'the number of stale reads',
      event: 'stale reads',
      subject: 'The number of stale reads',
    },
    needs: ['traffic', 'replicas', 'replicaReads'],
    of: ({ traffic }) => traffic?.staleReads ?? NaN,
    olderLessonName: 'stale',
    read: ({ summary }) => summary.ledger.staleReads,
  },
  writesAtRisk: {
    unit: 'count',
    english: {
      name: 'Acknowledged writes at risk',
      noun: 'the number of writes at risk',
      event: 'writes at risk',
      subject: 'The number of writes at risk',
    },
    olderName: 'atRisk',
    of: ({ atRisk }) => atRisk,
    olderLessonName: 'atRisk',
    read: ({ summary }) => summary.ledger.atRisk,
  },
  lostWrites: {
    unit: 'count',
    english: {
      name: 'Acknowledged writes lost',
      noun: 'the number of lost writes',
      event: 'lost writes',
      subject: 'The number of lost writes',
    },
    olderName: 'lost',
    of: ({ lost }) => lost,
    olderLessonName: 'lost',
    read: ({ summary }) => summary.ledger.lost,
  },
  evictedKeys: {
    unit: 'count',
    english: {
      name: 'Evicted keys',
      noun: 'the number of evicted keys',
      event: 'evicted keys',
      subject: 'The number of evicted keys',
    },
    needs: ['traffic'],
    of: ({ traffic }) => traffic?.evictedKeys ?? NaN,
    olderLessonName: 'evicted',
    /** Number of keys that the nodes have evicted. */
    read: ({ summary }) => summary.load.evictedKeys,
  },
  longestOutageS: {
    unit: 's',
    english: {
      name: 'Longest outage',
      noun: 'the outage',
      event: 'an outage',
      subject: 'The longest outage',
    },
    isLight: true,
    growsUntilRecovery: true,
    olderName: 'outage',
    of: (run) => (run.isFailing ? Infinity : run.outageUs / 1e6),
    olderLessonName: 'downtime',
    /** The longest outage that was in progress when the lesson opened, or that began later. */
    read: inSeconds((facts) =>
      lengthUs(longestOutage(outagesSince(judgedSummary(facts), facts.sinceUs))),
    ),
  },
  unnecessaryFailovers: {
    unit: 'runs',
    english: {
      name: 'Running masters replaced',
      noun: 'the chance of an unnecessary failover',
      event: 'an unnecessary failover',
      subject: 'The number of unnecessary failovers',
    },
    isLight: true,
    olderName: 'replaced',
    of: (run) => run.unnecessaryFailovers,
    olderLessonName: 'unnecessary',
    /** Number of failovers since the lesson opened that replaced a master that was still alive. */
    read: ({ summary, sinceUs }) => unnecessaryFailoversSince(summary, sinceUs).length,
  },
  violations: {
    unit: 'runs',
    english: {
      name: 'Violations',
      noun: 'the chance of a violation',
      event: 'a violation',
      subject: 'The number of violations',
    },
    needs: ['application'],
    of: ({ application }) => knownViolations(application) ?? NaN,
    /** The violations of the application's rule. A rule that was not checked gives no value. */
    read: ({ summary }) => knownViolations(summary.application),
  },
  failedRequests: {
    unit: 'count',
    english: {
      name: 'Failed requests',
      noun: 'the number of failed requests',
      event: 'failed requests',
      subject: 'The number of failed requests',
    },
    needs: ['application'],
    growsUntilRecovery: true,
    of: ({ application }) => application?.failedRequests ?? NaN,
    /** The application's requests that ended with an error. There is no value unless it is running. */
    read: ({ summary: { application } }) =>
      application?.phase === 'running' ? application.failed : null,
  },
} as const satisfies Readonly<Record<string, ExperimentMetric & LessonMetric>>;
