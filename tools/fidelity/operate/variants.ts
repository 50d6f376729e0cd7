/** The sorts of runs that one experiment on an operated cluster is made of. */

/** Words after CLUSTER FAILOVER; `plain` = none. */
export const FAILOVER_MODES = ['plain', 'FORCE', 'TAKEOVER'] as const;
/** The node that a shard loses before a replica moves there. */
export const KILLED = ['replica', 'master'] as const;
/** The part of the slot map that clients learn anew after MOVED. */
export const REFRESHES = ['slot', 'all'] as const;
