export const english = {
  tab: 'Failover',
  title: 'Failover',
  empty: 'No failover yet. Kill a master that has a replica; its phases write themselves here.',
  noReplicas:
    'No failover yet. This cluster has no replicas: start one with replicas to see a failover.',
  noCluster:
    'No failover: without Cluster nobody replaces a master. REPLICAOF NO ONE, sent to a replica, promotes it by hand.',
  emptyWatched:
    'No failover yet. Kill the master: the Sentinels replace it, and the phases write themselves here. SENTINEL FAILOVER on one of them does it by hand.',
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
  outcomeWon: 'won',
  outcomeNoFailover: 'no failover',
  outcomeReturned: 'master returned',
  columnPhase: 'phase',
  columnTook: 'took',
  columnPromise: 'promised',
  total: 'total',
  hintTotal:
    'fault → first write that succeeds: the sum of these phases; promised for a node-timeout of {{timeout}}',
  phaseDetect: 'Detection',
  phaseAgree: 'Agreement',
  phaseDelay: 'Election delay',
  phaseVote: 'Vote',
  phaseWrite: 'Client recovery',
  phaseSpread: 'Propagation',
  hintDetect: 'fault → first PFAIL; 1 to 1.5 × node-timeout',
  hintAgree:
    'first PFAIL → FAIL; a majority of masters must report it, within 2 × node-timeout of the fault',
  hintDelay:
    'FAIL → votes requested; 500–999 ms at random, 1000 ms more per rank, up to 200 ms of cron ticks',
  hintVote: 'votes requested → won; before the attempt expires, max(2 × node-timeout, 2 s)',
  hintWrite: 'won → the first write that succeeds: clients have to find the new master',
  hintSpread:
    'meanwhile, and no part of the total: won → the last live node accepts the new owner; one message, else gossip; a node out of reach learns it once that is healed',
  phaseElect: 'Leader election',
  phaseChoose: 'Replica selection',
  phasePromote: 'Promotion',
  phaseReconfigure: 'Reconfiguration',
  phaseSwitch: 'Address switch',
  hintSentinelTotal:
    'fault → first write that succeeds: the sum of these phases; promised for down-after-milliseconds {{downAfter}}',
  hintSdown:
    'fault → first Sentinel that finds it down (+sdown): no answer for down-after-milliseconds ({{downAfter}}), counted from the first PING that is not answered',
  hintOdown:
    'first +sdown → +odown: {{quorum}} Sentinels (quorum) must find it down; they ask each other once a second',
  hintElect:
    '+odown → a Sentinel is elected: {{votes}} votes, more than half of all Sentinels ever known; who fails tries again after 2 × failover-timeout ({{timeout}})',
  hintChoose:
    'elected → a replica is chosen: lowest replica-priority above 0, then most data, then lowest run ID',
  hintPromote:
    'chosen → its INFO says that it is a master; given up after failover-timeout ({{timeout}})',
  hintSentinelWrite:
    'promoted → the first write that succeeds: clients have to ask a Sentinel where the master is',
  hintReconfigure:
    'meanwhile, and no part of the total: promoted → all other replicas follow the new master, {{parallel}} at a time (parallel-syncs); ended after failover-timeout ({{timeout}})',
  hintSwitch:
    'meanwhile, and no part of the total: promoted → all Sentinels tell clients the new address (+switch-master); the one that leads comes last',
  notYet: '–',
  never: 'not reached',
  onceHealed: 'once in reach',
  verdictWithin: 'as promised',
  verdictEarly: 'earlier than promised',
  verdictLate: 'later than promised',
  verdictUnknown: 'not finished',
  faultKill: '{{master}} was killed.',
  faultPause: '{{master}} was paused.',
  faultPowerCut: '{{master}} lost its power.',
  faultCut: '{{master}} was cut off.',
  faultCrashed: '{{master}} crashed.',
  faultExited: '{{master}} exited: its log says why.',
  faultBusy: '{{master}} was busy with {{command}} and answered nobody.',
  faultSlow: 'What passes between {{master}} and others took longer.',
  faultLossy: 'Packets between {{master}} and others got lost.',
  faultDiskFull:
    '{{master}} could not write to its disk, which was full: it answered MISCONF, even to PING.',
  faultDiskSlow: '{{master}} waited for its disk, which was slow, and answered nobody.',
  faultOther: '{{master}} did not answer in time.',
  faultUnfit: 'Sentinels get no good answer from {{master}}.',
  whyWon:
    '{{fault}} {{reports}} of {{reportsNeeded}} masters needed agreed on FAIL after {{fail}}; {{winner}} (rank #{{rank}}) waited {{delay}} and won {{votes}} votes ({{votesNeeded}} needed). Writes succeed again after {{outage}}.',
  whyWonCut:
    '{{fault}} {{reports}} of {{reportsNeeded}} masters needed agreed on FAIL after {{fail}}; {{winner}} (rank #{{rank}}) waited {{delay}} and won {{votes}} votes ({{votesNeeded}} needed). It took its first write {{outage}} after the cut.',
  whyWonWaiting:
    '{{fault}} {{reports}} of {{reportsNeeded}} masters needed agreed on FAIL after {{fail}}; {{winner}} (rank #{{rank}}) waited {{delay}} and won {{votes}} votes ({{votesNeeded}} needed). No write has succeeded yet.',
  whyWonIdle:
    '{{fault}} {{reports}} of {{reportsNeeded}} masters needed agreed on FAIL after {{fail}}; {{winner}} (rank #{{rank}}) waited {{delay}} and won {{votes}} votes ({{votesNeeded}} needed).',
  whyReturned: '{{fault}} It came back before anybody replaced it.',
  whyNone: '{{fault}} Nobody replaced it.',
  waitPfail:
    '{{fault}} Nobody holds PFAIL yet: that takes a node-timeout ({{timeout}}) without an answer; {{left}} more at least.',
  waitPfailAny:
    '{{fault}} Nobody holds PFAIL yet: that takes a node-timeout ({{timeout}}) without an answer.',
  waitAgreement:
    '{{fault}} {{master}} is PFAIL for {{have}} of {{need}} masters needed; gossip must bring the other reports.',
  waitNoMajority:
    '{{fault}} Nobody can replace it: {{reason}}. Nothing can happen until more of them are back.',
  waitApart: '{{fault}} Nobody can replace it: {{reason}}, until the cut is healed.',
  waitAlone: '{{fault}} No other node is running: nobody notices.',
  waitNoReplica:
    '{{fault}} It has no replica to promote: its slots stay down until {{master}} is back.',
  waitSchedule:
    '{{master}} is FAIL for {{reports}} of {{reportsNeeded}} masters needed; its replica plans an election at its next cron tick, within 100 ms.',
  waitDelay:
    '{{master}} is FAIL for {{reports}} of {{reportsNeeded}} masters needed; {{candidate}} waits {{left}} more before it asks for votes (rank #{{rank}}).',
  waitTick:
    '{{master}} is FAIL for {{reports}} of {{reportsNeeded}} masters needed; {{candidate}} has waited long enough and asks for votes at its next cron tick.',
  waitVotes: '{{candidate}} asked for votes in epoch {{epoch}} and has {{have}} of {{need}}.',
  waitRefused:
    '{{candidate}} asked for votes in epoch {{epoch}} and has {{have}} of {{need}}. {{denier}} does not vote: {{reason}}.',
  waitBlocked: '{{fault}} {{candidate}} cannot stand for election: {{reason}}.',
  sentinelWon:
    '{{fault}} After {{odown}} {{agreed}} Sentinels agreed that it is down ({{quorum}} needed); {{leader}} won {{votes}} votes ({{votesNeeded}} needed) and promoted {{winner}}.',
  sentinelOrdered:
    '{{leader}} was told to replace {{master}} (SENTINEL FAILOVER). It asked nobody, and promoted {{winner}}.',
  sentinelUnrest: '{{master}} itself was well: {{reason}}.',
  sentinelWrites: 'Writes succeed again after {{outage}}.',
  sentinelFirst: 'It took its first write {{outage}} after the cut.',
  sentinelNoWrites: 'No write has come to {{winner}} yet.',
  sentinelFollowing:
    'The other replicas are led to {{winner}}, {{parallel}} at a time (parallel-syncs): {{following}} so far.',
  waitSdown:
    '{{fault}} No Sentinel finds it down yet: that takes down-after-milliseconds ({{downAfter}}) without an answer; {{left}} more at least.',
  waitSdownAny:
    '{{fault}} No Sentinel finds it down yet: that takes down-after-milliseconds ({{downAfter}}) without an answer to PING.',
  waitOdown:
    'Sentinels that find {{master}} down (+sdown): {{have}}, needed: {{need}}. They ask each other once a second.',
  waitSentinelVotes:
    '{{sentinel}} wants to replace {{master}}. Its votes: {{have}}, needed: {{need}}. It gives up in {{left}}.',
  waitChoice: '{{sentinel}} was elected to replace {{master}}, and is choosing a replica.',
  waitPromotion:
    '{{sentinel}} tells {{candidate}} to be a master (SLAVEOF NO ONE). Its INFO, asked for every second, will show it.',
  waitRetry: '{{fault}} {{abort}} Next try in {{left}}: {{reason}}.',
  waitBarred: '{{fault}} Nobody replaces it: {{reason}}.',
  unfit: '{{node}}: {{reason}}.',
  nextTry: 'Next try in {{left}}.',
  abortNotElected: 'Nobody was elected.',
  abortNoGoodSlave: 'There was no replica to promote.',
  abortSlaveTimeout: 'The chosen replica did not become a master.',
  handover: 'By hand: {{master}} → {{replica}}',
  handoverForced:
    '{{how}} did not wait for {{master}}: what {{replica}} had not copied yet is lost.',
  handoverPause: 'pause',
  handoverOffsets: 'offsets',
  handoverVote: 'vote',
  handoverSwitch: 'switch',
  handoverWaited: 'Clients of {{master}} waited {{time}} for their writes.',
  exposed: 'If {{master}} failed now, nobody could replace it: {{reason}}.',
  exposedReplica: 'If {{master}} failed now, {{node}} could not replace it: {{reason}}.',
  causeSync: '{{node}} is not in sync with {{master}}: {{reason}}.',
  causeWrite: '{{node}} takes no writes: {{reason}}.',
  causeProgram: 'A program at {{node}} is not served: {{reason}}.',
  causeRedirect: 'New clients cannot reach {{node}}: {{reason}}.',
  causeTrust: 'Nodes that run are taken for failed: {{reason}}.',
  causeMore: '{{sentence}} So it is with {{names}}, too.',
  aReplica: 'a replica',
  waveMasters: '{{count}} masters',
  wave_running: 'under way',
  wave_stuck: 'a person is needed',
  wave_over: 'over',
  waveCount: '{{count}} of {{all}}',
  waveMajority: '{{need}} of {{all}} masters',
  waveReplace: 'replace',
  wavePace: '{{rate}} a second, {{count}} to go',
  waveReturned: '{{count}} came back',
  waveLast: 'the last after {{after}}',
  waveDetectHint: 'From the fault to the first PFAIL of each master: the quickest and the slowest.',
  waveAgreeHint: 'From the first PFAIL of each master to its FAIL: the quickest and the slowest.',
  waveReplaceHint:
    'A master gives one vote in each epoch, so replicas that ask at the same time can split the votes, and must ask again.',
  stays_noReplica: 'cannot be replaced: no replica runs. Start one of the shard’s nodes again.',
  stays_apart: 'cannot be replaced: the replicas are cut off. Start the master, or heal the cut.',
  stays_noMajority: 'cannot be replaced: too few masters can vote. Bring masters back.',
  stays_unfit: 'cannot be replaced: no replica may stand. Select the shard to see why.',
  stays_unwatched: 'cannot be replaced: nobody watches. Promote a replica by hand.',
  stays_forgotten: 'came back without files: nobody claims the slots.',
  waveRetry_one: '{{count}} replica got too few votes, and stands again in {{seconds}} s.',
  waveRetry_other: '{{count}} replicas got too few votes; the first stands again in {{seconds}} s.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly anatomy: typeof english;
  }
}
