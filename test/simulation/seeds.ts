/** Seeds that once failed, each with a description of the bug. They remain as regression tests. */
export const SEEDS_THAT_FAILED: readonly (readonly [number, string])[] = [
  [
    16,
    'CLUSTER SLOTS lists a node without address; the clients remembered port 0 of every node they asked',
  ],
  [
    34,
    'a connection row was reused while its retransmission was resumed: stream bytes reached a bus link',
  ],
  [38, 'a write that never left its buffer was watched as long as the quiet lasts'],
  [63, 'a PING that travels is no difference between a replica and its master'],
  [193, 'a node back from a power cut was remembered without its address'],
  [203, 'one lost segment drew a retransmission of 102 s that outlived the fault'],
  [370, 'a dying listener freed the row of a connection that was just being opened'],
  [486, 'the same, with a client whose next write went to a stranger'],
  [623, 'a replica waits repl-timeout for a master that lost power: the quiet must outlast it'],
  [701, 'PFAIL about an identity without address is no gap in the coverage'],
  [
    3077,
    'a write that its only copy had was done with although a copy without it joined before the answer',
  ],
  [5020, 'the only node lost its files: nobody owns anything, so nothing can be settled'],
  [6088, 'a segment in flight overtook what was being retransmitted before it'],
  [7131, 'replicas that slept through a FAIL and woke to a master without address never stand'],
  [
    30800,
    'a replica took the stranger at its dead master’s address for its master, copied nothing, and won',
  ],
  [41988, 'a master that slept through a FAIL and woke to one without address never votes'],
  [60844, 'master and replica lost their files: two strangers, and nothing can be settled'],
];

/** Seeds that once failed in runs with operator actions. */
export const OPERATED_SEEDS_THAT_FAILED: readonly (readonly [number, string])[] = [
  [
    7,
    'a replica won, lost its files and was gone before a master that was cut off had heard whose the slots are',
  ],
  [93, 'a replica copies from an old address of its master for ever'],
  [
    5571,
    'a master deleted the keys of slots it lost, which no replica is told, and became a replica without them',
  ],
  [5857, 'a MIGRATE that a manual failover had put off woke its server for ever'],
  [5586, 'a replica copied the empty master that came back where its own had been, and won'],
  [145, 'a master without good replicas takes no keys, and the slot stays open'],
  [1452, 'a master took slots from another, gave them up as a replica, and nobody had them'],
  [30541, 'an imported slot and a takeover took the same epoch on two sides of a cut'],
  [168, 'two masters had the same key, and the repair may compare values only with DEBUG'],
  [173, 'redis-cli repairs nothing where a master is gone'],
  [359, 'replicas keep the keys of a slot that their master lost'],
  [857, 'such a replica is a master later, and still has them'],
  [3041, 'a replica that had moved to a dead master won without any of its data'],
];
