/** Deployment mode names and defaults shared by questions, lessons and the bridge. */
import type { Mode } from '../../protocol/deployment.ts';

/**
 * Aliases of each mode. Questions use `replication`, the bridge uses `standalone` and lessons use
 * `plain`; each accepts all of them.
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

/** Larger clusters start in a steady state by default, because their cold start is slow. */
export const COLD_NODES_MAX = 100;

/**
 * The equivalent of `COLD_NODES_MAX` for questions, assuming one replica per master. Counting the
 * actual nodes instead would change the runs of stored questions that have a different number of
 * replicas.
 */
export const COLD_MASTERS_MAX = COLD_NODES_MAX / 2;
