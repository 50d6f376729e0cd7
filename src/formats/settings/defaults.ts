/** Deployment mode names and defaults shared by experiments, lessons and the bridge. */
import type { Mode } from '../../protocol/deployment.ts';

/**
 * Aliases of each mode. For the same mode, experiments use `replication`, the bridge uses
 * `standalone` and lessons use `plain`. All three accept every alias.
 */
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

/** Maximum number of replicas per master. */
export const REPLICAS_MAX = 5;

/**
 * Clusters with more nodes than this start in a steady state by default, because simulating their
 * cold start is slow.
 */
export const COLD_NODES_MAX = 100;

/**
 * In experiments, clusters with more masters than this start in a steady state. It corresponds to
 * `COLD_NODES_MAX` with one replica per master. Counting the actual nodes instead would change the
 * results of saved experiments that have a different number of replicas.
 */
export const COLD_MASTERS_MAX = COLD_NODES_MAX / 2;
