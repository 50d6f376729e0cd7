export const english = {
  tab: 'Replication',
  title: 'Replication',
  empty: 'This deployment has no replicas. Start a new one with at least one replica per master.',
  waiting: 'No replication data yet. Press Play.',
  shard: 'Shard {{letter}}',
  noMaster: 'no master now',
  noReplica: 'This shard has no replica now, so its writes are not replicated.',
  masterOffset: '{{master}} at offset {{offset}}',
  columnReplica: 'Replica',
  columnFollows: 'Master',
  columnLink: 'Link',
  columnOffset: 'Offset',
  columnBytes: 'Lag (bytes)',
  columnTime: 'Lag (time)',
  columnChart: 'Replication lag, last {{span}}',
  hintBytes: 'Replication lag: the master’s offset minus the replica’s offset, in bytes',
  hintTime: 'Replication lag: the age of the oldest write that the replica has not applied',
  linkNone: 'none',
  linkConnecting: 'connecting',
  linkHandshake: 'handshake',
  linkSync: 'syncing',
  linkConnected: 'connected',
  dead: 'down',
  secondsAgo: '−{{seconds}} s',
  now: 'now',
  streamOf: 'Replication stream of {{master}}',
  history: 'Replication ID',
  continues: '· previous ID',
  upTo: '(valid before offset {{offset}})',
  ring: 'Replication backlog of {{size}}, ending at offset {{newest}}, with each replica’s offset',
  backlog: 'backlog: {{size}}',
  oneTurn: 'full circle = backlog',
  moment: 'Time shown for the backlog',
  momentNow: 'now',
  momentAsked: 'PSYNC from {{names}}, {{at}}',
  wouldReach: 'A backlog of {{size}} would have allowed a partial resync.',
  trySize: 'Try {{size}}',
  trying: 'Repeating the run with a backlog of {{size}}…',
  notTried: 'The run could not be repeated.',
  triedGoesOn:
    'With a backlog of {{size}}, {{name}} got a partial resync of {{missed}} (+CONTINUE).',
  triedFull: 'With a backlog of {{size}}, {{name}} still needed a full sync (+FULLRESYNC).',
  openTried: 'Open that run',
  isTried: 'This is the same run with a backlog of {{size}}.',
  openOriginal: 'Back to the original run',
  goesOn:
    'Partial resync at {{at}}: {{replica}} asked for offset {{asked}} of replication ID {{askedId}}. {{master}}’s backlog held offsets {{first}} to {{newest}}, so it sent the missing {{missed}} (+CONTINUE).',
  fullNoHistory:
    'Full sync at {{at}}: {{replica}} had no replication ID to resume from when it connected to {{master}} (+FULLRESYNC).',
  fullOtherId:
    'Full sync at {{at}}: {{replica}} sent replication ID {{askedId}}, which did not match {{master}}’s ID at the time, {{ownId}} (+FULLRESYNC).',
  fullAheadOfId2:
    'Full sync at {{at}}: {{replica}} asked for offset {{asked}} of replication ID {{askedId}}, which {{master}} had used only before offset {{second}} (+FULLRESYNC).',
  fullBeforeBacklog:
    'Full sync at {{at}}: {{replica}} asked for offset {{asked}}, but {{master}}’s backlog held only offsets {{first}} to {{newest}}; {{gone}} had been overwritten (+FULLRESYNC).',
  fullBeyondBacklog:
    'Full sync at {{at}}: {{replica}} asked for offset {{asked}}, but {{master}} had only reached {{newest}} (+FULLRESYNC).',
  fullNoBacklog:
    'Full sync at {{at}}: {{master}} had no replication backlog when {{replica}} connected (+FULLRESYNC).',
  unsent:
    'Output buffer for {{name}}: {{bytes}} of {{limit}}. At the limit, the replica is disconnected.',
  unsentFree: 'Output buffer for {{name}}: {{bytes}}, with no limit',
  phase_wait: 'wait',
  phase_send: 'save and send',
  phase_load: 'load',
  phase_join: 'catch up',
  costPhases: 'phase',
  costAnswers: 'replies per second',
  costWaits: 'p99 latency',
  costBeside: '{{worst}} (before: {{before}})',
  copyWaiting:
    '{{master}} has not started the snapshot for {{name}} yet, so its size is not known.',
  copyFork: 'The fork blocked {{master}} for {{fork}}.',
  copySent: '{{name}} has received {{bytes}} of {{total}}.',
  copyUnsized: '{{name}} has received {{bytes}}; the size of the snapshot is not known yet.',
  copyUnsent: 'The size of the snapshot is not known yet, and {{name}} has received none of it.',
  copyKept: 'Newer writes wait in {{master}}’s output buffer for {{name}}, which holds {{kept}}.',
  copyChannels:
    'The snapshot uses a second connection, so {{master}} sends the newer writes at the same time, and {{name}} buffers them until it has loaded the snapshot.',
  copyBuffer: 'The buffer on {{name}} holds {{bytes}}.',
  copyBufferOf:
    'The buffer on {{name}} holds {{bytes}} of at most {{limit}}. When it is full, the master’s output buffer starts to fill.',
  copyDiskless: 'The child process writes the snapshot directly to the socket.',
  copyDisk: 'The child process writes the snapshot to disk before it is sent.',
  bySite: 'Replicas, by site',
  copy_inStep: 'In sync',
  copy_behind: 'Lag over {{seconds}} s',
  copy_copying: 'In full sync',
  copy_unlinked: 'Link to master down',
  copy_down: 'Down',
  alone: 'Masters without a running replica',
  syncRunning: 'Full sync of {{name}}, running since {{at}}',
  syncFinished: 'Full sync of {{name}}, finished at {{at}}',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly replication: typeof english;
  }
}
