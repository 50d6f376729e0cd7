export const english = {
  tab: 'What would have helped?',
  running: 'Repeating this run with one change at a time…',
  noHarm: 'This run loses no write and has no outage up to {{at}}.',
  halves_loss_one: 'One tested change at least halves the loss.',
  halves_loss_other: '{{count}} tested changes at least halve the loss.',
  halves_outage_one: 'One tested change at least halves the outage.',
  halves_outage_other: '{{count}} tested changes at least halve the outage.',
  reduces_loss: 'No tested change halves the loss and keeps writes available.',
  reduces_outage: 'The outage can be shortened, but no tested change halves it.',
  nothing_loss: 'No tested change reduces the loss.',
  nothing_outage: 'No tested change shortens the outage.',
  noChange_loss: 'Slotscope has no change to test for this loss.',
  noChange_outage: 'Slotscope has no change to test for this outage.',
  notRepeated: 'This run is not repeated with other settings.',
  refused_exercise:
    'The list is unavailable during an exercise, because it could reveal the answer.',
  refused_lab:
    'A lab’s servers get their settings from your commands and files. Open Test to try another setting on this deployment.',
  refused_live: 'The commands of real clients cannot be replayed.',
  error_tooLargeToCompare:
    'The list is limited to {{max}} nodes, but this run would have {{given}}. Use Many runs for larger clusters.',
  error_tooLongToRepeat:
    'The list is limited to runs with at most {{minutes}} minutes and {{requests}} requests before their last action. Start over, and cause the fault earlier.',

  change: 'Change',
  lost: 'Writes lost',
  outage: 'Longest outage',
  original: 'As it ran',
  atRisk: 'at risk',
  alsoAtRisk: '+{{writes}} at risk',
  growing: 'still growing',
  testing: 'Testing…',
  notTested: 'Not tested',
  wait: '{{command}} after each write',
  discovery: 'Clients ask Sentinel for the master',
  stableAt: 'This run is stable at {{at}}.',
  measuredAt: 'This run is measured at {{at}}.',
  stillGrowing: 'Its loss is still growing.',
  stillFailing: 'Its requests are still failing.',
  basis:
    'Each row has the same seed and actions. Select a row to watch it in Compare, which can also check other seeds.',
  later:
    'This row is measured at {{at}}, when the original run has {{writes}} writes lost or at risk (longest outage: {{outage}}).',

  helps_neverServed: 'Restores writes.',
  helps_noLoss: 'Prevents the loss.',
  helps_loss: 'Reduces the loss.',
  helps_outage: 'Shortens the outage.',
  helps_noRecovery: 'Recovers more often.',
  helps_unnecessaryFailovers: 'Avoids a failover.',
  helps_failedOrBlocked: 'Fewer writes fail.',
  helps_evictedKeys: 'Avoids evictions.',
  helps_rejectedCommands: 'Fewer commands fail.',
  verdict_tradesOff: 'Moves the harm.',
  verdict_noEffect: 'No clear effect.',
  verdict_worse: 'Worse.',
  verdict_incomparable: 'Not comparable.',
  incomparable:
    'One of this run’s faults did not take effect, or did not finish, with this change.',
  noEffect: 'The change has no clear effect on the loss or the longest outage. {{reason}}',
  falls: '{{harm}} falls from {{before}} to {{after}}.',
  rises: '{{harm}} rises from {{before}} to {{after}}.',
  harm_loss: 'The number of writes lost or at risk',
  harm_outage: 'The longest outage',
  harm_noRecovery: 'The number of runs without a recovery',
  harm_unnecessaryFailovers: 'The number of unnecessary failovers',
  harm_failedOrBlocked: 'The number of failed or blocked writes',
  harm_evictedKeys: 'The number of evicted keys',
  harm_rejectedCommands: 'The number of failed console commands',
  ends_loss: 'The number of writes lost or at risk no longer grows, and is {{after}}.',
  ends_outage: 'Requests succeed again, and the longest outage is {{after}}.',
  endless_loss: 'The number of writes lost or at risk is still growing at the end of the run.',
  endless_outage: 'Requests still fail at the end of the run.',
  neverServed: 'No write succeeds with the change, even before the fault.',
  nowServed: 'Writes succeed only with the change.',
  ifFailure: 'If {{failure}}, {{changes}}',
  remains_loss: 'The change has no clear effect on the loss.',
  remains_outage: 'The change has no clear effect on the longest outage.',

  price_minReplicas:
    'Price: a master rejects all writes while too few replicas respond, even if it is healthy.',
  price_noMinReplicas:
    'Price: a partitioned master keeps accepting writes, which a failover then discards.',
  price_wait:
    'Price: each write waits for a replica, and the application must handle writes that are not confirmed. A failover can still lose a confirmed write.',
  price_discovery:
    'Price: the clients need Sentinel support, and must be able to reach a Sentinel.',
  price_shorterTimeout:
    'Price: a pause or a slow command of about this length can cause an unnecessary failover. A replica that has been disconnected for about ten times this long is no longer promoted.',
  price_longerTimeout:
    'Price: every crash takes this long to detect, and a longer partition loses more writes.',
  price_clientTimeout:
    'Price: slower commands fail, and a command that the client retries can run twice.',
  price_appendOnly:
    'Price: more disk writes and a slower restart. A power failure can still lose the writes since the last fsync.',
  price_fsync: 'Price: each write waits for the disk, so a slow disk slows every client.',
  price_volume:
    'Price: a persistent volume for each pod, more disk writes and a slower restart. A power failure can still lose the writes since the last fsync.',
  price_restartDelay:
    'Price: every crash leads to a failover, and each crashed node stays down for this long.',
  price_supervisor:
    'Price: more disk writes, and a restart must load the file. It does not help if the machine fails.',
  price_readOnlyReplicas: 'Price: a client that writes to a replica gets a READONLY error.',
  price_replicas:
    'Price: one more replica for each master, which needs memory for all of its data.',
  price_masters: 'Price: two more masters with their replicas, and the slots must be resharded.',
  price_sentinelMode:
    'Price: three Sentinels, at least one replica, and clients with Sentinel support. A failover can lose writes.',
  price_sentinels: 'Price: more Sentinels, each on a machine of its own.',
  price_quorum: 'Price: fewer Sentinels must agree, so an unnecessary failover is more likely.',
  price_failoverTimeout:
    'Price: the Sentinels abort a failover whose promotion takes longer. After this time they also reconfigure all remaining replicas at once, despite parallel-syncs.',
  price_other: 'Only this run’s faults were tested, so the change may have other costs.',

  reason_part: 'The following explains {{part}} of the {{writes}} writes lost or at risk.',
  reason_accepted_one: '{{node}} accepted it.',
  reason_accepted_other: '{{node}} accepted them within {{time}}.',
  reason_filesUnused:
    'A master’s files do not help after a failover, because its successor does not read them.',
  reason_lagTooLong_one:
    'A master still counts a silent replica for min-replicas-max-lag ({{lag}} s), and {{node}} accepted only 1 write that its replicas lack.',
  reason_lagTooLong_other:
    'A master still counts a silent replica for min-replicas-max-lag ({{lag}} s), and {{node}} accepted these {{writes}} writes within {{time}}.',
  reason_replicasBeside_one:
    '1 replica stayed on the same side of the partition as {{node}}, which is enough for this setting.',
  reason_replicasBeside_other:
    '{{count}} replicas stayed on the same side of the partition as {{node}}, which is enough for this setting.',
  reason_checkOff: 'A master does not count its replicas while {{setting}} is 0.',
  reason_nothingLost: 'This setting protects writes, and both runs lose 0 writes.',
  reason_neverServed: 'The clients are still not served after {{time}}.',
  reason_outage: 'For {{spent}} of the outage’s {{time}}, the recorded state is “{{state}}”.',
  reason_ongoing:
    'The outage has not ended after {{time}}. For {{spent}}, the recorded state is “{{state}}”.',
  reason_phase: 'Its longest failover phase is “{{phase}}”, with {{time}}.',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly helped: typeof english;
  }
}
