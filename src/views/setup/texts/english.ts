/** The page's words about texts that tell of a deployment; their readers in `files/texts` name the sentences. */
export const english = {
  is_unknown:
    "This is nothing known here: bring CLUSTER NODES, a redis.conf, a sentinel.conf, a Sentinel's log or Redis commands.",
  is_answer:
    "This is what a command answered, and tells no deployment: bring CLUSTER NODES, INFO or CONFIG GET '*'.",
  is_clusterInfo:
    'This is CLUSTER INFO, which names no node: paste what CLUSTER NODES prints to open your cluster.',
  is_serverLog:
    'This is the log of a redis-server: paste its redis.conf for the settings, or CLUSTER NODES to open your cluster.',
  is_slowlog: 'This is a SLOWLOG, no traffic to replay.',
  is_info: 'This is INFO: the settings that show in it were taken.',
  is_sentinelLog: "This is a Sentinel's log: the run below has what it watches.",
  slowCount_one: 'While it ran, the server served no other client:',
  slowCount_other: 'While one of these {{count}} ran, the server served no other client:',
  slowCommand: '{{ms}} ms: {{command}}',
  infoLinkUp: 'A replica of {{master}}, and connected to it.',
  infoLinkDown: 'A replica of {{master}}: its link has been down for {{seconds}} s.',
  infoLinkNever: 'A replica of {{master}}: its link is down.',
  infoStaleSentinel:
    'Sentinels will not promote it if the link broke more than 10 × down-after-milliseconds before they found the master down.',
  infoStaleCluster:
    'It stands for election only while that is below cluster-node-timeout × (cluster-replica-validity-factor + 1) + repl-ping-replica-period; with a factor of 0, always.',
  infoNever: 'Its replica-priority is 0: Sentinels never promote it.',
  infoOfCluster:
    "To open this cluster, paste what CLUSTER NODES prints; CONFIG GET '*' has all its settings.",
  logWatches: 'It watches {{name}} at {{address}}.',
  logWatchesQuorum: 'It watches {{name}} at {{address}}, quorum {{quorum}}.',
  logSwitched: '{{at}}: {{name}} moved to {{address}}.',
  abortNoGoodReplica:
    '{{at}}: the failover of {{name}} was given up ({{event}}). Every replica was down, silent for 5 s, had replica-priority 0, or had lost the master more than 10 × down-after-milliseconds before it was found down.',
  abortNotElected:
    '{{at}}: the failover of {{name}} was given up ({{event}}). Within 10 s, or a shorter failover-timeout, too few Sentinels had voted for this one: they were out of reach, or had voted for another.',
  abortReplicaTimeout:
    '{{at}}: the failover of {{name}} was given up ({{event}}). The chosen replica did not become a master within failover-timeout: it was out of reach, or may not be told SLAVEOF NO ONE.',
  logNoReplica: 'These lines name no replica of it: perhaps the Sentinel knew none.',
  logReplicasDown: 'Down by this log: {{replicas}}.',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly texts: typeof english;
  }
}
