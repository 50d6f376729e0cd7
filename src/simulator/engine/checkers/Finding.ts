/**
 * A checker's finding: either a violated invariant, or a known state from which real Redis cannot
 * recover either.
 */

export interface Finding {
  readonly checker:
    | 'slotOwners'
    | 'shards'
    | 'views'
    | 'replicas'
    | 'histories'
    | 'losses'
    | 'bounds'
    | 'openSlots'
    | 'strayKeys'
    | 'sentinels';
  /** The name of the known Redis limitation, or null if the finding is an invariant violation. */
  readonly exception: ExceptionName | null;
  /** Debugging detail in English. It is never shown on the page. */
  readonly detail: string;
}

/** States that Redis 7.0.15 does not recover from automatically. */
export type ExceptionName =
  /**
   * A node that lost its nodes.conf knows no other node, and stays isolated until an operator runs
   * CLUSTER MEET.
   */
  | 'stranger'
  /** A slot owner's node ID no longer exists, and too few masters remain to elect a replacement. */
  | 'noMajority'
  /**
   * A slot owner restarted with a new node ID before the old ID was marked as failed. The old ID
   * loses its address (`noaddr`), and nodes without an address are never marked PFAIL.
   */
  | 'addressTaken'
  /**
   * A master's node ID ceased to exist before a partitioned node learned which slots that master
   * owned. The partitioned node never finds out, because nodes announce only their own slots.
   */
  | 'unannouncedOwner'
  /**
   * Two masters took the same epoch without a vote, through a takeover or a slot import, and have
   * not communicated since. The first master to detect the collision will take a greater epoch.
   */
  | 'unannouncedEpoch'
  /**
   * A replica still replicates from its master's old address, although it has learned the new one.
   */
  | 'astrayReplica'
  /**
   * A slot stays open (migrating or importing) because a master is unreachable. In that case
   * redis-cli repairs nothing unless it is forced to.
   */
  | 'goneMaster'
  /**
   * A slot stays open (migrating or importing) because two masters have different values for a key,
   * and redis-cli does not choose between them.
   */
  | 'twoValues'
  /** A slot stays open because its target has reached maxmemory, and rejects the keys. */
  | 'fullTarget'
  /**
   * A master has stale keys. It was a replica when its shard lost a slot, and only the previous
   * master deleted the slot's keys.
   */
  | 'keptKeys'
  /**
   * A master deleted the keys of its lost slots, and then became the replica of a node that still
   * has those keys, because such deletions are not propagated. A partial resync does not restore
   * them.
   */
  | 'untoldDeletion'
  /** A slot owner's node ID no longer exists, and the owner had no replica. */
  | 'noReplica'
  /** Every replica of the failed master has cluster-replica-no-failover enabled. */
  | 'noReplicaFailover'
  /**
   * Every replica has been disconnected from its master for longer than
   * cluster-replica-validity-factor allows.
   */
  | 'dataTooOld'
  /**
   * A replica follows a dead master that owned no slots, so no election is held and the replica
   * gets no new master.
   */
  | 'masterWithoutSlots'
  /**
   * A Sentinel lost its configuration file, forgot its vote, and has therefore voted twice in one
   * epoch.
   */
  | 'sentinelLostVote'
  /**
   * A Sentinel that has not yet discovered most other Sentinels treats a minority as a majority.
   */
  | 'undiscoveredSentinel'
  /**
   * A replica that no Sentinel has discovered keeps its old master. Sentinels discover replicas
   * only through a master's INFO.
   */
  | 'unseenReplica'
  /** A master was made a replica by a command, and all of its replicas have replica-priority 0. */
  | 'noPromotableReplica'
  /** Writes are rejected because there are too few good replicas (min-replicas-to-write). */
  | 'tooFewReplicas';

export function broken(checker: Finding['checker'], detail: string): Finding {
  return { checker, exception: null, detail };
}

export function excepted(
  checker: Finding['checker'],
  exception: ExceptionName,
  detail: string,
): Finding {
  return { checker, exception, detail };
}
