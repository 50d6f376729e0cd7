/**
 * The English description and advice for each cause that a diagnosis can report. The placeholders
 * are the fields of `CauseFacts`.
 */
import { definitions, english as dangers, withoutSafeguard } from '../dangers/english.ts';
import type { Advice, CauseText } from '../../../model/protocol/causes/CauseRow.ts';
import type { CauseId } from '../../../model/protocol/causes/causes.table.ts';

const BY_HAND = {
  do: 'Restart {{node}}. Alternatively, run SENTINEL FAILOVER {{name}} on {{sentinel}}.',
  loses: definitions.sentinelFailover,
} as const satisfies Advice;

const RESTART_MASTER = `Restart {{master}} only if its data is on disk. ${dangers.restartWithoutDataRisk}`;

export const ENGLISH_CAUSES = {
  followsItself: {
    why: 'it is configured as a replica of itself',
    advice: {
      do: 'Run REPLICAOF on {{node}} with the address of another master.',
      loses: definitions.replicate,
    },
    inCluster: {
      do: 'Run CLUSTER REPLICATE on {{node}} with the node ID of a master.',
      loses: definitions.replicate,
    },
  },
  nothingListens: {
    why: 'there is no server at its configured master address',
    advice: {
      do: 'Run REPLICAOF on {{node}} with the correct host and port.',
      loses: definitions.replicate,
    },
    inCluster: {
      do: 'Run CLUSTER MEET on {{node}} with the new address of {{master}}. Then run CLUSTER REPLICATE on {{node}} with the node ID of {{master}}.',
      loses: `${definitions.clusterMeet} ${definitions.replicate}`,
    },
  },
  masterDown: { why: 'its master is not running' },
  masterOutOfReach: { why: 'a network partition separates it from its master' },
  masterSilent: { why: 'its master is paused and does not respond' },
  masterBusy: { why: 'its master is blocked by a slow command and does not respond' },
  masterFull: {
    why: '{{master}} has reached its connection limit (maxclients)',
    advice: {
      do: 'Raise maxclients on {{master}}, or close some client connections.',
      loses: null,
    },
  },
  masterNotBound: {
    why: 'the bind directive of {{master}} does not include the address that the replica calls',
    advice: {
      do: 'Add that address to bind on {{master}}. Other machines can then reach it, so keep protected mode on or require a password.',
      loses: null,
    },
  },
  turnedAway: {
    why: '{{master}} is in protected mode and accepts only loopback connections',
    advice: {
      do: `Set a password on all nodes (requirepass and masterauth), which the clients then need too. ${dangers.protectedModeOff}`,
      loses: null,
    },
  },
  masterMisconfigured: {
    why: '{{master}} failed to save its last snapshot and rejects even PING (MISCONF)',
    advice: { do: 'Free up disk space on {{master}}, then run BGSAVE on it.', loses: null },
  },
  noMasterauth: {
    why: '{{master}} requires a password, but masterauth is not set on {{node}} (NOAUTH)',
    advice: {
      do: 'Run CONFIG SET masterauth on {{node}} with {{master}}’s password (requirepass).',
      loses: null,
    },
  },
  wrongMasterauth: {
    why: 'its masterauth does not match {{master}}’s password (WRONGPASS)',
    advice: {
      do: 'Run CONFIG SET masterauth on {{node}} with {{master}}’s password (requirepass).',
      loses: null,
    },
  },
  needlessMasterauth: {
    why: 'it sends a password (masterauth), but {{master}} has none set, so the handshake fails',
    advice: {
      do: 'Clear masterauth on {{node}}. If you set that password as requirepass on {{master}} instead, its clients need it too.',
      loses: null,
    },
  },
  noRightToSync: {
    why: 'its user does not have permission to replicate from {{master}} (NOPERM)',
    advice: {
      do: 'Run ACL SETUSER on {{master}} to grant +psync +replconf +ping to {{node}}’s masteruser.',
      loses: null,
    },
  },
  masterLoading: { why: '{{master}} is still loading its own data' },
  masterOrphaned: { why: '{{master}} is itself a replica and is not in sync with its own master' },
  sourceDiskFull: {
    why: '{{master}} cannot write the snapshot for the full sync because its disk is full',
    advice: {
      do: 'Free up disk space on {{master}}, or set repl-diskless-sync to yes on it.',
      loses: null,
    },
  },
  targetDiskFull: {
    why: 'it must write the snapshot to its own disk first, and that disk is full',
    advice: { do: 'Free up disk space on {{node}}.', loses: null },
  },
  snapshotUnwritable: {
    why: '{{master}} runs Valkey 9.1 and has a hash field with a TTL, which it cannot write in a snapshot for Redis or an older Valkey',
    advice: { do: 'Restart {{node}} as Valkey 9.1.', loses: null },
  },
  snapshotUnreadable: {
    why: 'its server version cannot load the snapshot of {{master}}',
    advice: {
      do: 'Restart {{node}} with the server version of {{master}}. Do not promote it before it has synced.',
      loses: null,
    },
  },
  outputOverflow: {
    why: 'it cannot keep up with the writes, so {{master}} disconnected it (client-output-buffer-limit)',
    advice: {
      do: 'Raise client-output-buffer-limit for replicas on {{master}}. This uses more memory on the master.',
      loses: null,
    },
  },
  streamStalled: {
    why: 'the connection to {{master}} is stalled by TCP retransmission backoff after a network fault',
    advice: {
      do: 'Replication resumes by itself within a minute or two. To reconnect immediately, run CLIENT KILL TYPE master on {{node}}.',
      loses: null,
    },
  },
  slowSnapshot: {
    why: 'it waits for a slow snapshot on {{master}}',
    advice: {
      do: 'The snapshot has been running for {{have}} s. Watch current_save_keys_processed in INFO persistence on {{master}}. If it barely grows, check the disk and rdb-key-save-delay, and end the snapshot with BGSAVE CANCEL on Valkey 8.1 or later, or else with kill -USR1 on the child process.',
      loses: null,
    },
  },
  slowRewrite: {
    why: 'it waits for a slow AOF rewrite on {{master}}',
    advice: {
      do: 'The rewrite has been running for {{have}} s, and a server runs one child process at a time. Watch current_save_keys_processed in INFO persistence on {{master}}. If it barely grows, check the disk and rdb-key-save-delay.',
      loses: null,
    },
  },
  loadOutlastsTimeout: {
    why: '{{master}} drops it because its load outlasts repl-timeout',
    advice: {
      do: 'Loading a snapshot takes {{have}} s, and repl-timeout is {{need}} s. Use CONFIG SET on {{master}} and its replicas to raise it well above the load time. Otherwise the full sync repeats whenever the writes during a load exceed repl-backlog-size.',
      loses: null,
    },
  },
  connectPending: {
    why: 'its connection attempt got no answer while {{master}} was unreachable, and is still pending',
    advice: {
      do: '{{node}} connects when TCP retransmits the attempt, or starts a new attempt after repl-timeout ({{need}} s). Restarting {{node}} reconnects it immediately, but discards its unsaved data.',
      loses: null,
    },
  },
  busy: {
    why: 'it is busy running {{command}} and does not respond',
    ofScript: {
      do: 'If the script does not finish, run {{killCommand}} on {{node}}. The script has not written yet, so killing it changes no data.',
      loses: null,
    },
    ofWritingScript: {
      do: 'The script has written, so it cannot be killed. If it does not finish, run SHUTDOWN NOSAVE on {{node}}.',
      loses: definitions.shutdownNoSave,
    },
  },
  passwordWanted: {
    why: 'it requires a password that the simulated clients do not have',
  },
  filesGone: {
    why: 'it restarted without its nodes.conf, so it knows no other nodes and owns no slots',
    advice: {
      do: 'Keep nodes.conf on persistent storage. Otherwise, add each new node with CLUSTER MEET and CLUSTER REPLICATE before you replace the next one.',
      loses: `${definitions.clusterMeet} ${definitions.replicate}`,
    },
  },
  ownersForgotten: {
    why: 'CLUSTER FORGET removed the owners of some slots from its node table',
    advice: {
      do: '{{node}} rediscovers those nodes after 60 s. To add them back immediately, run CLUSTER MEET on {{node}} with each address.',
      loses: definitions.clusterMeet,
    },
  },
  notJoined: {
    why: 'it has not joined a cluster that covers the remaining slots (cluster_state:fail)',
    advice: {
      do: 'Make sure that the nodes can reach each other’s cluster bus port, by default the client port plus 10 000. Then run CLUSTER MEET again, because a handshake that times out is not retried. Assign the remaining slots only if no other node owns them.',
      loses: definitions.clusterMeet,
    },
  },
  slotsUncovered: {
    why: 'some slots are not served by a working master (cluster_state:fail)',
    advice: {
      do: 'Bring back the master of those slots, or assign them to another master. Alternatively, set cluster-require-full-coverage to no so that the other slots stay available.',
      loses:
        'An assigned slot starts empty, and the keys that its former master still has are lost.',
    },
  },
  peersMoved: {
    why: 'it is still trying to reach the other masters at their old addresses (cluster_state:fail)',
    advice: {
      do: 'Run CLUSTER MEET on {{node}} with each new address. Then run CLUSTER REPLICATE on each replica that still connects to an old address.',
      loses: `${definitions.clusterMeet} ${definitions.replicate}`,
    },
  },
  inMinority: { why: 'it cannot reach a majority of the masters (cluster_state:fail)' },
  outOfMemory: {
    why: 'it has reached maxmemory and cannot evict any keys',
    advice: {
      do: 'Raise maxmemory on {{node}} if its machine has free memory, or choose a maxmemory-policy that evicts keys.',
      loses: 'Eviction deletes existing keys to make room for new ones.',
    },
  },
  misconfigured: {
    why: 'it failed to save its last snapshot, so it replies MISCONF (stop-writes-on-bgsave-error)',
    advice: {
      do: 'Free up disk space, then run BGSAVE. Alternatively, set stop-writes-on-bgsave-error to no to keep accepting writes.',
      loses: withoutSafeguard('stop-writes-on-bgsave-error', 'persistence'),
    },
  },
  aofStuck: {
    why: 'its disk is full, so it cannot write to its append-only file (MISCONF)',
    advice: { do: 'Free up disk space. The node then recovers by itself.', loses: null },
  },
  writtenReplica: {
    why: 'it is now a replica, but clients that know only its address still write to it (READONLY)',
    advice: {
      do: 'Point the clients to {{master}}. Clients that use Sentinel discovery find it automatically.',
      loses: null,
    },
  },
  tooFewReplicas: {
    why: 'it has fewer in-sync replicas ({{have}}) than min-replicas-to-write requires ({{need}})',
    advice: {
      do: 'Restore the master’s replicas. Alternatively, set min-replicas-to-write to 0 to accept writes without them.',
      loses: withoutSafeguard('min-replicas-to-write', 'replication'),
    },
  },
  loading: { why: 'it is loading its data from disk' },
  clientsPaused: {
    why: 'its clients are paused (CLIENT PAUSE)',
    advice: { do: 'Run CLIENT UNPAUSE on {{node}} to resume its clients.', loses: null },
  },
  masterNotFail: { why: 'it has not yet marked {{master}} as FAIL' },
  noReplicaFailover: {
    why: 'it is configured with cluster-replica-no-failover yes',
    advice: {
      do: 'Run CONFIG SET cluster-replica-no-failover no on {{node}}.',
      loses: null,
    },
  },
  masterWithoutSlots: { why: 'its master owns no slots, so there is nothing to take over' },
  masterTakenForReplica: {
    why: 'it has not yet learned that {{master}} became a master, so it sees no slots to take over',
    advice: {
      do: 'Resume or restart {{master}} so that it can announce its new role.',
      loses: dangers.restartWithoutDataRisk,
    },
  },
  neverInSync: {
    why: 'it has not completed its first sync with {{master}}',
    advice: {
      do: 'Restart {{master}}. Do not set cluster-replica-validity-factor to 0.',
      loses:
        'That would let {{node}} be elected with its current data, and all of {{master}}’s other keys would be lost.',
    },
    beforehand: 'Let {{node}} finish syncing with {{master}} first.',
  },
  dataTooOld: {
    why: 'its last contact with {{master}} was {{age}} ago, longer than cluster-replica-validity-factor allows',
    advice: {
      do: `${RESTART_MASTER} Alternatively, set cluster-replica-validity-factor to 0 so that {{node}} can start an election with stale data.`,
      loses: `Writes that {{master}} accepted after {{node}} disconnected are then lost. ${withoutSafeguard('cluster-replica-validity-factor', 'election')}`,
    },
    beforehand: 'Restore the connection between {{node}} and {{master}}.',
  },
  waitingDelay: { why: 'its election delay has not elapsed yet' },
  waitingVotes: { why: 'it does not have enough votes yet' },
  expired: {
    why: 'its election timed out and it must wait before it retries',
  },
  oldEpoch: { why: 'the request’s epoch is out of date' },
  alreadyVoted: { why: 'it has already voted in this epoch' },
  candidateIsMaster: { why: 'the candidate is a master' },
  masterUnknown: { why: 'it does not know the candidate’s master' },
  masterIsUp: { why: 'it has not marked {{master}} as FAIL' },
  voterStarting: { why: 'it started less than 2 s ago and may not know the current configuration' },
  votedRecently: {
    why: 'it voted for a replica of this master less than 2 × cluster-node-timeout ago',
  },
  slotEpochNewer: { why: 'one of the slots belongs to a master with a higher config epoch' },
  tooFewMasters: {
    why: 'a failover needs a majority of the masters that own slots, so {{need}} must vote, but only {{have}} can',
    beforehand: `Automatic failover needs at least three running masters that own slots. Add a shard, or restart a master if one is down. ${dangers.restartWithoutDataRisk}`,
  },
  mastersApart: {
    why: '{{node}} is partitioned from other masters and can reach only {{have}} of the {{need}} whose votes it needs',
    advice: { do: 'Heal the network.', loses: null },
  },
  noSentinel: {
    why: 'no running Sentinel monitors it',
    advice: { do: 'Restart {{node}}.', loses: null },
  },
  noAuthPass: {
    why: '{{sentinel}} lacks the password of {{master}} (NOAUTH), so it cannot monitor that master',
    advice: {
      do: 'On every Sentinel, run SENTINEL SET {{name}} auth-pass with {{master}}’s password (requirepass).',
      loses: null,
    },
  },
  inTilt: {
    why: '{{sentinel}} detected a clock jump or a stall, so it takes no action for 30 s (TILT)',
  },
  tooFewAgree: {
    why: 'a quorum of {{need}} Sentinels must agree that it is down, but only {{have}} can',
    advice: BY_HAND,
    beforehand:
      'Start another Sentinel, or run SENTINEL SET {{name}} quorum {{have}} on each Sentinel. A lower quorum makes an unnecessary failover more likely.',
  },
  tooFewVote: {
    why: '{{need}} Sentinels (a majority) must vote for a leader, but only {{have}} can',
    advice: BY_HAND,
    beforehand: `Start another Sentinel. A removed Sentinel still counts until the others are reset. ${definitions.sentinelReset}`,
  },
  sentinelsApart: {
    why: '{{need}} of its Sentinels are needed, but {{sentinel}}’s side of the partition has only {{have}}',
    advice: { do: 'Heal the network.', loses: null },
  },
  sentinelsStrange: {
    why: 'the Sentinels have not discovered each other, which they can do only through {{master}} and its replicas',
    advice: {
      do: `${RESTART_MASTER} Do not reset a Sentinel now. ${dangers.sentinelResetRisk}`,
      loses: null,
    },
  },
  noReplica: {
    why: 'it has no replica',
    advice: { do: 'Restart {{master}}.', loses: null },
    beforehand: 'Add a replica.',
  },
  noGoodReplica: { why: 'none of its replicas can be promoted' },
  orderRefused: {
    why: 'the selected replica, {{node}}, has not executed SLAVEOF NO ONE',
    advice: {
      do: 'Allow {{sentinel}} to run that command. Check rename-command and the ACL permissions of its user.',
      loses: null,
    },
  },
  commandRefused: {
    why: '{{node}} does not accept {{command}}, which a promotion requires',
    advice: {
      do: 'A Sentinel sends that command in one transaction with SLAVEOF. If it is renamed, run SENTINEL SET {{name}} rename-command with its old and new names on every Sentinel. Otherwise enable it on all servers, and allow it in the ACL of the Sentinels’ user.',
      loses: null,
    },
  },
  chosenGone: {
    why: '{{sentinel}} gets no reply from {{node}}, which it selected for promotion',
    advice: { do: 'Bring {{node}} back online.', loses: null },
  },
  emptyReplica: {
    why: 'the Sentinels would promote {{node}}, which has not synced since it started and holds {{keys}} keys',
    advice: {
      do: 'Restart {{master}} with its data files. Do not run SENTINEL FAILOVER.',
      loses: 'That would promote {{node}} with its current data, and all other keys would be lost.',
    },
  },
  waitingRetry: {
    why: 'a Sentinel that attempted a failover or voted for another Sentinel waits 2 × failover-timeout before retrying',
    advice: {
      do: 'Run SENTINEL FAILOVER {{name}} on {{sentinel}} to fail over immediately.',
      loses: definitions.sentinelFailover,
    },
  },
  downAfterBelowReconnect: {
    why: 'the Sentinels mark a master as down after {{age}}, but connecting to a new master can take longer because they try only once a second',
    advice: {
      do: 'On every Sentinel, run SENTINEL SET {{name}} down-after-milliseconds with a value of 2000 or more.',
      loses: null,
    },
  },
  exitOnReplicatedWrite: {
    why: 'it could not save its data to disk, and a replica then exits at the next replicated write',
    advice: {
      do: 'First free up disk space on {{node}}, and then restart it. It exits again while its disk is full.',
      loses: null,
    },
  },
  exitOnAofWrite: {
    why: 'it could not write its append-only file to disk',
    advice: {
      do: 'First free up disk space on {{node}}, and then restart it. It exits again while its disk is full.',
      loses: null,
    },
  },
  exitOnNodesConfWrite: {
    why: 'it could not write its nodes.conf to disk',
    advice: {
      do: 'First free up disk space on {{node}}, and then restart it. It exits again while its disk is full.',
      loses: null,
    },
  },
  exitOnFailedCommand: {
    why: 'a command from its master or its AOF failed (propagation-error-behavior)',
    advice: {
      do: 'Find the command in the log of {{node}}, and remove the reason for its error before you restart {{node}}.',
      loses: null,
    },
  },
  exitOnDataFile: {
    why: 'it could not load its data files',
    advice: {
      do: 'Read the reason in the log of {{node}}, because it exits again with the same files. Copy the files before you repair or replace them.',
      loses:
        'A repair discards the damaged part, and a master that starts with less data also overwrites its replicas.',
    },
  },
  exitOnConfiguration: {
    why: 'its configuration has an error',
    advice: {
      do: 'Correct the line that the log of {{node}} names, and then restart it.',
      loses: null,
    },
  },
  exitOnRequest: {
    why: 'SENTINEL SIMULATE-FAILURE told it to crash',
  },
  timeoutTooShort: {
    why: 'a reply takes {{have}} ms, but nodes drop the link after half of cluster-node-timeout ({{need}} ms)',
    advice: {
      do: 'Run CONFIG SET cluster-node-timeout {{enough}} on every node to raise the timeout.',
      loses: null,
    },
  },
  downAfterTooShort: {
    why: 'a reply takes {{have}} ms, but Sentinels drop the link after half of down-after-milliseconds ({{need}} ms)',
    advice: {
      do: 'Run SENTINEL SET {{name}} down-after-milliseconds {{enough}} on every Sentinel to raise the timeout.',
      loses: null,
    },
  },
  wrongAddress: {
    why: 'redirects (MOVED) point to an address that it does not listen on',
    advice: {
      do: 'Check cluster-announce-ip, cluster-announce-port and cluster-announce-hostname on {{node}}, and cluster-preferred-endpoint-type on all nodes.',
      loses: null,
    },
  },
  notFollowing: {
    why: 'it receives MOVED redirects but does not follow them',
    advice: {
      do: 'Use a client library that supports Redis Cluster. For redis-cli, add the -c option.',
      loses: null,
    },
  },
  writingReplica: {
    why: 'it writes to a replica (READONLY)',
    advice: {
      do: 'Make the application look up the master instead of using a fixed address. Client libraries for Redis Cluster or Sentinel do this.',
      loses: null,
    },
  },
  notLoggedIn: {
    why: 'it does not send a password (NOAUTH)',
    advice: {
      do: 'Make the application send the password with AUTH, or use redis-cli -a.',
      loses: null,
    },
  },
  withoutRights: {
    why: 'its user does not have permission to run the command (NOPERM)',
    advice: {
      do: 'Grant the permission with ACL SETUSER on every node, or have the application log in as a different user.',
      loses: null,
    },
  },
  acrossSlots: {
    why: 'one of its commands uses keys from different slots (CROSSSLOT)',
    advice: {
      do: 'Give related keys the same hash tag, as in {user7}:name and {user7}:mail.',
      loses: null,
    },
  },
  unheeded: {
    why: 'it receives {{error}} but ignores the error and keeps retrying',
    advice: {
      do: 'Make the application back off after each error, and raise an alert if the errors continue.',
      loses: null,
    },
  },
  replicationCycle: {
    why: 'the nodes ({{others}}) replicate from each other, so none of them is a master',
    advice: {
      do: 'Run REPLICAOF NO ONE on {{node}}, which has the most complete data in the cycle.',
      loses: `${definitions.promoteReplica} ${definitions.replicate}`,
    },
    withSentinels: {
      do: 'Run REPLICAOF NO ONE on {{node}}, which has the most complete data in the cycle. If a Sentinel reports another master for {{name}}, first remove that entry from all Sentinels, and make them monitor {{node}} afterwards.',
      loses: `${definitions.promoteReplica} ${definitions.monitorAgain}`,
    },
    inCluster: {
      do: 'Run CLUSTER REPLICATE on {{node}} with the node ID of a master.',
      loses: definitions.replicate,
    },
  },
  differentMasters: {
    why: 'they report different masters for {{name}} ({{others}}), so clients that ask different Sentinels send their writes to different addresses',
    advice: {
      do: 'Choose the master whose data you want to keep, and make all Sentinels monitor it as {{name}}.',
      loses: definitions.monitorAgain,
    },
  },
  repeatedOverflow: {
    why: 'its output buffer on {{master}} keeps exceeding client-output-buffer-limit',
    advice: {
      do: 'Raise client-output-buffer-limit for replicas on {{master}}. This uses more memory on the master.',
      loses: null,
    },
  },
  replTimeoutTooShort: {
    why: 'its repl-timeout is {{have}} s, but an idle master pings it only every {{need}} s (repl-ping-replica-period)',
    advice: {
      do: 'Use CONFIG SET on {{node}} to raise repl-timeout well above {{need}} s. The default is 60 s.',
      loses: null,
    },
  },
  linkKilled: {
    why: 'a client command keeps closing the connection',
    advice: {
      do: 'Find the script or tool that sends {{command}}, and limit it to ordinary clients with TYPE normal.',
      loses: null,
    },
  },
  linkInterrupted: {
    why: 'the connection broke at least 3 times within 60 s',
    advice: {
      do: 'Read the logs of {{node}} and {{master}} for the reason. Check the network between them, and repl-timeout on both.',
      loses: null,
    },
  },
  sendBufferLimit: {
    why: 'the messages queued for other nodes keep exceeding cluster-link-sendbuf-limit ({{have}} bytes)',
    advice: {
      do: 'Raise cluster-link-sendbuf-limit on {{node}}, or publish less data. PUBLISH sends every message to all nodes, whereas SPUBLISH stays within one shard.',
      loses: null,
    },
  },
  pingsUnanswered: {
    why: '{{others}} marked it as failing and then reached it again, at least 3 times within 60 s',
    advice: {
      do: 'Check the network between {{node}} and {{others}}, including the cluster bus port. To tolerate short interruptions, raise cluster-node-timeout on every node.',
      loses: null,
    },
  },
  connectionLimit: {
    why: 'it has reached maxclients ({{need}})',
    advice: {
      do: 'On a connection that is already open, raise maxclients on {{node}}, or find idle connections with CLIENT LIST and close them with CLIENT KILL. The directive timeout closes idle connections automatically.',
      loses: null,
    },
  },
  sentinelConnectionLimit: {
    why: 'it has reached maxclients ({{need}})',
    advice: {
      do: 'Find the application that leaves its connections to {{node}} open. To allow more, raise maxclients in sentinel.conf and restart {{node}}, which also closes them.',
      loses: null,
    },
  },
  handoverWithoutSlots: {
    why: '{{master}} owns no slots, and a replica starts an election only for a master that owns slots',
    advice: {
      do: 'Assign slots to {{master}} first.',
      loses: null,
    },
  },
  handoverUnanswered: {
    why: '{{master}} did not respond to the request to pause writes',
    advice: {
      do: 'Restore {{master}} and the cluster bus between it and {{node}}, and try again. CLUSTER FAILOVER FORCE on {{node}} works without the master.',
      loses: definitions.forcedFailover,
    },
  },
  handoverNotInSync: {
    why: 'the replica did not reach the replication offset of {{master}} in time',
    advice: {
      do: 'Wait until INFO replication on {{master}} shows that the replica is online and has caught up, and then run {{command}} again.',
      loses: null,
    },
  },
  handoverWithoutVotes: {
    why: '{{node}} did not get the votes of a majority of the masters',
    advice: {
      do: `Make sure that {{node}} can reach a majority of the masters, and try again. The last resort is CLUSTER FAILOVER TAKEOVER on {{node}}.`,
      loses: definitions.takeover,
    },
  },
  down: { why: 'it is down', advice: { do: 'Bring {{node}} back online.', loses: null } },
  outOfReach: {
    why: 'a network partition separates it from {{sentinel}}',
    advice: {
      do: '{{node}} is running. Restore the network between it and the Sentinels.',
      loses: null,
    },
  },
  rejectsPassword: {
    why: 'it rejects the password of {{sentinel}} (NOAUTH)',
    advice: {
      do: 'A Sentinel has one password for a master and its replicas. Give {{node}} the same requirepass or ACL user as {{master}}, also in its configuration file. Its clients then need that password too. Then set that password with SENTINEL SET {{name}} auth-pass on every Sentinel, which also makes them log in again at once.',
      loses: null,
    },
  },
  rejectsPing: {
    why: 'it answers the PING of {{sentinel}} with {{error}}',
    advice: {
      do: 'Send PING to {{node}} as the Sentinels’ user, and remove the cause that its error names.',
      loses: null,
    },
  },
  disconnected: { why: 'the connection to it has just dropped' },
  silent: { why: 'it has not responded for 5 s' },
  priorityZero: {
    why: 'its replica-priority is 0',
    advice: { do: 'Run CONFIG SET replica-priority 100 on {{node}}.', loses: null },
  },
  oldInfo: {
    why: 'it has not replied to INFO for 5 s',
    advice: { do: 'Allow the Sentinels to run INFO on {{node}}.', loses: null },
  },
  longWithoutMaster: {
    why: 'it had already been disconnected from {{master}} for more than 10 × down-after-milliseconds',
    advice: {
      do: `${RESTART_MASTER} Alternatively, run REPLICAOF NO ONE on {{node}} to promote it with its current data.`,
      loses: definitions.promoteReplica,
    },
    beforehand: 'Restore the connection between {{node}} and {{master}}.',
  },
  notKnown: {
    why: 'the Sentinels have not discovered it (they ask {{master}} for its replicas only every 10 s)',
    advice: {
      do: `${RESTART_MASTER} Alternatively, run REPLICAOF NO ONE on {{node}} to promote it manually.`,
      loses: definitions.promoteReplica,
    },
    beforehand: 'Wait until the Sentinels have discovered the replica.',
  },
} as const satisfies Readonly<Record<CauseId, CauseText>>;

type English = typeof ENGLISH_CAUSES;
/** The IDs of the causes that have a certain text. */
export type CauseWith<Text extends keyof CauseText> = {
  [Id in CauseId]: Text extends keyof English[Id] ? Id : never;
}[CauseId];
/**
 * The IDs of the failure causes that have a `beforehand` text, which explains how to prevent the
 * problem while the master is still running.
 */
export type ForeseeableCause = CauseWith<'beforehand'>;
/** The IDs of the failure causes for which the page can suggest a fix. */
export type AdvisedCause = CauseWith<'advice'>;
/** The key of each text of a cause, without the prefix `cause.`. */
export type CauseKey =
  | `why_${CauseId}`
  | `advice_${AdvisedCause}`
  | `inCluster_${CauseWith<'inCluster'>}`
  | `withSentinels_${CauseWith<'withSentinels'>}`
  | `ofScript_${CauseWith<'ofScript'>}`
  | `ofWritingScript_${CauseWith<'ofWritingScript'>}`
  | `beforehand_${ForeseeableCause}`;
