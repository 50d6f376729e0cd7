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
  introRecorded: 'This run replays recorded faults. The first fault has not occurred yet.',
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
  notServed: 'An application connected to {{node}} is getting errors: {{reason}}.',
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
    'Two clusters were merged by CLUSTER MEET. {{to}} took over all slots, and {{from}} discarded their keys.',
  blocked: '{{candidate}} cannot start an election: {{reason}}.',
  noMajority:
    'No replica can replace {{master}}: a failover needs votes from a majority of the masters that own slots ({{need}}), and only {{have}} can vote.',
  apart: '{{candidate}} cannot replace {{master}}. It cannot reach a majority of the masters.',
  noReplica: '{{master}} has no replica that could replace it. Its keys are unavailable.',
  alone: '{{master}} is down, and no other node is running to detect the failure.',
  returned: '{{master}} came back before a replica took over.',
  won: '{{winner}} won the election. It now owns {{master}}’s slots.',
  wonOrdered: 'CLUSTER FAILOVER promoted {{winner}}. It now owns {{master}}’s slots.',
  replaced: '{{winner}} replaced {{master}} as master.',
  split:
    'Split brain: {{winner}} was promoted, but {{master}} still acts as master for the same slots.',
  minority:
    '{{winner}} replaced {{master}} as master. {{master}} does not know yet, but it is in the minority and rejects writes.',
  emptied:
    '{{master}} restarted with no persisted data. It is now a new node with no slots and no keys.',
  meanwhile: 'The cluster is down (CLUSTERDOWN).',
  rejoined: '{{master}} has learned that it was replaced. It is now a replica of {{winner}}.',
  slotsLost:
    '{{master}} has lost its slot assignments. No node serves those slots, and no failover will happen.',
  slotless: '{{master}} owns no slots, so no client depends on it.',
  moving:
    '{{source}} is migrating slots to {{target}}. It redirects requests for keys that have moved (ASK).',
  leftOpen:
    'Slot {{slot}} is stuck in migration from {{source}} to {{target}}. Until it is repaired, its keys may be on both nodes.',
  whole: 'All nodes and all network links are up.',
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
    '{{master}} is down. Each Sentinel waits {{timeout}} for a reply before marking it as down.',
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
    'Split brain: {{winner}} was promoted, but {{master}} still accepts writes. Those writes will be lost when a Sentinel demotes it.',
  nodes: '{{count}} nodes',
  linkCut: '{{from}} and {{to}} cannot reach each other.',
  linkSlow: 'The network between {{from}} and {{to}} is slower now.',
  linkLossy: 'Packets between {{from}} and {{to}} are being lost and retransmitted.',
  notJoined: 'These nodes have not joined a cluster. Each knows only itself.',
  noSlotsYet: 'The nodes are discovering each other by gossip. No slots are assigned yet.',
  unreplicated: 'All slots are assigned. No master has a replica yet.',
  slow: 'Slow motion',
  quick: 'Fast forward',
  ruler: '1 s on screen = {{time}}',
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
  and: '{{first}} and {{last}}',
  writes: 'Writes',
  reads: 'Reads',
  writesSome: 'Some writes',
  readsSome: 'Some reads',
  writesTo: 'Writes to {{target}}',
  readsTo: 'Reads from {{target}}',
  newConnections: 'Requests on new connections',
  shard: 'shard {{name}}',
  shards: '{{count}} shards',
  outage: '{{what}} have been failing for {{length}}.',
  outageBlocked: '{{what}} have been blocked for {{length}}.',
  outageIdle: '{{what}} have been unavailable for {{length}}.',
  unavailable: '{{what}} would fail now.',
  starting_writes: 'The nodes are starting, so some or all writes would still fail.',
  starting_reads: 'The nodes are starting, so some or all reads would still fail.',
  pastOutage: '{{what}} failed for {{length}}.',
  pastOutageIdle: '{{what}} were unavailable for {{length}}.',
  lastOutage: 'The last outage lasted {{length}}.',
  pastClusterDown: 'The whole cluster was down for {{length}} (CLUSTERDOWN).',
  noOutage: 'There was no outage.',
  rootCause: 'Root cause: {{cause}}.',
  reason_down_one: '{{names}} is down.',
  reason_down_other: '{{names}} are down.',
  reason_frozen_one: '{{names}} is paused (SIGSTOP).',
  reason_frozen_other: '{{names}} are paused (SIGSTOP).',
  reason_unreachable_one: '{{names}} is partitioned from the clients.',
  reason_unreachable_other: '{{names}} are partitioned from the clients.',
  reason_loading_one: '{{names}} is loading its data (LOADING).',
  reason_loading_other: '{{names}} are loading their data (LOADING).',
  reason_busy_one: '{{names}} is busy and does not reply.',
  reason_busy_other: '{{names}} are busy and do not reply.',
  reason_maxClients_one: '{{names}} has reached maxclients. Existing connections stay open.',
  reason_maxClients_other: '{{names}} have reached maxclients. Existing connections stay open.',
  reason_protectedMode_one:
    '{{names}} is in protected mode (DENIED). Existing connections stay open.',
  reason_protectedMode_other:
    '{{names}} are in protected mode (DENIED). Existing connections stay open.',
  reason_noAuth_one: '{{names}} requires a password that the clients do not have (NOAUTH).',
  reason_noAuth_other: '{{names}} require a password that the clients do not have (NOAUTH).',
  reason_noPermission_one:
    '{{names}} does not allow the clients’ ACL user to run the command (NOPERM).',
  reason_noPermission_other:
    '{{names}} do not allow the clients’ ACL user to run the command (NOPERM).',
  reason_notMaster_one: '{{names}} is a replica and rejects writes (READONLY).',
  reason_notMaster_other: '{{names}} are replicas and reject writes (READONLY).',
  reason_masterLinkDown_one: '{{names}} has no link to its master and rejects reads (MASTERDOWN).',
  reason_masterLinkDown_other:
    '{{names}} have no link to their masters and reject reads (MASTERDOWN).',
  reason_clusterDown_one: '{{names}} considers the cluster down (CLUSTERDOWN).',
  reason_clusterDown_other: '{{names}} consider the cluster down (CLUSTERDOWN).',
  reason_outOfMemory_one: '{{names}} has reached maxmemory (OOM).',
  reason_outOfMemory_other: '{{names}} have reached maxmemory (OOM).',
  reason_diskError_one: '{{names}} cannot write to its disk (MISCONF).',
  reason_diskError_other: '{{names}} cannot write to their disks (MISCONF).',
  reason_tooFewReplicas_one:
    '{{names}} has fewer in-sync replicas than min-replicas-to-write (NOREPLICAS).',
  reason_tooFewReplicas_other:
    '{{names}} have fewer in-sync replicas than min-replicas-to-write (NOREPLICAS).',
  reason_clientsPaused_one: '{{names}} has paused its clients.',
  reason_clientsPaused_other: '{{names}} have paused their clients.',
  reason_noOwner: 'Some slots are not assigned to any master.',
  reason_wrongAddress: 'New clients are given an address at which the master does not listen.',
  reason_unknownMaster: 'The Sentinels do not monitor {{names}}, so new clients cannot look it up.',
  reason_stuckMigration:
    'A slot is migrating from {{names}} to a node that does not accept its keys (ASK).',
  reason_slowReplies: 'The shard is available, but its replies are slow.',
  reason_clientErrors: 'The shard is available, but its clients still get {{error}} errors.',
  reason_noReply: 'The shard is available, but its clients still get no reply.',
  reason_fixedAddress:
    'The shard is available, but its clients use a fixed address and do not look up the master.',
  dataLost_one: '{{lost}} acknowledged write was lost.',
  dataLost_other: '{{lost}} acknowledged writes were lost.',
  dataAtRisk_one: '{{atRisk}} acknowledged write is at risk.',
  dataAtRisk_other: '{{atRisk}} acknowledged writes are at risk.',
  dataBoth_one: '{{lost}} acknowledged write was lost, with {{atRisk}} more at risk.',
  dataBoth_other: '{{lost}} acknowledged writes were lost, with {{atRisk}} more at risk.',
  hazard_rivalMasters: 'Split brain: {{names}} act as masters for the same keys.',
  hazard_wipedReplicas_one:
    '{{names}} was wiped by a full sync from {{master}}, which had restarted empty.',
  hazard_wipedReplicas_other:
    '{{names}} were wiped by a full sync from {{master}}, which had restarted empty.',
  hazard_followsOldMaster_one:
    '{{names}} still replicates from the old master {{master}}, not from {{successor}}.',
  hazard_followsOldMaster_other:
    '{{names}} still replicate from the old master {{master}}, not from {{successor}}.',
  hazard_noSentinelReachable: 'Clients cannot reach any Sentinel to look up the master.',
  fix_rivalMasters:
    'Keep the master that has the data, and make the others its replicas. Writes that only the others have are lost.',
  fix_wipedReplicas:
    'Enable persistence on {{master}}, or do not restart it as a master before a replica has been promoted.',
  fix_followsOldMaster:
    'Point the replicas at {{successor}} with REPLICAOF before {{master}} comes back.',
  fix_noSentinelReachable:
    'Restart a Sentinel, or restore the network between the clients and the Sentinels.',
  exposedAlone_one: '{{names}} has no replica to fail over to.',
  exposedAlone_other: '{{names}} have no replica to fail over to.',
  version_promotedEmpty_one:
    '{{names}} was promoted with no data, after a failed full sync had emptied it.',
  version_promotedEmpty_other:
    '{{names}} were promoted with no data, after failed full syncs had emptied them.',
  version_cannotStart_one: '{{names}} cannot start, because {{server}} cannot read its {{file}}.',
  version_cannotStart_other:
    '{{names}} cannot start, because {{server}} cannot read their {{file}}.',
  version_willNotRestart_one:
    '{{names}} will not start again, because {{server}} cannot read its {{file}}.',
  version_willNotRestart_other:
    '{{names}} will not start again, because {{server}} cannot read their {{file}}.',
  version_emptiedReplicas_one:
    '{{names}} is empty and may still be promoted. {{server}} flushed its data, and then rejected its master’s snapshot.',
  version_emptiedReplicas_other:
    '{{names}} are empty and may still be promoted. {{server}} flushed their data, and then rejected their masters’ snapshots.',
  version_missingWrites_one:
    '{{names}} lacks writes that a replica with another server version rejected.',
  version_missingWrites_other:
    '{{names}} lack writes that a replica with another server version rejected.',
  version_skippedWrites_one:
    '{{names}} has skipped writes that its server version did not support. A failover to it would lose them.',
  version_skippedWrites_other:
    '{{names}} have skipped writes that their server version did not support. A failover to them would lose those writes.',
  version_invalidAddresses_one:
    '{{names}} ({{server}}) gives clients invalid addresses for the Redis 8.8 nodes.',
  version_invalidAddresses_other:
    '{{names}} ({{server}}) give clients invalid addresses for the Redis 8.8 nodes.',
  version_syncWillEmpty_one:
    'The next full sync will empty {{names}}, because {{server}} cannot load the snapshot of {{masterServer}}.',
  version_syncWillEmpty_other:
    'The next full sync will empty {{names}}, because {{server}} cannot load the snapshots of {{masterServer}}.',
  version_syncWillFail:
    'Every full sync of {{names}} will fail, because {{server}} cannot load this data from {{masterServer}}.',
  file_data: 'data files',
  file_nodesConf: 'nodes.conf',
  file_config: 'configuration file',
  noRollback: 'A rollback to {{server}} is no longer possible.',
  fixRestart: 'Restart {{names}} as {{masterServer}}, and promote no replica that is out of sync.',
  fixRestartEmpty:
    'While the master is running, restart {{names}} as {{masterServer}} without the data files, to force a full sync.',
  fixRestartRepaired:
    'While the master is running, restart {{names}} as {{masterServer}}, without the data files and with a repaired configuration.',
  fixFile_data:
    'Start {{names}} with the server version that wrote the files. Delete them only if a running master has the same data.',
  fixFile_nodesConf: 'Remove the client-ipv4 fields from nodes.conf while the node is stopped.',
  fixFile_config:
    'Remove the lines and ACL rules that {{server}} rejects from the configuration file.',
  fix_promotedEmpty:
    'Restore the shard from the old master’s files or from a backup. Copy those files first, because a full sync overwrites them when the old master rejoins.',
  fix_missingWrites:
    'Repeat those writes from the application, after every node runs a version that supports them.',
  fix_invalidAddresses:
    'Do not run Valkey and Redis 8.8 in one cluster: finish the move, or roll it back.',
  exposed: '{{names}} cannot fail over right now: {{reason}}.',
  exposedReplica: '{{names}} cannot fail over right now. {{node}} cannot be promoted: {{reason}}.',
  noVote_one: '{{names}} owns no slots, so it has no vote.',
  noVote_other: '{{names}} own no slots, so they have no vote.',
  replicaPaused: 'Replica {{master}} is paused (SIGSTOP).',
  lag: '{{node}} is {{time}} ({{bytes}}) behind {{master}}.',
  fullSync:
    'A full sync from {{master}} to {{node}} has been running for {{length}}. It shares {{master}}’s network link with the clients.',
  fullSyncOver: 'The full sync from {{master}} to {{node}} took {{length}}.',
  sentence: '{{clause}}.',
  because: '{{clause}}, because {{reason}}.',
  rolloutKind_restart: 'Rolling restart',
  rolloutKind_upgrade: 'Rolling upgrade to {{server}}',
  rolloutKind_drain: 'Drain',
  rollout_running: '{{rollout}}: {{progress}}.',
  rollout_paused: '{{rollout}} paused: {{progress}}.',
  rollout_done: '{{rollout}} finished: {{progress}}.',
  progress_pods_one: '{{done}} of {{count}} pod is done',
  progress_pods_other: '{{done}} of {{count}} pods {{verb}}',
  progress_nodes_one: '{{done}} of {{count}} node is done',
  progress_nodes_other: '{{done}} of {{count}} nodes {{verb}}',
  areDone_one: 'is done',
  areDone_other: 'are done',
  rolloutHalted: '{{name}} could not hand its role to a replica.',
  rolloutStalled: 'There has been no progress for {{length}}.',
  rolloutWaits_one: 'The rollout waits for {{names}}, which is not ready.',
  rolloutWaits_other: 'The rollout waits for {{names}}, which are not ready.',
  rolloutOutages_one: '{{what}} were unavailable once, for {{length}}',
  rolloutOutages_other: '{{what}} were unavailable {{count}} times, for {{length}} in total',
  stoppedMaster_one: '{{names}} was stopped while it was a master',
  stoppedMaster_other: '{{names}} were stopped while they were masters',
  compareWithFailover: 'Compare with failover first',
  compareWithoutFailover: 'Compare without failover',
  supervisor_none: 'The supervisor',
  supervisor_kubernetes: 'Kubernetes',
  supervisor_docker: 'Docker',
  supervisor_systemd: 'systemd',
  restart_gaveUp_one: 'systemd has given up on {{names}}, which kept exiting',
  restart_gaveUp_other: 'systemd has given up on {{names}}, which kept exiting',
  restart_looping_one: '{{names}} is in a crash loop',
  restart_looping_other: '{{names}} are in a crash loop',
  restart_empty_one: '{{names}} restarted as a master with no data',
  restart_empty_other: '{{names}} restarted as masters with no data',
  restart_stray_one: '{{names}} restarted with no data or slots, and has not rejoined the cluster',
  restart_stray_other:
    '{{names}} restarted with no data or slots, and have not rejoined the cluster',
  restart_ended_one: '{{names}} was terminated',
  restart_ended_other: '{{names}} were terminated',
  restart_stopping_one: '{{names}} is being stopped',
  restart_stopping_other: '{{names}} are being stopped',
  restart_due_one: '{{supervisor}} restarts {{names}} in {{time}}',
  restart_due_other: '{{supervisor}} restarts {{names}} within {{time}}',
  restart_newPod_one: '{{names}} starts in a new pod in {{time}}',
  restart_newPod_other: '{{names}} start in new pods within {{time}}',
  restart_inPlace_one: '{{names}} starts again in {{time}}',
  restart_inPlace_other: '{{names}} start again within {{time}}',
  restart_starting_one: 'The start-up script of {{names}} is looking up the master',
  restart_starting_other: 'The start-up scripts of {{names}} are looking up the master',
  restart_restarted_one: '{{names}} was restarted',
  restart_restarted_other: '{{names}} were restarted',
  nextRestart_one: '{{supervisor}} restarts it in {{time}}.',
  nextRestart_other: '{{supervisor}} restarts them within {{time}}.',
  end_startup_one: 'its startup probe failed',
  end_startup_other: 'their startup probes failed',
  end_liveness_one: 'its liveness probe failed',
  end_liveness_other: 'their liveness probes failed',
  end_memory_one: 'it exceeded its memory limit',
  end_memory_other: 'they exceeded their memory limits',
  end_grace_one: 'it did not exit within the grace period',
  end_grace_other: 'they did not exit within the grace period',
  upcoming: 'Next recorded fault, at {{time}}: {{fault}}. Press Play.',
  untested: '{{action}} (not tested)',
  awaitingTest: '“{{action}}” will be offered after a what-if simulation has tested it',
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
