/** How a full synchronisation goes: by the master's disk, or from a child to the socket after so many seconds. */
export const SYNCS = ['disk', 'diskless0', 'diskless5'] as const;
/** How a link is cut: the replica is refused, or its bytes vanish. */
export const CUTS = ['reset', 'drop'] as const;
/** The part that ends: a process, whose kernel still sends what it was given, or the whole machine. */
export const CRASHES = ['process', 'machine'] as const;
/**
 * The files that a server keeps: none, snapshots (each second, or by default), or an append-only file with its fsync.
 */
export const KEPT = ['nothing', 'snapshots', 'default', 'always', 'everysec', 'no'] as const;
