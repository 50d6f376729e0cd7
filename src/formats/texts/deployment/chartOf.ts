/** Reads the values of Redis Helm charts, using the key names of Bitnami's charts. */
import type { Counts } from '../TextReading.ts';
import { parseCount } from './parseCount.ts';

type Entries = Readonly<Record<string, unknown>>;

export interface Chart {
  readonly counts: Counts;
  /** Lines of a sentinel.conf. */
  readonly lines: readonly string[];
}

const SENTINEL_VALUES = {
  downAfterMilliseconds: 'down-after-milliseconds',
  failoverTimeout: 'failover-timeout',
  parallelSyncs: 'parallel-syncs',
} as const;

/**
 * A placeholder address for the master in the generated sentinel.conf lines. Helm values contain no
 * address, because the master gets one only when the chart is deployed.
 */
const ADDRESS = '192.0.2.1 6379';

export function chartOf(values: Entries): Chart | null {
  const cluster = entriesOf(values['cluster']);
  const nodes = parseCount(cluster?.['nodes']);
  if (nodes !== null) {
    const replicas = parseCount(cluster?.['replicas']) ?? 1;
    const masters = Math.floor(nodes / (1 + replicas));
    return { counts: { mode: 'cluster', masters, replicas }, lines: [] };
  }
  const sentinel = entriesOf(values['sentinel']);
  const replicas = parseCount(entriesOf(values['replica'])?.['replicaCount']);
  const counted = replicas === null ? {} : { replicas };
  if (sentinel?.['enabled'] !== true) {
    return replicas === null ? null : { counts: { mode: 'replication', ...counted }, lines: [] };
  }
  const { masterSet } = sentinel;
  const name = typeof masterSet === 'string' ? masterSet : 'mymaster';
  const options = Object.entries(SENTINEL_VALUES).flatMap(([key, option]) => {
    const value = parseCount(sentinel[key]);
    return value === null ? [] : [`sentinel ${option} ${name} ${value}`];
  });
  const quorum = parseCount(sentinel['quorum']) ?? 2;
  return {
    counts: { mode: 'sentinel', ...counted },
    lines: [`sentinel monitor ${name} ${ADDRESS} ${quorum}`, ...options],
  };
}

function entriesOf(value: unknown): Entries | null {
  return typeof value === 'object' && value !== null ? (value as Entries) : null;
}
