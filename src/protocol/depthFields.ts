/**
 * The columns of the durability table, with one row per running node of a shard. `executedUs`,
 * `writtenUs` and `durableUs` are the times up to which all writes are executed, written to a file
 * and on disk. The three `after…` columns count the acknowledged writes that the node would lose on
 * a clean shutdown, a kill or a power cut. `syncsUs` has one value per recent fsync: the time up to
 * which it made writes durable.
 */
export const DEPTH_FIELDS = [
  'node',
  /** 1 if the node has an append-only file, 0 if it has at most RDB snapshots. */
  'hasAof',
  'executedUs',
  'writtenUs',
  'durableUs',
  'afterStop',
  'afterKill',
  'afterPowerCut',
  /** The appendfsync policy: 0 for always, 1 for everysec, 2 for no. */
  'policy',
  'syncsUs',
] as const;
