/** The headline's sentences about outages, pending failovers and split brains. */
export const outageEnglish = {
  starting_writes: 'The nodes are still starting, so writes may fail.',
  starting_reads: 'The nodes are still starting, so reads may fail.',
  writes_all: 'writes',
  reads_all: 'reads',
  writes_shard: 'writes to shard {{shard}}',
  reads_shard: 'reads from shard {{shard}}',
  writes_group: 'writes to group {{shard}}',
  reads_group: 'reads from group {{shard}}',
  outageOfGroups: '{{clause}}, and more than one group is affected.',
  writes_slots_one: 'writes to one slot',
  writes_slots_other: 'writes to {{count}} slots',
  reads_slots_one: 'reads from one slot',
  reads_slots_other: 'reads from {{count}} slots',
  slotsOfShard: '{{what}} of shard {{shard}}',
  newConnections: 'requests on new connections',
  ofSomeClients: 'on {{clients}}, {{what}}',
  effect_failing: '{{what}} have been failing for {{length}}',
  effect_blocked: '{{what}} have been blocked for {{length}}',
  effect_unavailable: '{{what}} have been unavailable for {{length}}',
  effect_unmeasured: '{{what}} would fail now',
  outageOfTwo: '{{clause}}, and shard {{other}} is affected too.',
  outageOfTwoShort: 'Shards {{shard}} and {{other}} have an outage.',
  outageOfMany: '{{clause}}, and {{count}} other shards are affected too.',
  outageOfManyShort: '{{clause}}.',
  clusterDown: 'The cluster is down (CLUSTERDOWN), and {{clause}}.',
  clusterDownShort: 'The cluster is down (CLUSTERDOWN).',
  clusterDownFew: 'The cluster is down (CLUSTERDOWN): shards {{shards}} have no working master.',
  clusterDownFewShort: 'Shards {{shards}} have an outage (CLUSTERDOWN).',
  clusterDownMany: 'The cluster is down (CLUSTERDOWN): {{count}} shards have no working master.',
  clusterDownManyShort: 'The cluster is down (CLUSTERDOWN).',
  wait_timeoutDown_other:
    '{{names}} are down, and the other nodes are waiting for their {{timeout}} timeout to expire.',
  wait_timeoutDown_one:
    '{{master}} is down, and the other nodes are waiting for their {{timeout}} timeout to expire.',
  wait_timeoutPaused:
    '{{master}} is paused (SIGSTOP), and will be marked PFAIL once a ping goes unanswered for {{timeout}}.',
  wait_timeoutSilent:
    'The other nodes will mark {{master}} as PFAIL once a ping goes unanswered for {{timeout}}.',
  sentinels_timeoutDown:
    '{{master}} is down, and the Sentinels are waiting for their {{timeout}} timeout to expire.',
  sentinels_timeoutPaused:
    '{{master}} is paused (SIGSTOP), and will be marked as down once a ping goes unanswered for {{timeout}}.',
  sentinels_timeoutSilent:
    'The Sentinels will mark {{master}} as down once a ping to it goes unanswered for {{timeout}}.',
  waitLate_timeoutDown: '{{master}} is now down, and the other nodes have not detected that yet.',
  waitLate_timeoutPaused:
    '{{master}} is now paused (SIGSTOP), and the other nodes have not detected that yet.',
  waitLate_timeoutSilent:
    'The other nodes have not marked {{master}} as possibly failing (PFAIL) yet.',
  sentinelsLate_timeoutDown:
    '{{master}} is now down, and the Sentinels have not detected that yet.',
  sentinelsLate_timeoutPaused:
    '{{master}} is now paused (SIGSTOP), and the Sentinels have not marked it as down yet.',
  sentinelsLate_timeoutSilent: 'The Sentinels have not marked {{master}} as down yet.',
  wait_agreement: '{{master}} is suspected (PFAIL), and a majority of the masters must agree.',
  wait_agreementBusy:
    '{{master}} is suspected (PFAIL) because {{command}} blocked it, but a majority of the masters must confirm the failure.',
  wait_schedule: '{{master}} is marked as failed (FAIL), and a replica must start an election.',
  wait_delay: '{{master}} is marked as failed (FAIL), and {{candidate}} has scheduled an election.',
  wait_votes: '{{candidate}} is asking the masters for their votes to replace {{master}}.',
  wait_votesRefused:
    '{{candidate}} is waiting for votes, but {{denier}} refused because {{reason}}.',
  wait_votesRefusedShort:
    '{{candidate}} is waiting for votes, but {{denier}} refused to vote for it.',
  wait_quorum:
    '{{sentinel}} has marked {{master}} as down (SDOWN), and {{need}} Sentinels must agree (ODOWN).',
  wait_electing:
    '{{sentinel}} has started a failover of {{master}}, and is waiting to be elected the leader.',
  wait_promoting:
    'Sentinel {{sentinel}} is running a failover to replace {{master}} with a replica.',
  wait_wronglyDown:
    'The Sentinels have marked {{master}} as down, although it is running: {{reason}}.',
  wait_wronglyDownShort:
    'The Sentinels lack a password (NOAUTH), so they cannot monitor {{master}} or replace it.',
  down_usable:
    '{{master}} is down, and there is no automatic failover, so an operator must restart it or promote a replica.',
  down_unsynced:
    '{{master}} is down and no running replica has synced with it, so an operator must restart it.',
  down_none: '{{master}} is down and has no usable replica, so an operator must restart it.',
  paused_usable:
    '{{master}} is paused (SIGSTOP), and there is no automatic failover, so an operator must resume it or promote a replica.',
  paused_unsynced:
    '{{master}} is paused (SIGSTOP) and no running replica has synced with it, so an operator must resume it.',
  paused_none:
    '{{master}} is paused (SIGSTOP) and has no usable replica, so an operator must resume it.',
  spreading_nodes:
    '{{winner}} has replaced {{master}} as master, but some nodes have not learned that yet.',
  spreading_clients:
    '{{winner}} has replaced {{master}} as master, but the clients have not switched to it yet.',
  fixedAddress:
    'The shard has a working master, but the clients use a fixed address and do not look it up.',
  dissolved:
    'The nodes restarted with no persisted data, so an operator must create the cluster again.',
  slotsNotTaken:
    '{{name}} has lost its slot assignments, and no replica has taken over those slots.',
  slotsLost:
    '{{name}} has lost its slot assignments, so an operator must assign those slots again.',
  reason_down_one: '{{names}} is down.',
  reason_down_other: '{{names}} are down.',
  reason_frozen_one: '{{names}} is paused (SIGSTOP).',
  reason_frozen_other: '{{names}} are paused (SIGSTOP).',
  reason_unreachable: 'Clients cannot reach {{names}} until the network partition heals.',
  reason_partlyUnreachable: 'A network partition separates some clients from {{names}}.',
  reason_loading_one: '{{names}} is loading its data (LOADING).',
  reason_loading_other: '{{names}} are loading their data (LOADING).',
  reason_busy_one: '{{names}} is busy and does not reply.',
  reason_busy_other: '{{names}} are busy and do not reply.',
  reason_maxClients_one: '{{names}} has reached maxclients, but existing connections stay open.',
  reason_maxClients_other: '{{names}} have reached maxclients, but existing connections stay open.',
  reason_notBound_one:
    'The bind setting of {{names}} leaves out its address, but existing connections stay open.',
  reason_notBound_other:
    'The bind settings of {{names}} leave out their addresses, but existing connections stay open.',
  reason_protectedMode_one:
    '{{names}} is in protected mode (DENIED), but existing connections stay open.',
  reason_protectedMode_other:
    '{{names}} are in protected mode (DENIED), but existing connections stay open.',
  reason_noAuth_one: '{{names}} requires a password that the clients do not have (NOAUTH).',
  reason_noAuth_other: '{{names}} require a password that the clients do not have (NOAUTH).',
  reason_noPermission_one:
    '{{names}} does not allow the clients’ ACL user to run the command (NOPERM).',
  reason_noPermission_other:
    '{{names}} do not allow the clients’ ACL user to run the command (NOPERM).',
  reason_notMaster_one: 'Writes go to {{names}}, which is a replica and rejects them (READONLY).',
  reason_notMaster_other: 'Writes go to {{names}}, which are replicas and reject them (READONLY).',
  reason_masterLinkDown_one: '{{names}} has no link to its master and rejects reads (MASTERDOWN).',
  reason_masterLinkDown_other:
    '{{names}} have no link to their masters and reject reads (MASTERDOWN).',
  reason_clusterDown_one:
    '{{names}} considers the cluster down (cluster_state:fail) and rejects commands.',
  reason_clusterDown_other:
    '{{names}} consider the cluster down (cluster_state:fail) and reject commands.',
  reason_outOfMemory_one: '{{names}} has reached maxmemory (OOM).',
  reason_outOfMemory_other: '{{names}} have reached maxmemory (OOM).',
  reason_diskError_one: '{{names}} cannot write to its disk (MISCONF).',
  reason_diskError_other: '{{names}} cannot write to their disks (MISCONF).',
  reason_tooFewReplicas_one:
    '{{names}} has fewer in-sync replicas than min-replicas-to-write (NOREPLICAS).',
  reason_tooFewReplicas_other:
    '{{names}} have fewer in-sync replicas than min-replicas-to-write (NOREPLICAS).',
  reason_clientsPaused_one: '{{names}} has paused client writes.',
  reason_clientsPaused_other: '{{names}} have paused client writes.',
  reason_noOwner: 'Some slots are not assigned to any master.',
  reason_wrongAddress: 'New clients are given an address at which the master does not listen.',
  reason_unknownMaster: 'The Sentinels do not monitor {{names}}, so new clients cannot look it up.',
  reason_stuckMigration:
    'A slot is migrating from {{names}} to a node that does not accept its keys (ASK).',
  reason_slowReplies: 'The master is up, but the clients are still waiting for replies.',
  reason_clientErrors: 'The master is up, but the clients’ last commands failed with {{error}}.',
  reason_noReply: 'The master is up, but the clients have not had a reply from it yet.',
  splitBrain: 'Split brain: {{names}} act as masters for the same keys.',
  splitBeside_one:
    'Split brain: {{master}} is the current master, but {{names}} also accepts writes.',
  splitBeside_other:
    'Split brain: {{master}} is the current master, but {{names}} also accept writes.',
  splitAfterFailover:
    'Split brain: {{master}} replaced {{names}} as master, but {{names}} still accepts writes.',
  until_heal_one: '{{names}} stays a master at least until the partition heals',
  until_heal_other: '{{names}} stay masters at least until the partition heals',
  until_sentinel_one: '{{names}} stays a master until a Sentinel demotes it',
  until_sentinel_other: '{{names}} stay masters until a Sentinel demotes them',
  until_gossip: '{{names}} keeps its slots until it learns of the new master',
  until_operator: 'An operator must keep one master and demote the rest with REPLICAOF',
  partitionedMaster: '{{master}} is partitioned from other nodes, but it still accepts writes.',
  noReplica: '{{master}} has no replica that could replace it. Its keys are unavailable.',
} as const;
