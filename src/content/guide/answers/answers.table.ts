/** The common questions. Each one's wording and text are in `guide/en/answers/NAME.md` and its translation. */

export const SUBJECTS = ['replication', 'sentinel', 'cluster', 'persistence', 'memory'] as const;

export interface CommonQuestion {
  readonly name: string;
  readonly subject: (typeof SUBJECTS)[number];
  /** The names of the questions that a reader is likely to ask next. */
  readonly related: readonly string[];
}

function answer(name: string, subject: CommonQuestion['subject'], related: string): CommonQuestion {
  return { name, subject, related: related.split(' ') };
}

/** The most asked come first. */
export const ANSWERS: readonly CommonQuestion[] = [
  answer('consistency', 'replication', 'split-brain replication-lag appendfsync'),
  answer('master-crash', 'replication', 'what-is-sentinel cluster-failover old-master'),
  answer('split-brain', 'sentinel', 'limit-split-brain consistency old-master'),
  answer('hash-slots', 'cluster', 'forwarding slots-per-node hash-tags'),
  answer('replication-lag', 'replication', 'read-from-replicas consistency how-replication-works'),
  answer('sdown-and-odown', 'sentinel', 'one-sentinel sentinel-leader three-sentinels'),
  answer('forwarding', 'cluster', 'hash-slots moved-or-ask read-from-replicas'),
  answer('empty-master', 'replication', 'rdb-or-aof consistency master-crash'),
  answer('what-is-sentinel', 'sentinel', 'sdown-and-odown replica-selection master-discovery'),
  answer('cluster-failover', 'cluster', 'three-masters cluster-priority gossip'),
  answer('how-replication-works', 'replication', 'psync replication-lag periodic-sync'),
  answer('rdb-or-aof', 'persistence', 'appendfsync bgsave aof-rewrite'),
  answer('psync', 'replication', 'backlog-and-buffer how-replication-works periodic-sync'),
  answer('sentinel-or-cluster', 'cluster', 'hash-slots what-is-sentinel hash-tags'),
  answer('slot-count', 'cluster', 'slots-per-node consistent-hashing gossip'),
  answer('three-sentinels', 'sentinel', 'sentinel-leader one-sentinel three-masters'),
  answer('eviction', 'memory', 'expiry big-key sentinel-or-cluster'),
  answer('moved-or-ask', 'cluster', 'forwarding resharding hash-slots'),
  answer('replica-selection', 'sentinel', 'cluster-priority sentinel-leader what-is-sentinel'),
  answer('limit-split-brain', 'sentinel', 'split-brain consistency three-sentinels'),
  answer('appendfsync', 'persistence', 'rdb-or-aof aof-rewrite consistency'),
  answer('three-masters', 'cluster', 'cluster-failover full-coverage three-sentinels'),
  answer('sentinel-leader', 'sentinel', 'sentinel-raft three-sentinels replica-selection'),
  answer('old-master', 'sentinel', 'split-brain master-discovery empty-master'),
  answer('hot-key', 'memory', 'read-from-replicas big-key sentinel-or-cluster'),
  answer('read-from-replicas', 'replication', 'replication-lag hot-key sentinel-or-cluster'),
  answer('resharding', 'cluster', 'moved-or-ask consistent-hashing slots-per-node'),
  answer('gossip', 'cluster', 'cluster-failover slot-count three-masters'),
  answer('full-coverage', 'cluster', 'three-masters cluster-failover limit-split-brain'),
  answer('hash-tags', 'cluster', 'hash-slots sentinel-or-cluster moved-or-ask'),
  answer('consistent-hashing', 'cluster', 'hash-slots resharding slot-count'),
  answer('bgsave', 'persistence', 'rdb-or-aof aof-rewrite big-key'),
  answer('expiry', 'memory', 'eviction replication-lag how-replication-works'),
  answer('master-discovery', 'sentinel', 'what-is-sentinel old-master forwarding'),
  answer('backlog-and-buffer', 'replication', 'psync how-replication-works replication-lag'),
  answer('big-key', 'memory', 'hot-key bgsave resharding'),
  answer('aof-rewrite', 'persistence', 'rdb-or-aof appendfsync bgsave'),
  answer('slots-per-node', 'cluster', 'slot-count hash-slots resharding'),
  answer('cluster-priority', 'cluster', 'replica-selection cluster-failover consistency'),
  answer('one-sentinel', 'sentinel', 'sdown-and-odown three-sentinels sentinel-leader'),
  answer('sentinel-raft', 'sentinel', 'sentinel-leader one-sentinel consistency'),
  answer('periodic-sync', 'replication', 'psync how-replication-works bgsave'),
];
