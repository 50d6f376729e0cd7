/**
 * The headline strings, written for a reader who has never seen a cluster. The first sentence of
 * each is shown in bold.
 */
export const english = {
  label: 'Current status',
  intro: 'This is a simulated Redis Cluster. Kill a master.',
  introOn: 'This is a simulated {{server}} cluster. Kill a master.',
  introWatched: 'Sentinels monitor this master and its replicas. Kill the master.',
  introAlone:
    'This is plain replication, with no automatic failover. Kill the master to see what happens.',
  intro_masterDies: 'A is about to be killed. Watch which nodes notice, and which one takes over.',
  intro_minority: 'A is about to be partitioned from the other nodes, but not from its clients.',
  intro_noMajority: 'One of two masters is about to be killed. Can the other form a majority?',
  intro_ranks: 'A/2 is about to miss A’s last writes. Then A is killed. Which replica takes over?',
  intro_emptyRestart:
    'A is about to be killed. It will fail over, then restart with an empty disk.',
  deadUnnoticed:
    '{{master}} is down. The other nodes wait {{timeout}} for a reply before they suspect it.',
  cutUnnoticed:
    '{{master}} is partitioned, but clients still write to it. The other nodes wait {{timeout}} for a reply.',
  silentUnnoticed:
    '{{master}} does not reply. The other nodes wait {{timeout}} before they suspect it.',
  suspected: '{{master}} is suspected (PFAIL). A majority of the masters must agree.',
  suspectedBusy:
    '{{master}} is busy with {{command}} and does not reply. The other nodes suspect it (PFAIL).',
  failed: 'A majority agrees that {{master}} has failed (FAIL).',
  delay: '{{master}} has failed (FAIL). {{candidate}} waits a moment before it starts an election.',
  votes: '{{candidate}} is asking the masters for their votes.',
  votesRefused: '{{denier}} does not vote for {{candidate}}: {{reason}}.',
  neverSynced: '{{candidate}} has no data, so it cannot replace {{master}}: {{reason}}.',
  outOfSync_one: '{{node}} is not in sync with {{master}}: {{reason}}.',
  outOfSync_other: '{{count}} replicas are not in sync. {{node}}: {{reason}}.',
  refusesWrites_one: '{{node}} rejects writes: {{reason}}.',
  refusesWrites_other: '{{count}} masters reject writes. {{node}}: {{reason}}.',
  misdirected_one: 'New clients cannot reach {{node}}: {{reason}}.',
  misdirected_other: 'New clients cannot reach {{count}} masters. {{node}}: {{reason}}.',
  wronglyFailed: 'Running nodes are marked as failed: {{reason}}.',
  timeoutTooShort: 'A running master can be marked as failed: {{reason}}.',
  notServed: 'A client of {{node}} is getting errors: {{reason}}.',
  replicationCycle: 'Replication forms a cycle: {{reason}}.',
  sentinelsDisagree: 'The Sentinels disagree: {{reason}}.',
  saturated_one: '{{node}} is saturated: {{reason}}.',
  saturated_other: '{{count}} nodes are saturated. {{node}}: {{reason}}.',
  linkDropping_one: '{{node}} keeps losing its replication link to {{master}}: {{reason}}.',
  linkDropping_other:
    '{{count}} replicas keep losing their replication links. {{node}}: {{reason}}.',
  busLinkDropping_one: 'The cluster bus links of {{node}} keep dropping: {{reason}}.',
  busLinkDropping_other:
    'The cluster bus links of {{count}} nodes keep dropping. {{node}}: {{reason}}.',
  handoverTimedOut: 'The manual failover of {{master}} ({{command}}) timed out: {{reason}}.',
  timedOut: 'Timed out: {{reason}}.',
  advice: 'How to fix it',
  byCommand: ' {{command}} was run on {{node}}.',
  dissolved:
    'No slots are served. The nodes restarted with no persisted data and no longer form a cluster.',
  merged:
    'Two clusters were merged by CLUSTER MEET. {{to}} took all slots from {{from}}, which dropped their own keys.',
  blocked: '{{candidate}} cannot start an election: {{reason}}.',
  noMajority: 'No replica can replace {{master}}. Too few masters are left for a majority.',
  apart: '{{candidate}} cannot replace {{master}}. It cannot reach a majority of the masters.',
  noReplica: '{{master}} has no replica that could replace it. Its keys are unavailable.',
  alone: '{{master}} is down, and no other node is running to notice it.',
  returned: '{{master}} came back before a replica took over.',
  won: '{{winner}} won the election. It now owns {{master}}’s slots.',
  wonOrdered: 'CLUSTER FAILOVER promoted {{winner}}. It now owns {{master}}’s slots.',
  replaced: '{{winner}} replaced {{master}} as master. Writes failed for {{outage}}.',
  split:
    'Split brain: {{winner}} was promoted, but {{master}} still acts as master for the same slots.',
  minority:
    '{{winner}} replaced {{master}} as master. {{master}} does not know yet, but it is in the minority and rejects writes.',
  emptied:
    '{{master}} restarted with no persisted data. It is now a new node with no slots and no keys.',
  meanwhile: ' The cluster is down (CLUSTERDOWN).',
  rejoined: '{{master}} has learned that it was replaced. It is now a replica of {{winner}}.',
  slotsLost:
    '{{master}} has lost its slot assignments. No node serves those slots, and no failover will happen.',
  slotless: '{{master}} owns no slots, so no client depends on it.',
  moving:
    '{{source}} is migrating slots to {{target}}. It redirects requests for keys that have moved (ASK).',
  leftOpen:
    'Slot {{slot}} is stuck in migration from {{source}} to {{target}}. Until it is repaired, its keys may be on both nodes.',
  whole: 'All nodes and all network links are up.',
  unserved: 'Some keys cannot be written because no master serves them.',
  meanwhileUnserved: ' Some keys cannot be written at the moment.',
  unsettled: 'All nodes are up, but clients got errors a moment ago, or are still waiting.',
  replicaDown: 'Replica {{master}} is down. Its master keeps serving.',
  replicaGone: 'Replica {{master}} is down.',
  serverDown: '{{master}} is down. Without Cluster or Sentinel, no node replaces it.',
  downWithReplica:
    '{{master}} is down, and there is no automatic failover. You can promote a replica; writes that it has not received are lost.',
  downWithoutReplica:
    '{{master}} is down, and no other node has its data. Its replica has not synced since it started.',
  slotlessDown:
    '{{master}} is down. It owned no slots, so no key is affected and no failover is needed.',
  sentinelDown: 'Sentinel {{master}} is down. The servers keep running without it.',
  sentinelGone: 'Sentinel {{master}} is down.',
  sentinelsFew:
    'Too few Sentinels are left for a majority. If the master failed now, no failover could happen.',
  sdownDead:
    '{{master}} is down. Each Sentinel waits {{timeout}} for a reply before it marks it as down.',
  sdownCut:
    '{{master}} is partitioned, but clients may still write to it. The Sentinels wait {{timeout}} for a reply.',
  sdownSilent:
    '{{master}} does not reply. The Sentinels wait {{timeout}} before they mark it as down.',
  sdown:
    '{{sentinel}} has marked {{master}} as down (SDOWN). {{need}} Sentinels must agree (ODOWN).',
  electing:
    'The Sentinels agree that {{master}} is down (ODOWN). {{sentinel}} is asking for their votes.',
  promoting: '{{sentinel}} was elected leader. It is promoting a replica to replace {{master}}.',
  retrying: 'The failover of {{master}} did not succeed. The Sentinels wait before they try again.',
  costly: 'Failing over {{master}} now would lose its keys: {{reason}}.',
  barred: 'The Sentinels cannot replace {{master}}: {{reason}}.',
  noEligibleReplica: 'No replica can replace {{master}}. {{reason}}.',
  ineligible: '{{node}}: {{reason}}',
  wronglyDown: 'The Sentinels have marked {{master}} as down, although it is running: {{reason}}.',
  promoted: '{{winner}} replaced {{master}} as master.',
  needlessFailover: 'The Sentinels replaced {{master}}, although it is running: {{reason}}.',
  replacedRefusing:
    '{{winner}} replaced {{master}} as master. {{master}} rejects writes: {{reason}}.',
  stale:
    'Split brain: {{winner}} was promoted, but {{master}} still accepts writes. They will be lost when a Sentinel makes it a replica.',
  nodes: '{{count}} nodes',
  linkCut: '{{from}} and {{to}} cannot reach each other.',
  linkSlow: 'The network between {{from}} and {{to}} is slower now.',
  linkLossy: 'Packets between {{from}} and {{to}} are being lost and retransmitted.',
  notJoined: 'These nodes have not joined a cluster. Each knows only itself.',
  noSlotsYet: 'The nodes are discovering each other by gossip. No slots are assigned yet.',
  unreplicated: 'All slots are assigned. No master has a replica yet.',
  slow: 'Slow motion',
  quick: 'Fast forward',
  ruler: '1 s here = {{time}}',
  keyFrames_one: 'One more key frame',
  keyFrames_other: '{{count}} more key frames',
  next: 'Next',
  realSpeed: 'Real speed',
  offerMeet: 'Join them with CLUSTER MEET',
  offerSlots: 'Assign slots',
  offerReplicas: 'Add replicas',
  offerKill: 'Kill {{name}}',
  offerRestart: 'Restart {{name}}',
  offerResume: 'Resume {{name}}',
  offerPowerOn: 'Power on {{name}}',
  offerHeal: 'Heal the network',
  offerIsolate: 'Isolate {{name}}',
  offerOpenSlot: 'Show the slot',
  offerWhy_one: '{{count}} write lost: why?',
  offerWhy_other: '{{count}} writes lost: why?',
  introLive: 'Real clients can connect to these simulated nodes. Kill a master.',
  replacedSlots:
    '{{winner}} replaced {{master}} as master. Writes to {{slots}} failed for {{outage}}.',
  replacedUnnoticed: '{{winner}} replaced {{master}} as master. No write failed.',
  replacedLive:
    '{{winner}} replaced {{master}} as master. It acknowledged its first write {{first}} after the fault.',
  replay: 'Replay failover',
  cancel: 'Cancel',
  price: '{{action}} ({{result}})',
  writesLost_zero: 'No writes lost',
  writesLost_one: '{{many}} write lost: why?',
  writesLost_other: '{{many}} writes lost: why?',
  acked: '({{many}} acknowledged)',
  atRisk: '· {{many}} at risk',
  ledger:
    'An acknowledged write is lost when it no longer exists in any process or file. It is at risk while it exists only in a file, or on a node that is down, paused or replaced.',
  oneNoReplica: '{{name}} has no replica to fail over to',
  manyNoReplica: '{{count}} masters have no replica',
  oneExposed: '{{name}} cannot fail over right now',
  manyExposed: '{{count}} masters cannot fail over right now',
  promotedManually: '{{winner}} is the master now. {{master}} is still down.',
  replacedReads: '{{winner}} replaced {{master}} as master. Reads failed for {{outage}}.',
  slots_one: '{{count}} slot',
  slots_other: '{{count}} slots',
  slotRange_one: 'slot {{range}}',
  slotRange_other: 'slots {{range}}',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly headline: typeof english;
  }
}
