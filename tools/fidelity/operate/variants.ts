/**
 * The option values that distinguish the variants of the manual failover, replica migration and
 * reshard experiments.
 */

/** The options of CLUSTER FAILOVER. `plain` means no option. */
export const FAILOVER_MODES = ['plain', 'FORCE', 'TAKEOVER'] as const;
/** Which node of a shard is killed before a replica migrates to that shard. */
export const KILLED = ['replica', 'master'] as const;
/** How much of their slot map clients refresh after a MOVED reply: only that slot, or all slots. */
export const REFRESHES = ['slot', 'all'] as const;
