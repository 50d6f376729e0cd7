export const english = {
  tab: 'Clients',
  title: 'Clients',
  empty:
    'No clients are running. Give the workload at least one client, and their successes, errors and losses appear here.',
  emptyLive:
    'No simulated clients run in this world: real programs are its clients. As soon as one has written something, what became of it appears here.',
  live: 'Real programs are the clients of this world. What a node serves them is in its Overview and in INFO.',
  programs: 'Programs that wait, listen or are refused',
  connections_one: '{{count}} connection',
  connections_other: '{{count}} connections',
  callers: '{{connections}} ({{names}})',
  program_refused: 'A program was answered {{about}} {{times}} times, and asks again as before.',
  program_replaced:
    'Still at this master, which has been replaced: {{who}}. What it takes will be lost.',
  program_behind:
    '{{about}} of {{caller}} took {{lasted}}. Nobody else was answered meanwhile: {{who}}.',
  program_paused: 'Held back until a pause of the node ends: {{who}}.',
  program_blocked: 'Waiting in {{about}}: {{who}}.',
  program_subscribed: 'Listening to {{about}}: {{who}}.',
  change_replaced:
    'Give the program a time-out, and a client that asks the Cluster or the Sentinels for the master.',
  change_behind:
    'Go through keys with SCAN, delete large ones with UNLINK, and keep scripts short.',
  running_one: '{{count}} client',
  running_other: '{{count}} clients',
  conductOurs:
    'They are clients of our own: they give up after 1 s, learn the slot map anew and never repeat a write. Most libraries wait longer; choose one in the setup.',
  conductOf: 'They behave like {{name}}.',
  conduct_ioredis:
    'It waits for an answer without end: a frozen master stops it for as long as it is frozen. What a broken connection took along is sent again, so a write can be done twice.',
  'conduct_node-redis':
    'It waits for an answer without end: a frozen master stops it for as long as it is frozen. After a master was killed it asks for the new one 5 to 6 s later.',
  'conduct_redis-py-4':
    'It waits for an answer without end: a frozen master stops it for as long as it is frozen. A refused connection is tried five times before it asks for another master.',
  'conduct_redis-py-8':
    'It waits 5 s for an answer and then asks for another master. What was not answered is sent again, so a write can be done twice.',
  'conduct_go-redis':
    'It waits 5 s for an answer and tries the same node again: it learns of a new master within a minute only. A write can be done twice.',
  watchedOurs:
    'They are clients of our own: they ask Sentinels where the master is, listen for another one, leave a silent one after 1 s and never repeat a write. Choose a library in the setup to see what that one does.',
  watched_ioredis:
    'It asks a Sentinel only when it has to connect. While its connection lives it stays: a frozen master stops it, and one that has been replaced is written to.',
  'watched_node-redis':
    'It listens to a Sentinel and follows within seconds. While it looks for the master all commands wait; none fails.',
  'watched_redis-py-4':
    'It asks a Sentinel only when it has to connect, and fails at once while there is no master. While its connection lives it stays, also with a frozen master or a replaced one.',
  'watched_redis-py-8':
    'It asks a Sentinel only when it has to connect, and fails at once while there is no master. It leaves a frozen one after 5 s, a replaced one when that closes the connection.',
  'watched_go-redis':
    'It leaves the old master as soon as a Sentinel tells of another. What was not answered is sent again, so a write can be done twice.',
  fixed:
    'They have one address written down and never ask for another: after a failover they go on dialling the old master, and write to it when it is back.',
  pathTold: '{{sentinel}} told them to write to {{node}}.',
  pathFixed: 'They write to {{node}}.',
  pathSearched: 'They are looking for the master.',
  pathSought: 'They are looking for {{names}}.',
  letNotAsk: 'Let them never ask',
  letAsk: 'Let them ask Sentinels',
  chartOps: 'operations per second',
  chartRedirects: 'redirects per second',
  chartLatency: 'latency',
  lastSpan: 'last {{span}}',
  ok: 'ok',
  errors: 'errors',
  redirects: 'MOVED + ASK',
  p50: 'p50',
  p99: 'p99',
  perSecond: '{{value}}/s',
  secondsAgo: '−{{seconds}} s',
  now: 'now',
  counters: 'Since the start of the run',
  countOk: 'operations answered',
  countErrors: 'errors',
  countTimeouts: 'of them time-outs',
  countMoved: 'MOVED followed',
  countAsk: 'ASK followed',
  shards: 'Shards, last operation',
  shardOk: 'ok',
  shardFailed: 'failed',
  shardNone: 'none yet',
  ledger: 'Acknowledged writes',
  ledgerAcked: 'acknowledged',
  ledgerSafe: 'safe',
  ledgerLost: 'lost',
  ledgerAtRisk: 'at risk',
  ledgerStale: 'stale reads',
  hintAcked: 'the client was told +OK',
  hintSafe: 'the current master has it or, while that master is down, a running replica',
  hintLost: 'no process and no file has it',
  hintAtRisk: 'only a file, or a node that is down, paused or replaced, has it',
  hintStale: 'a read answered with an older value than one acknowledged before it began',
  lostWhy: 'Why they were lost',
  noneLost: 'Nothing acknowledged has been lost so far.',
  seeOnTimeline: 'Show on the timeline',
  again: 'The same run with other settings',
  judgedAt:
    'Everything done to it happens at the same moments. Judged at {{at}}; click a line to open that run.',
  settings: 'settings',
  asItWas: 'as it was',
  fewer: '{{number}} fewer',
  refused: 'refused',
  computing: 'being computed …',
  notComputed: 'cannot be computed',
  openThis: 'Open this run',
  promised: 'failover expected in {{range}}',
  sameSettings: 'the same settings',
  otherSettings: 'another network or workload',
  default: 'default',
  ownClients: 'clients of our own',
  neverAsking: 'clients that never ask for the master',
  asking: 'clients that ask for the master',
  waitOf: 'WAIT 1 {{ms}} after each write',
  noWait: 'no WAIT',
  usualTimeout: 'usual client time-outs',
  timeoutOf: 'clients give up after {{ms}} ms',
  longestOutage: 'longest outage',
  remedy: 'What would have kept them?',
  remedyHow:
    'Each repeats this run beside the one you see. Choose some to try them together. What keeps writes safe refuses others: compare both.',
  compareEach: 'Compare each alone',
  compareChosen: 'Compare these together',
  lossAsyncReplication: 'the master stopped or was replaced before they reached a replica',
  lossPromotedByHand:
    'the old master still took them after a copy had been promoted by hand: first let its clients wait (CLIENT PAUSE)',
  lossMinorityMaster: 'accepted on the losing side of a partition',
  lossReplacedMaster:
    'accepted by the old master after Sentinels had promoted another, before they made it a replica',
  lossResumedMaster: 'accepted by a master that woke up already replaced',
  lossIsolatedRestart: 'accepted by a restarted master that had been replaced meanwhile',
  lossEmptyRestart: 'the master came back without its data',
  lossNotOnDisk: 'the master ended before they were on its disk',
  lossNotPersisted: 'the last node that held them is down, and no file has them',
  lossReplicaWrite: 'a writable replica accepted them, and did not propagate them',
  lossStaleVote: 'a replica with older data won the election',
  lossNeverSynced: 'a replica that had never got its master’s data took over',
  lossBehindCopy: 'a copy that had been down while they were written became the master',
  lossSlotSteal: 'the slot was taken by a node with a newer epoch',
  lossClustersMet: 'their master met another cluster, which took its slots',
  lossOverwrittenByOlder: 'MIGRATE replaced their key by a value that lacks them',
  howAsyncReplication: 'A master answers OK at once and its replicas get the write a moment later.',
  howMinorityMaster:
    'Cut off from the majority, a master goes on: in a cluster until it notices, behind Sentinels until it is back. It becomes a replica, and drops what only it has.',
  howReplacedMaster:
    'Sentinels give a master that answers about 10 s before they make it a replica. Clients that do not listen to them write there all that time.',
  howResumedMaster:
    'A master that was paused does not know that time has passed: it goes on until it hears of its successor, and then drops what only it has.',
  howClustersMet:
    'Both owned the slots. The newer epochs win, and the master that loses its last slot becomes a replica: it drops its keys for those of the winner. Ask an address for CLUSTER MYID before CLUSTER MEET.',
  lossUnexplained: 'no known cause: please report this run',
  failedAt: 'The last command failed at',
  alikeAt: 'Likewise at',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly clients: typeof english;
  }
}
