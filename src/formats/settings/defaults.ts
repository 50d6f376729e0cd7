/** Names and defaults of a deployment that questions, lessons and the bridge share. */
import type { Mode } from '../../protocol/deployment.ts';

/** Questions say `replication`, the bridge says `standalone` and lessons say `plain`; each accepts all of them. */
const MODE_NAMES: ReadonlyMap<string, Mode> = new Map([
  ['cluster', 'cluster'],
  ['sentinel', 'sentinel'],
  ['watched', 'sentinel'],
  ['replication', 'replication'],
  ['standalone', 'replication'],
  ['plain', 'replication'],
]);

export function modeNamed(name: string): Mode | undefined {
  return MODE_NAMES.get(name.toLowerCase());
}

export const STARTS = ['settled', 'cold'] as const;

/** Replicas of each master. */
export const REPLICAS_MAX = 5;

/** A cluster with more nodes starts settled by default, because its cold start takes long. */
export const COLD_NODES_MAX = 100;

/**
 * The same limit in questions, which count each master with one replica. Counting the actual nodes there would change
 * the runs of stored questions that have another number of replicas.
 */
export const COLD_MASTERS_MAX = COLD_NODES_MAX / 2;
