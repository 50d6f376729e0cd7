/**
 * UI strings that give feedback on pasted configuration or command output. The parsers in
 * `formats/texts` return these keys.
 */
import { definitions, english as dangers } from '../../i18n/dangers/english.ts';
import { english as deployments } from '../deployments/english.ts';
import { english as failoverSettings } from '../failoverSettings/english.ts';
import { english as logs } from '../logs/english.ts';
import { english as nodeLists } from '../nodeLists/english.ts';
import { english as reachability } from '../reachability/english.ts';
import { english as replies } from '../replies/english.ts';

export const english = {
  ...deployments,
  ...failoverSettings,
  ...logs,
  ...nodeLists,
  ...reachability,
  ...replies,
  is_unknown:
    'This text was not recognized. Provide CLUSTER NODES or INFO output, a redis.conf, a sentinel.conf, a Compose, Kubernetes or Helm file, or a log.',
  is_answer:
    "This is a command reply that does not describe a deployment. Paste the output of CLUSTER NODES, INFO or CONFIG GET '*' instead.",
  is_clusterInfo:
    'This is CLUSTER INFO output, which does not list any nodes. Paste the output of CLUSTER NODES to open your cluster.',
  is_slowlog: 'This is SLOWLOG output, which cannot be replayed as traffic.',
  is_info: 'This is INFO output. The settings that it shows have been applied.',
  is_sentinelLog: 'This is a Sentinel log. The simulation includes the masters that it monitors.',
  slowCount_one: 'This command blocked all other clients while it ran:',
  slowCount_other: 'Each of these {{count}} commands blocked all other clients while it ran:',
  slowCommand: '{{ms}} ms: {{command}}',
  infoLinkUp: 'This server is a replica of {{master}}, and its link is up.',
  infoLinkDown:
    'This server is a replica of {{master}}, and its link has been down for {{seconds}} s.',
  infoLinkNever: 'This server is a replica of {{master}}, and its link is down.',
  infoStaleSentinel:
    'Sentinels will not promote this replica if its link went down more than 10 × down-after-milliseconds before they marked the master as down.',
  infoStaleCluster:
    'This replica can start an election only if the link has been down for less than cluster-node-timeout × (cluster-replica-validity-factor + 1) + repl-ping-replica-period. A factor of 0 removes this limit.',
  infoNever: 'This replica has replica-priority 0, so Sentinels never promote it.',
  infoOfCluster:
    "To open this cluster, paste the output of CLUSTER NODES. To import all of its settings, paste the output of CONFIG GET '*'.",
  logWatches: 'This Sentinel monitors {{name}} at {{address}}.',
  logWatchesQuorum: 'This Sentinel monitors {{name}} at {{address}} with a quorum of {{quorum}}.',
  logSwitched: 'The master {{name}} switched to {{address}}.',
  abortNoGoodReplica:
    'The failover of {{name}} was aborted ({{event}}). Every replica was down, had not responded for 5 s, had replica-priority 0, or had lost its link more than 10 × down-after-milliseconds before the master was marked as down.',
  abortNotElected:
    'The failover of {{name}} was aborted ({{event}}). This Sentinel did not get enough votes within 10 s (or failover-timeout, if shorter). The others were unreachable or had voted for another Sentinel.',
  abortReplicaTimeout:
    'The failover of {{name}} was aborted ({{event}}). The selected replica did not become a master within failover-timeout. It was unreachable, or the Sentinel was not allowed to run SLAVEOF NO ONE on it.',
  logNoReplica:
    'These lines do not mention any replica of this master, so the Sentinel may not have known of any.',
  logReplicasDown: 'According to this log, these replicas are down: {{replicas}}.',
  confRefused: 'The server rejects {{name}} in line {{line}} ({{reason}}).',
  confRefused_fix: 'Correct or remove the line. A server does not start with an invalid directive.',
  unknownSize: 'The configuration has more than {{max}} directives, so it was not read.',
  unknownSize_fix: 'Provide a shorter file, for example without its ACL users.',
  confRefused_comment:
    'The server rejects {{name}} in line {{line}}, because it reads the comment after it as further arguments.',
  confRefused_fix_comment: 'Move the comment to a line of its own.',
  confRefused_mark: 'The file begins with a byte-order mark, with which a server does not start.',
  confRefused_fix_mark: 'Save the file as UTF-8 without a byte-order mark (BOM).',
  confRefused_hostname:
    'A Sentinel with Redis 6.2 or later rejects {{name}} in line {{line}}, because the file has a hostname without resolve-hostnames ({{reason}}).',
  confRefused_fix_hostname:
    'Use an IP address, or add sentinel resolve-hostnames yes. An older Sentinel accepts the hostname, and exits if you add that directive.',
  confRefusedSecret_comment:
    'The server rejects {{name}} in line {{line}}, because it reads the comment after it as further arguments.',
  confRefusedSecret_fix_comment: 'Move the comment to a line of its own.',
  confRefusedSecret: 'The server rejects {{name}} in line {{line}}.',
  confRefusedSecret_fix: 'Check the number of arguments and their quotes.',
  confNotInVersion: 'Line {{line}} sets {{directive}}, which {{version}} does not have.',
  confNotInVersion_fix:
    'Remove the line, or use a version that has it. A server does not start with an unknown directive or value.',
  confNotInVersion_assumed:
    'Line {{line}} sets {{directive}}, so the server does not start if it runs {{version}}.',
  confNotInVersion_detail_assumed:
    'That version is assumed, because the image’s tag does not state it.',
  confNotInVersion_fix_assumed:
    'Run redis-server --version or valkey-server --version in the image. Remove the line if that version lacks the directive, and otherwise put the version into the image’s tag.',
  unknownVersionDirective:
    'It is not known whether {{version}} accepts {{directive}} in line {{line}}.',
  unknownVersionDirective_fix:
    'Start that version with this line. It exits if it rejects the line.',
  confUnknown: 'Line {{line}} sets {{name}}, which is not a directive of Redis or Valkey.',
  confUnknown_fix:
    'Compare the name with the redis.conf of your release. A server does not start with an unknown directive, unless a module defines it or a later patch release has added it.',
  confUnknown_misspelt: 'Line {{line}} sets {{name}}, which is not a directive of Redis or Valkey.',
  confUnknown_fix_misspelt:
    'Correct the spelling. The most similar directive is {{similar}}. A server does not start with an unknown directive, unless a module defines it.',
  confUnknown_newer: 'Line {{line}} sets {{name}}, which Slotscope does not know.',
  confUnknown_detail_newer:
    'The server may be newer than the releases whose directives are all known, and the name resembles no known directive. The simulation leaves the line out.',
  confUnknown_fix_newer:
    'Start your release with this line. If the server starts, it has the directive.',
  openClusterBus:
    '{{name}} does not start, because {{version}} refuses to open a cluster bus without TLS.',
  openClusterBus_detail:
    'Since Redis 8.12, cluster-bus-port-protected-mode is yes by default. Without tls-cluster yes, any host that reaches the bus port can join the cluster.',
  openClusterBus_fix:
    'Set tls-cluster yes, with certificates, on every node. If only trusted hosts can reach the bus port, you can set cluster-bus-port-protected-mode no instead.',
  openClusterBus_possible:
    '{{name}} may not start on {{version}}, because the configuration that was read sets neither tls-cluster yes nor cluster-bus-port-protected-mode no.',
  openClusterBus_floating:
    '{{name}} does not start if its image is Redis 8.12, which refuses to open a cluster bus without TLS.',
  openClusterBus_detail_floating:
    'The image’s tag does not state the release, and the newest known one is {{version}}. A cluster that runs today can therefore stop when its image is updated.',
  openClusterBus_fix_floating:
    'Put the release that you run into the image’s tag. Before you use Redis 8.12, set tls-cluster yes with certificates, or set cluster-bus-port-protected-mode no if only trusted hosts can reach the bus port. Older releases may reject the latter directive.',
  openClusterBus_stated:
    '{{name}} sets cluster-bus-port-protected-mode yes, so it does not start without tls-cluster yes.',
  openClusterBus_fix_stated:
    'Set tls-cluster yes, with certificates, on every node. If only trusted hosts can reach the bus port, you can set cluster-bus-port-protected-mode no instead.',
  unknownIncludedFile:
    'Line {{line}} includes {{path}}, which was not read, so its settings are unknown.',
  unknownIncludedFile_fix: 'Provide that file too, or check the running server.',
  confUnknownLine: 'Line {{line}} is not a directive of Redis or Valkey.',
  confUnknownLine_detail: 'The line is not quoted here, because it may contain a password.',
  confUnknownLine_fix:
    'Write the directive and its value on one line, separated by a space, or remove the line. A server does not start with it.',
  confNoMasterauth: 'requirepass is set but masterauth is not, on {{names}}.',
  confNoMasterauth_detail:
    'Such a node cannot sync from a master that requires a password. That includes a former master that returns as a replica after a failover.',
  confNoMasterauth_fix: 'Set masterauth on every node, including the masters.',
  confStaleMasterauth: 'masterauth does not match the master’s requirepass, on {{names}}.',
  confStaleMasterauth_detail:
    'Replication links that are up stay up, but these nodes cannot authenticate when they reconnect or after a failover. Further passwords that an ACL rule gives the default user were not read.',
  confStaleMasterauth_fix:
    'Give all nodes the same requirepass and masterauth with CONFIG SET, and save them with CONFIG REWRITE. If requirepass changes, the clients and Sentinels need the new password.',
  replyMastersDiffer: 'The Sentinels report different masters for {{name}}.',
  replyMastersDiffer_detail: 'Each Sentinel and the master that it reports: {{list}}.',
  replyMastersDiffer_fix: `During a failover this lasts a few seconds, so check again. If it persists, choose the master whose data you want to keep, and make all Sentinels monitor it as {{name}}. ${definitions.monitorAgain}`,
  infoReplicaDown:
    'The replica {{address}} has had no link to its master {{master}} for {{seconds}} s.',
  infoReplicaDown_fix:
    'Check the replica’s log for the cause. Common causes are an unreachable master, a wrong masterauth and a failing full sync.',
  infoReplicaNever: 'The replica {{address}} has never synced with its master {{master}}.',
  infoReplicaNever_detail:
    'If the master fails, a cluster does not promote this replica. Sentinel may promote it, and the master’s data is then lost.',
  infoReplicaNever_fix:
    'Check the replica’s log for the cause. Common causes are an unreachable master, a wrong masterauth and a failing full sync.',
  versionSyncFails:
    'The replica {{replica}} cannot sync, because {{version}} cannot load the snapshots of its master, which runs {{masterVersion}}.',
  versionSyncFails_detail:
    'The replica retries for ever. A Redis replica flushes its data first, and may still be promoted.',
  versionSyncFails_fix: 'Upgrade the replica to {{masterVersion}}.',
  versionNextSync:
    'The next full sync of the replica {{replica}} will fail, because {{version}} cannot load the snapshots of its master, which runs {{masterVersion}}.',
  versionNextSync_detail:
    'Its link is up only because a partial resync works between versions. A Redis replica flushes its data before it rejects the snapshot, and may still be promoted.',
  versionNextSync_fix: 'Upgrade the replica to {{masterVersion}}.',
  versionAfterFailover:
    'The replica {{replica}} runs {{version}}, and its master runs {{masterVersion}}. After a failover, the old master may be unable to load the snapshots of the new one.',
  versionAfterFailover_fix: 'Finish the upgrade, so that all servers run the same version.',
  versionAddresses:
    '{{valkey}} runs beside {{redis}} in one cluster, so the Valkey nodes give clients invalid addresses for the Redis nodes.',
  versionAddresses_detail:
    'The Valkey nodes also write a nodes.conf from which they cannot restart.',
  versionAddresses_fix:
    'Run one product on all nodes, and repair each Valkey node’s nodes.conf before you restart it.',
  unknownVersionAddresses:
    '{{valkey}} runs beside {{redis}} in one cluster, which was not tested. Beside Redis 8.8, Valkey 9.1 gives clients invalid addresses.',
  unknownVersionAddresses_fix: 'Check the hosts in CLUSTER SLOTS on a Valkey node.',
  unknownVersionSync:
    'It is not known whether the replica {{replica}}, which runs {{version}}, can load the snapshots of its master, which runs {{masterVersion}}.',
  unknownVersionSync_detail:
    'Either one of the releases was not examined, or the result depends on whether the data has streams, hash fields with a TTL or a newer data type.',
  unknownVersionSync_fix: 'Upgrade the replica to {{masterVersion}}.',
  unknownVersionSeries:
    '{{version}} is not among the examined releases, so the results of simulating it as {{server}} may not apply.',
  unknownVersionSeries_detail:
    'Its directives, its RDB format and its behaviour in a failover or a restart were not checked.',
  unknownVersionSeries_fix: 'Confirm the results on a copy of the deployment.',
  unknownVersion:
    'The servers run different versions ({{versions}}), and the version of some of them is not known.',
  unknownVersion_fix: 'Provide the INFO of every server, or use slotscope check --discover.',
  infoSeveralMasters: '{{count}} masters answered INFO ({{names}}), which may be a split brain.',
  infoSeveralMasters_detail:
    'Each of them accepts writes, and is simulated with its own replicas. They may also be independent servers, or nodes of a cluster.',
  infoSeveralMasters_fix: `If they should hold the same keys, choose the master whose data you want to keep, and make the others its replicas. Otherwise check each deployment separately, or provide the output of CLUSTER NODES. ${definitions.replicate}`,
  infoUnlisted: 'The replica {{address}} is not connected to its master.',
  infoUnlisted_detail: 'The master’s INFO does not list it.',
  infoUnlisted_fix: 'Check that the replica is running, and check its log for the cause.',
  is_serverLog:
    'This is a server log. To simulate the deployment, also provide its redis.conf, INFO or CLUSTER NODES output.',
  is_messages:
    'These are error messages. To simulate the deployment, also provide its redis.conf, INFO or CLUSTER NODES output.',
  is_deployment: 'This is a deployment file.',
  is_refused: 'No deployment could be read from this file.',
  is_commandLine: 'These are commands that start servers.',
  is_sentinelAnswer: 'This is the output of a SENTINEL command.',
  seenToo: 'The same applies to {{others}}.',
  loggedAt: 'Logged at {{at}}.',
  seen_one: 'Logged at {{at}}.',
  seen_other: 'Logged {{count}} times, last at {{at}}.',
  replyDown: 'Sentinel has marked {{address}} as down.',
  replyDown_fix: `If that node is running, check that it accepts the Sentinels’ auth-pass. Otherwise restart it, but a master without an AOF only after a failover. ${dangers.restartWithoutDataRisk} A removed node stays listed until the Sentinels are reset. ${definitions.sentinelReset}`,
  replyLinkDown: 'The replica {{address}} has no link to its master.',
  replyLinkDown_fix: 'Check the replica’s log for the cause.',
  infoLinkDown_fix:
    'Check that the master is reachable and that masterauth is correct. The replica’s log states the cause.',
  infoLinkNever_fix: 'Check replicaof and masterauth, and that the master is reachable.',
  infoSyncing: 'The replica {{address}} is not in sync yet (state={{state}}).',
  infoSyncing_fix:
    'If the full sync keeps restarting, check client-output-buffer-limit and repl-timeout.',
  infoLag: 'The replica {{address}} has not acknowledged any data for {{seconds}} s.',
  infoLag_fix: 'Check its load and its network link.',
  infoLoading:
    'The server is loading its dataset, and rejects every read and write until it has finished (LOADING).',
  infoLoading_fix:
    'Wait until INFO persistence shows loading:0. A restart begins the load again, so keep probes and supervisors from restarting the server. By default, Sentinel and Cluster do not fail over a master because it is loading.',
  infoLoading_detail:
    'A server loads its dataset after a start, and a replica also does so in a full sync.',
  infoLoading_detail_progress:
    'It has loaded {{percent}} %, and expects to need another {{seconds}} s.',
  infoSaveFailed:
    'The last background save failed, so by default the server rejects writes (MISCONF).',
  infoSaveFailed_fix: 'Free disk space or memory, check the permissions of dir, and run BGSAVE.',
  infoAofFailed: 'The last write to the append-only file failed, so the server rejects writes.',
  infoAofFailed_fix: 'Free disk space, or repair the disk.',
  infoRewriteFailed: 'The last rewrite of the append-only file failed.',
  infoRewriteFailed_fix: 'Free disk space or memory, and run BGREWRITEAOF.',
  infoMemoryFull:
    'The server uses {{percent}} % of maxmemory, and with noeviction it rejects writes at the limit.',
  infoMemoryFull_fix:
    'Raise maxmemory if the machine has free memory. If keys may be lost, choose a maxmemory-policy that evicts them.',
  infoEvicted: 'The server has evicted keys to stay within maxmemory (evicted_keys:{{evicted}}).',
  infoEvicted_fix:
    'That is normal for a cache. Otherwise, add memory or shards, and set maxmemory-policy to noeviction. A full server then rejects writes.',
  infoMemoryFull_noTtl:
    'The server uses {{percent}} % of maxmemory, and rejects writes at the limit (OOM), because {{policy}} evicts only keys with a TTL and no key has one.',
  infoMemoryFull_fix_noTtl:
    'Raise maxmemory, delete keys, or give keys a TTL. Choose an allkeys- policy only if any key may be lost.',
  infoMemoryFull_clients:
    'The server uses {{percent}} % of maxmemory, much of it for the buffers of clients, and rejects writes at the limit (OOM).',
  infoMemoryFull_fix_clients:
    'Reduce the buffers of the clients first, because they also fill any memory that you add.',
  infoOomErrors:
    'The server has rejected commands at maxmemory since it started (errorstat_OOM:count={{errors}}).',
  infoOomErrors_fix:
    'If the count still grows, raise maxmemory or delete keys. A volatile- policy can evict only the keys that have a TTL.',
  infoOomErrors_clients:
    'The server has rejected commands at maxmemory (errorstat_OOM:count={{errors}}), and the buffers of clients use much of that memory.',
  infoOomErrors_fix_clients:
    'Reduce the buffers of the clients first, because they also fill any memory that you add.',
  infoEvicted_clients:
    'The server has evicted keys to stay within maxmemory (evicted_keys:{{evicted}}), and the buffers of clients use much of that memory.',
  infoEvicted_fix_clients:
    'Reduce the buffers of the clients first, because they also fill any memory that you add.',
  infoClientBuffers:
    'The buffers of clients use {{percent}} % of maxmemory, which leaves less for keys.',
  infoClientBuffers_detail:
    'A common cause is a client that does not read its replies, such as a stalled MONITOR or subscriber, whose output buffer keeps growing.',
  infoClientBuffers_fix:
    'Find the clients with the largest omem or tot-mem in CLIENT LIST, and close them with CLIENT KILL. Limit their buffers with client-output-buffer-limit or, since Redis 7.0, maxmemory-clients.',
  infoClientBuffers_list:
    'The output buffer of one client holds {{blocks}} unsent blocks of replies (client_longest_output_list).',
  infoClientBuffers_fix_list:
    'Find the client with the largest oll in CLIENT LIST. Unless it is a replica, close it with CLIENT KILL, and set client-output-buffer-limit for its class.',
  infoClientBuffers_largest:
    'The output buffer of one client has recently held {{mebibytes}} MiB (client_recent_max_output_buffer).',
  infoClientBuffers_fix_largest:
    'Find the client with the largest omem in CLIENT LIST. If its buffer keeps growing and it is not a replica, close it with CLIENT KILL, and set client-output-buffer-limit for its class.',
  infoClientLimit:
    'The server has {{connections}} connections, including the one that asked, and maxclients is {{maxclients}}, so it refuses further ones.',
  infoClientLimit_fix:
    'Close idle connections with CLIENT KILL from a connection that is still open, or raise maxclients. Then find the application that opens them, and use a connection pool.',
  infoEmptyMaster: 'The master {{address}} has no slots, so it gets no keys and has no vote.',
  infoEmptyMaster_fix: `Give it slots with redis-cli --cluster rebalance {{address}} --cluster-use-empty-masters, or make it a replica. ${definitions.rebalance}`,
  infoUnevenSlots:
    'The slots are uneven: the master {{address}} has {{slots}}, and an even share is {{even}}.',
  infoUnevenSlots_fix: `Unless that is intended, run redis-cli --cluster rebalance {{address}}. ${definitions.rebalance}`,
  infoRejected:
    'The server has rejected connections since it started (rejected_connections:{{rejected}}).',
  infoRejected_fix: 'Raise maxclients, or use connection pools.',
  infoClusterDown: 'The queried node reports that the cluster is down (cluster_state:fail).',
  infoClusterDown_fix: 'Look for failed masters and unassigned slots in CLUSTER NODES.',
  abortNoGoodReplica_fix:
    'On a Sentinel, run {{list}}, which shows the flags, the link and the priority of each replica. Then check this text again, together with the command and its output.',
  abortNotElected_fix: `Run SENTINEL CKQUORUM to check that a majority is reachable. A removed Sentinel still counts until the others are reset. ${definitions.sentinelReset}`,
  abortReplicaTimeout_fix:
    'Check the Sentinels’ auth-pass and ACL permissions, and any rename-command for SLAVEOF or CONFIG.',
  logNoQuorum:
    'This Sentinel marked {{name}} as down, but the log shows no agreement by a quorum (+odown).',
  logNoQuorum_fix:
    'Run SENTINEL CKQUORUM, and check that the Sentinels can reach each other and the master.',
  assumeServer: 'The server version is not given, so {{server}} is simulated.',
  assumeNearestServer: '{{given}} is simulated as {{server}}, the nearest supported version.',
  assumeDifferences_redis810:
    'No real Redis 8.10 was compared. It has a newer RDB format, and its redis-cli reshards with atomic slot migration. Neither is simulated.',
  assumeDifferences_redis812:
    'No real Redis 8.12 was compared. It has a newer RDB format, reshards with atomic slot migration, and has fixes for a replica that changes shards or follows another replica after a failover. None of this is simulated.',
  assumeDifferences_valkey92:
    'No real Valkey 9.2 was compared. It has a newer RDB format, and retries a split election sooner. It also offers replica priorities in a cluster, forkless snapshots, and compressed or throttled replication. None of this is simulated.',
  assumeFloatingTag:
    'The image tag {{tag}} is taken to be its newest release, {{version}}. An image that was pulled earlier may be older.',
  assumeOneServer:
    'All nodes are simulated as {{server}}, because the nearest supported versions of {{versions}} could not sync with each other. Whether the real versions can sync is decided from their RDB formats.',
  assumeIgnored:
    'These directives are left out, because the simulation of {{server}} does not support them: {{names}}.',
  assumeLastDeployment:
    'The sources disagree on whether Cluster is enabled, so the setting from {{source}} is used.',
  assumeCluster: 'Cluster directives are set, so cluster-enabled yes is assumed.',
  assumeNoFailover: 'Neither Cluster nor Sentinel was found, so no automatic failover is assumed.',
  assumeClusterSize:
    'The number of nodes is not given, so {{masters}} masters are assumed (replicas per master: {{count}}).',
  assumeClusterFiles:
    'The files of the {{servers}} nodes state neither their roles nor their machines, so {{masters}} masters are assumed (replicas per master: {{count}}).',
  assumeClusterRoles:
    'The {{servers}} servers are simulated as {{masters}} masters (replicas per master: {{count}}).',
  assumeReplicas:
    'The replicas are not listed, so the replica count of each master is assumed to be {{count}}.',
  assumeNoOtherReplicas: 'The master is assumed to have no replicas besides those that were found.',
  assumeNoChain: 'A replica of a replica is simulated as a direct replica of the master.',
  assumeInSync:
    'The simulation starts with all replicas in sync, even if the log reports a replication problem.',
  assumeUnsynced:
    'A replica that is not in sync stays empty in the simulation, where it is given a login that its master rejects. The real replica may have older data, and may sync later.',
  assumeOtherMark:
    'Only one of the two nodes of an open slot was read, so the other is assumed to have marked the slot too.',
  assumeNoAddress_one:
    'The master {{id}} has lost its address, and the twin has a stopped node in its place. Unlike that node, the real one cannot be restarted, and may never be failed over.',
  assumeNoAddress_other:
    '{{count}} masters, including {{id}}, have lost their addresses, and the twin has stopped nodes in their place. Unlike those nodes, the real ones cannot be restarted, and may never be failed over.',
  assumeForgotten_one:
    'The node {{id}} has lost its address and cannot be restarted, so the twin leaves it out.',
  assumeForgotten_other:
    '{{count}} nodes, including {{id}}, have lost their addresses and cannot be restarted, so the twin leaves them out.',
  assumeSentinels: 'The number of Sentinels is not given, so {{count}} are assumed.',
  assumeQuorum: 'The quorum for {{name}} is not given, so {{quorum}} is assumed.',
  assumeDefault: '{{name}} is not given, so the default of {{value}} ms is assumed.',
  assumeDefaultSettings: 'Directives whose values were not read have their defaults.',
  assumeLastValue:
    'The sources give different values for these directives: {{names}}. A server whose own value is unknown uses the last one.',
  assumeOwnMachines:
    'Each node whose address is not given is assumed to run on a machine of its own.',
  assumeMachinePerIp:
    'Each address is assumed to be a separate machine, although containers with different addresses may share one.',
  assumeHostnames:
    'Hostnames are given simulated IP addresses, and are assumed to resolve even while their node is down.',
  assumeLoopback:
    'All known addresses are loopback addresses, so all nodes are assumed to run on the same machine.',
  assumeSentinelsBeside:
    'A Sentinel whose address is not given is assumed to share a machine with a server, as the others do.',
  assumeUnprotected:
    'protected-mode is turned off, because it would reject the simulated clients, which run on another machine.',
  assumeAclUser:
    'The ACL user that {{name}} refers to is not defined in any source, so authentication is assumed to succeed.',
  assumeRequirepass: 'The servers are assumed to require the password in masterauth.',
  assumeMasterauth: 'The replicas are assumed to have the master’s password in masterauth.',
  assumeAuthPass: 'The Sentinels are assumed to have the servers’ password in auth-pass.',
  assumeWorkload:
    'The workload is assumed to be {{clients}} clients that send {{rate}} commands per second, of which {{writes}} % are writes.',
  assumeNetwork:
    'All machines are assumed to be in one site, with a round-trip time of {{rtt}} ms.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly texts: typeof english;
  }
}
