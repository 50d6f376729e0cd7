/**
 * The full sync methods: disk-based, or diskless with a repl-diskless-sync-delay of 0 or 5 seconds.
 */
export const SYNCS = ['disk', 'diskless0', 'diskless5'] as const;
/**
 * How a link is interrupted: the replica's connections are rejected, or its packets are dropped.
 */
export const CUTS = ['reset', 'drop'] as const;
/** What crashes: the process, whose kernel still sends its buffered data, or the whole machine. */
export const CRASHES = ['process', 'machine'] as const;
/**
 * A server's persistence modes: none, RDB snapshots every second, RDB snapshots with the default
 * `save` rules, or an append-only file with the given fsync policy.
 */
export const PERSISTENCE_MODES = [
  'nothing',
  'snapshots',
  'default',
  'always',
  'everysec',
  'no',
] as const;
