export const english = {
  tab: 'Failover',
  title: 'Failover',
  empty: 'No failover yet. Kill a master that has a replica to see each phase here.',
  noReplicas:
    'No failover yet. This cluster has no replicas: start one with replicas to see a failover.',
  noCluster:
    'This deployment has no automatic failover. Send REPLICAOF NO ONE to a replica to promote it manually.',
  emptyWatched:
    'No failover yet. Kill the master to see each phase of a Sentinel failover here, or send SENTINEL FAILOVER to a Sentinel for a manual failover.',
  which: '{{master}} → {{winner}}',
  whichRunning: '{{master}} → ?',
  place: '{{at}} of {{of}}',
  earlier: 'Earlier failover',
  later: 'Later failover',
  noEarlier: 'this is the first',
  noLater: 'this is the last',
  showChain: 'Show its causes on the timeline',
  epoch: 'epoch {{epoch}}',
  outcomeRunning: 'running',
  outcomeWon: 'completed',
  outcomeNoFailover: 'no failover',
  outcomeReturned: 'master returned',
  columnPhase: 'Phase',
  columnTook: 'Duration',
  columnPromise: 'Expected range',
  total: 'Total',
  hintTotal:
    'From the fault to the first successful write. The expected range assumes a node timeout of {{timeout}}.',
  phaseDetect: 'Detection',
  phaseAgree: 'Agreement',
  phaseDelay: 'Election delay',
  phaseVote: 'Vote',
  phaseWrite: 'Client recovery',
  phaseSpread: 'Propagation',
  hintDetect: 'From the fault to the first PFAIL: 1 to 1.5 × the node timeout.',
  hintAgree:
    'From the first PFAIL to FAIL. A majority of masters must report it, within 2 × the node timeout of the fault.',
  hintDelay:
    'From FAIL to the vote request: the election timer shown in the lanes (500–999 ms at random, plus 1000 ms per rank) and up to 200 ms of waiting for cron ticks.',
  hintVote:
    'From the vote request to the win. The attempt expires after max(2 × node-timeout, 2 s).',
  hintWrite: 'From the win to the first successful write. Clients must find the new master.',
  hintSpread:
    'From the win until the last running node accepts the new owner, by a direct message or by gossip. A node that cannot be reached learns it after the partition heals. This is not part of the total.',
  phaseElect: 'Leader election',
  phaseChoose: 'Replica selection',
  phasePromote: 'Promotion',
  phaseReconfigure: 'Reconfiguration',
  phaseSwitch: 'Address switch',
  hintSentinelTotal:
    'From the fault to the first successful write. The expected range assumes down-after-milliseconds {{downAfter}}.',
  hintSdown:
    'From the fault until the first Sentinel marks the master as down (+sdown): no reply for down-after-milliseconds ({{downAfter}}), counted from the first unanswered PING.',
  hintOdown:
    'From the first +sdown to +odown. {{quorum}} Sentinels (the quorum) must mark the master as down; they ask each other once a second.',
  hintElect:
    'From +odown until a leader is elected with {{votes}} votes, a majority of all known Sentinels. A Sentinel that loses retries after 2 × failover-timeout ({{timeout}}).',
  hintChoose:
    'From the election until the leader selects a replica: by lowest replica-priority above 0, then highest offset, then lowest run ID.',
  hintPromote:
    'From the selection until the replica’s INFO reports the master role. The leader aborts after failover-timeout ({{timeout}}).',
  hintSentinelWrite:
    'From the promotion to the first successful write. Clients must ask a Sentinel for the master’s address.',
  hintReconfigure:
    'From the promotion until all other replicas replicate from the new master, {{parallel}} at a time (parallel-syncs), or until failover-timeout ({{timeout}}). This is not part of the total.',
  hintSwitch:
    'From the promotion until all Sentinels give clients the new address (+switch-master); the leader switches last. This is not part of the total.',
  notYet: '–',
  never: 'not reached',
  onceHealed: 'once reachable',
  verdictWithin: 'within the expected range',
  verdictEarly: 'faster than expected',
  verdictLate: 'slower than expected',
  verdictUnknown: 'not finished',
  faultKill: '{{master}} was killed.',
  faultPause: '{{master}} was paused.',
  faultPowerCut: '{{master}} lost power.',
  faultCut: '{{master}} was cut off.',
  faultCrashed: '{{master}} crashed.',
  faultExited: '{{master}} exited: its log says why.',
  faultBusy: '{{master}} was busy with {{command}} and did not respond.',
  faultSlow: 'The latency between {{master}} and other nodes increased.',
  faultLossy: 'Packets between {{master}} and other nodes were lost.',
  faultDiskFull:
    '{{master}} could not write to its disk, which was full: it answered MISCONF, even to PING.',
  faultDiskSlow: '{{master}} was blocked on its slow disk and did not respond.',
  faultOther: '{{master}} did not answer in time.',
  faultUnfit: 'The Sentinels get no valid reply from {{master}}.',
  whyWon:
    '{{fault}} {{reports}} of {{masters}} masters agreed on FAIL after {{fail}}. {{winner}} (rank #{{rank}}) waited {{delay}} and won {{votes}} votes ({{votesNeeded}} needed). Writes resumed after {{outage}}.',
  whyWonCut:
    '{{fault}} {{reports}} of {{masters}} masters agreed on FAIL after {{fail}}. {{winner}} (rank #{{rank}}) waited {{delay}} and won {{votes}} votes ({{votesNeeded}} needed). It accepted its first write {{outage}} after the partition began.',
  whyWonWaiting:
    '{{fault}} {{reports}} of {{masters}} masters agreed on FAIL after {{fail}}. {{winner}} (rank #{{rank}}) waited {{delay}} and won {{votes}} votes ({{votesNeeded}} needed). No write has succeeded yet.',
  whyWonOrdered: '{{fault}} An operator promoted {{winner}} with CLUSTER FAILOVER.',
  whyWonIdle:
    '{{fault}} {{reports}} of {{masters}} masters agreed on FAIL after {{fail}}. {{winner}} (rank #{{rank}}) waited {{delay}} and won {{votes}} votes ({{votesNeeded}} needed).',
  whyReturned: '{{fault}} It came back before a replica was promoted.',
  whyNone: '{{fault}} No replica was promoted.',
  waitPfail:
    '{{fault}} No node has marked it PFAIL yet. That takes a node timeout ({{timeout}}) without a reply, so at least {{left}} more.',
  waitPfailAny:
    '{{fault}} No node has marked it PFAIL yet. That takes a node timeout ({{timeout}}) without a reply.',
  waitAgreement:
    '{{fault}} {{master}} is marked PFAIL by {{have}} of {{masters}} masters, and FAIL needs {{need}}. The reports spread by gossip.',
  waitNoMajority:
    '{{fault}} No replica can be promoted: {{reason}}. The failover cannot proceed until more masters are back.',
  waitApart: '{{fault}} No replica can be promoted until the partition heals: {{reason}}.',
  waitAlone: '{{fault}} No other node is running to detect the failure.',
  waitNoReplica:
    '{{fault}} It has no replica to promote: its slots stay down until {{master}} is back.',
  waitSchedule:
    '{{reports}} of {{masters}} masters agreed that {{master}} has failed (FAIL). Its replica will schedule an election at its next cron tick, within 100 ms.',
  waitDelay:
    '{{reports}} of {{masters}} masters agreed that {{master}} has failed (FAIL). {{candidate}} waits {{left}} more before it asks for votes (rank #{{rank}}).',
  waitTick:
    '{{reports}} of {{masters}} masters agreed that {{master}} has failed (FAIL). {{candidate}} has waited long enough and asks for votes at its next cron tick.',
  waitVotes: '{{candidate}} asked for votes in epoch {{epoch}} and has {{have}} of {{need}}.',
  waitRefused:
    '{{candidate}} asked for votes in epoch {{epoch}} and has {{have}} of {{need}}. {{denier}} does not vote: {{reason}}.',
  waitBlocked: '{{fault}} {{candidate}} cannot start an election: {{reason}}.',
  sentinelWon:
    '{{fault}} After {{odown}} {{agreed}} Sentinels agreed that it is down ({{quorum}} needed); {{leader}} won {{votes}} votes ({{votesNeeded}} needed) and promoted {{winner}}.',
  sentinelOrdered:
    '{{leader}} was told to fail over {{master}} (SENTINEL FAILOVER). It promoted {{winner}} without asking the other Sentinels.',
  sentinelUnrest: '{{master}} itself was healthy: {{reason}}.',
  sentinelWrites: 'Writes resumed after {{outage}}.',
  sentinelFirst: 'It accepted its first write {{outage}} after the partition began.',
  sentinelNoWrites: '{{winner}} has not received a write yet.',
  sentinelFollowing:
    'The other replicas are being reconfigured to replicate from {{winner}}, {{parallel}} at a time (parallel-syncs): {{following}} so far.',
  waitSdown:
    '{{fault}} No Sentinel has marked it as down yet. That takes down-after-milliseconds ({{downAfter}}) without a reply, so at least {{left}} more.',
  waitSdownAny:
    '{{fault}} No Sentinel has marked it as down yet. That takes down-after-milliseconds ({{downAfter}}) without a reply to PING.',
  waitOdown:
    'Sentinels that have marked {{master}} as down (+sdown): {{have}}, needed: {{need}}. They ask each other once a second.',
  waitSentinelVotes:
    '{{sentinel}} is trying to lead the failover of {{master}}. Its votes: {{have}}, needed: {{need}}. It gives up in {{left}}.',
  waitChoice:
    '{{sentinel}} was elected to lead the failover of {{master}}, and is choosing a replica.',
  waitPromotion:
    '{{sentinel}} is promoting {{candidate}} (SLAVEOF NO ONE), and checks its INFO every second to confirm the new role.',
  waitRetry: '{{fault}} {{abort}} Next try in {{left}}: {{reason}}.',
  waitBarred: '{{fault}} No replica is promoted: {{reason}}.',
  unfit: '{{node}}: {{reason}}.',
  nextTry: 'Next try in {{left}}.',
  abortNotElected: 'No leader was elected.',
  abortNoGoodSlave: 'There was no replica to promote.',
  abortSlaveTimeout: 'The chosen replica did not become a master.',
  handover: 'Manual failover: {{master}} → {{replica}}',
  handoverForced:
    '{{how}} did not wait for {{master}}, so writes that had not reached {{replica}} are lost.',
  handoverPause: 'Write pause',
  handoverOffsets: 'Offset catch-up',
  handoverVote: 'Vote',
  handoverSwitch: 'Role switch',
  handoverWaited: 'Clients of {{master}} waited {{time}} for their writes.',
  exposed: 'If {{master}} failed now, it could not be replaced: {{reason}}.',
  exposedReplica: 'If {{master}} failed now, {{node}} could not replace it: {{reason}}.',
  causeSync: '{{node}} is not in sync with {{master}}: {{reason}}.',
  causeWrite: '{{node}} does not accept writes: {{reason}}.',
  causeProgram: 'An application connected to {{node}} is not served: {{reason}}.',
  causeRedirect: 'New clients cannot reach {{node}}: {{reason}}.',
  causeTrust: 'Running nodes are being marked as failed: {{reason}}.',
  causeMore: '{{sentence}} The same applies to {{names}}.',
  aReplica: 'a replica',
  waveMasters: '{{count}} masters',
  wave_running: 'in progress',
  wave_stuck: 'manual action required',
  wave_over: 'finished',
  waveCount: '{{count}} of {{all}}',
  waveMajority: '{{need}} of {{all}} masters',
  waveReplace: 'Promotion',
  wavePace: '{{rate}} a second, {{count}} to go',
  waveReturned: '{{count}} came back',
  waveLast: 'the last after {{after}}',
  waveDetectHint: 'From the fault to the first PFAIL of each master: the quickest and the slowest.',
  waveAgreeHint: 'From the first PFAIL of each master to its FAIL: the quickest and the slowest.',
  waveReplaceHint:
    'A master gives one vote in each epoch, so replicas that ask at the same time can split the votes, and must ask again.',
  stays_noReplica: 'cannot be replaced: no replica is running. Restart one of the shard’s nodes.',
  stays_apart:
    'cannot be replaced: the replicas are cut off. Restart the master, or heal the partition.',
  stays_noMajority: 'cannot be replaced: too few masters can vote. Bring masters back.',
  stays_unfit: 'cannot be replaced: no replica is eligible. Select the shard to see why.',
  stays_unwatched: 'cannot be replaced: no Sentinel is monitoring it. Promote a replica manually.',
  stays_forgotten: 'restarted without its files, so no node claims the slots.',
  waveRetry_one: '{{count}} replica got too few votes, and retries in {{seconds}} s.',
  waveRetry_other: '{{count}} replicas got too few votes; the first retries in {{seconds}} s.',
  nodeTimeout: 'with cluster-node-timeout {{ms}} ms',
  downAfter: 'with down-after-milliseconds {{ms}}',
  inParallel: 'In parallel, not part of the total:',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly anatomy: typeof english;
  }
}
