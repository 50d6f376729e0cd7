/** The variants of the cluster operation experiments. */

/** The options of CLUSTER FAILOVER. `plain` means no option. */
export const FAILOVER_MODES = ['plain', 'FORCE', 'TAKEOVER'] as const;
/** Which node of a shard is killed before a replica migrates to that shard. */
export const KILLED = ['replica', 'master'] as const;
/** The part of the slot map that clients refresh after MOVED. */
export const REFRESHES = ['slot', 'all'] as const;
