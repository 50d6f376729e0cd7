/** Strings for a node that another node cannot reach: the question that finds the cause, and each cause. */
import { definitions, english as dangers } from '../../i18n/dangers/english.ts';

export const english = {
  infoSilentMaster:
    'This replica has received nothing from its master {{master}} for {{seconds}} s.',
  infoSilentMaster_detail:
    'By default, a master sends a ping every 10 s, and the link counts as up until repl-timeout.',
  nodeCauses: 'The sources leave these causes open: {{causes}}.',
  cause_stopped: 'a stopped server',
  cause_frozen: 'a frozen server',
  cause_machineDown: 'a machine that is down',
  cause_partition: 'a network partition',
  cause_password: 'a rejected password',
  cause_wrongAddress: 'a wrong announced address',
  cause_loopbackOnly: 'a server that listens only on loopback',
  cause_ownAddress: 'an outdated address',
  nodeAsk_fix:
    'Find out which it is before you restart or promote a node. Run {{asks}}, with exactly that address, and press Ctrl-C if there is no reply. Then check this text again, together with each command and its output.',
  nodeAskWithLog_fix:
    'Find out which it is before you restart or promote a node. Run {{asks}}, and press Ctrl-C if there is no reply. Then check this text again, together with that command, its output, and the end of the replica’s log and the master’s log, which show a wrong password or a failing full sync.',
  nodeSeeFirst_fix: 'An earlier finding has the cause and the next step.',
  nodeRunning_one: '{{nodes}} is running, but the queried node cannot reach it.',
  nodeRunning_other: '{{nodes}} are running, but the queried node cannot reach them.',
  nodeRunning_detail:
    'A command got a reply. Unless the fault has just ended, a network partition, a firewall or a wrong announced address is between the nodes. A Sentinel also marks a node as down that rejects its password.',
  nodeRunning_fix: `Repair the network between them, which in a cluster includes the bus port (by default the client port plus 10 000). If cluster nodes have new addresses, send CLUSTER MEET for each. Do not promote or restart a node, because the other side may be accepting writes. ${definitions.clusterMeet}`,
  nodeRunningSentinel_fix:
    'For a master, first check that its INFO shows role:master, because a Sentinel also marks it as down if it has become a replica. Repair the network between the Sentinel and {{nodes}}. If the Sentinel’s machine can connect, compare the Sentinels’ password with the one that is required there. Do not promote or restart a node, because the other side may be accepting writes.',
  nodePasswordOrNetwork_one:
    '{{nodes}} is running, but the Sentinel cannot log in to it or reach it.',
  nodePasswordOrNetwork_other:
    '{{nodes}} are running, but the Sentinel cannot log in to them or reach them.',
  nodePasswordOrNetwork_detail:
    'A PING got the reply NOAUTH, so a password is required. A Sentinel uses one auth-pass for a master and all its replicas, and marks a server as down that rejects it.',
  nodePasswordOrNetwork_fix:
    'On the Sentinel’s machine, run {{login}} and enter the Sentinels’ auth-pass, with --user if they have an auth-user. AUTH failed means that the passwords differ, and a failed connection means a network fault. Do not promote or restart a node. Check this text again, together with the command and its output.',
  nodePassword_one: '{{nodes}} is running, but has rejected the password.',
  nodePassword_other: '{{nodes}} are running, but have rejected the password.',
  nodePassword_detail:
    'If that command used the Sentinels’ auth-pass, this is why the Sentinel has marked the server as down.',
  nodePassword_fix:
    'The master and all its replicas must accept the Sentinels’ auth-pass. If only {{nodes}} differs, correct its requirepass or ACL user with CONFIG SET or ACL SETUSER, and in its configuration. If all servers have another password, correct auth-pass with SENTINEL SET on each Sentinel. Clients and masterauth must use the same password.',
  nodeWrongAddress_one:
    'The master lists {{nodes}} as a connected replica, but no server answers at that address.',
  nodeWrongAddress_other:
    'The master lists {{nodes}} as connected replicas, but no server answers at those addresses.',
  nodeWrongAddress_detail:
    'The replica was running when that INFO was taken. The master lists the source address of its connection, which NAT or a port mapping changes. A firewall or a missing route gives the same result.',
  nodeWrongAddress_fix:
    'Compare that address with the one at which the replica accepts connections. If they differ, set replica-announce-ip and replica-announce-port on the replica, which apply when it next connects to its master. If not, check its bind address, the firewall and the route.',
  nodeNeverReached_one:
    'No server answers at {{nodes}}, and the Sentinel has probably never reached that replica there.',
  nodeNeverReached_other:
    'No server answers at {{nodes}}, and the Sentinel has probably never reached those replicas there.',
  nodeNeverReached_detail:
    'The master reported the replica as connected, and the Sentinel marked it as down {{seconds}} s later. Either the replica is listed under a wrong address, for example behind NAT, or it failed at that moment.',
  nodeNeverReached_fix:
    'Find out whether the replica is running: run {{masterInfo}}, or look on the replica’s machine if the master is down. If it is running, set replica-announce-ip and replica-announce-port on it to an address that the Sentinels can reach, which applies when it next connects to its master. If it has stopped, its log has the reason. Check this text again, together with the command and its output.',
  nodeOwnAddress:
    'No server answers at {{nodes}}, the address that the queried node lists for itself.',
  nodeOwnAddress_detail:
    'That node was running when it wrote the list. Unless it has failed since, it lists an outdated address, or the machine that sent the PING has no route to it. Clients get the same address from this node.',
  nodeOwnAddress_fix: `Compare that address with the node’s real one, and with CLUSTER NODES on another node. If it is outdated, correct cluster-announce-ip and cluster-announce-port on the node, or send CLUSTER MEET with its real address from another node. Do not promote or restart a node. ${definitions.clusterMeet}`,
  nodeUnlisted: 'The master does not list a replica at {{address}}.',
  nodeUnlisted_detail:
    'It lists a connected replica at an address that is out of reach, which may be the same server.',
  nodeUnlisted_fix:
    'Run INFO replication on that replica. If its link is up, correct its replica-announce-ip and replica-announce-port. If not, its log has the reason.',
  nodeLoopbackOnly:
    'Nothing listens on {{nodes}}, and the settings have a bind line with only loopback addresses.',
  nodeLoopbackOnly_detail:
    'A running server with that line refuses connections from other machines, just as a stopped one does.',
  nodeLoopbackOnly_fix:
    'Send PING with redis-cli on the machine of {{nodes}}. If it answers there, promote no replica: require a password, and add the machine’s address to bind. If it does not, it has stopped, so check this text again without those settings.',
  nodeStopped_fix_otherMaster: `The server at {{successor}} has answered as a master too. If that is another server, it may have replaced {{masters}} and have newer writes, so do not start {{masters}} as a master, and promote no further replica. To keep its data, choose it as the master that the Sentinels monitor. ${definitions.monitorAgain}`,
  nodeConflict: 'The sources disagree about {{nodes}}.',
  nodeConflict_detail:
    'Its master lists it as connected, and a Sentinel has reached it at that address, but a command got no reply. The outputs may be from different times, or that command may lack a route.',
  nodeConflict_fix:
    'Run {{masterInfo}} again, and send the PING from a Sentinel’s machine. Then check only the new output. Do not promote or restart a node until then.',
  candidate_unreachable_fix:
    'A Sentinel promotes no replica that it cannot reach. Follow the finding about {{replicas}} first. The Sentinels then retry the failover by themselves.',
  candidate_priority_fix:
    'The replica-priority of {{replicas}} is 0, which excludes it. If it has the data and may become the master, raise that value with CONFIG SET. The Sentinels then retry the failover by themselves.',
  candidate_outdated_fix:
    'The Sentinel reaches the replicas, and none has priority 0, so their links were probably down for too long, and they lack recent writes. Recover the master with its data files if you can, and look in the replicas’ logs for the reason.',
  candidate_neverSynced_fix:
    'The replica {{replicas}} has not synced since its start, so do not promote it. Recover the master, and look in the replica’s log for the reason.',
  nodeStopped_one: 'Nothing listens on {{nodes}}, so that server has probably stopped.',
  nodeStopped_other: 'Nothing listens on {{nodes}}, so those servers have probably stopped.',
  nodeStopped_detail:
    'The connection was refused. Another bind address or port, or a firewall that rejects connections, gives the same error, so confirm on the machine that the process has ended.',
  nodeStopped_fix:
    'Look for the reason at the end of its log, and start {{nodes}}. If a server has been removed for good, make the others forget it instead.',
  nodeStopped_fix_master: `If {{masters}} has appendonly yes and its files, start {{nodes}}. Otherwise, do not start it yet. ${dangers.restartWithoutDataRisk} {{promotion}}`,
  nodeStopped_fix_alone:
    'The sources show no running and synced replica of {{masters}}. Keep a copy of the data files, and start {{nodes}}. A master without an AOF comes back with its last snapshot, or empty, so first look for a stopped replica with newer files.',
  promotion_noCandidate:
    'The sources show no replica that can be promoted, so do not force a failover. If a replica is still running with the data, repair it first, and the Sentinels then promote it. On a Sentinel, {{promote}} lists them. If no replica has the data, keep a copy of the master’s files, and start {{masters}}.',
  nodeStopped_fix_unknownCluster:
    'A replica may be about to replace {{masters}}, so do not start it yet. Run {{promote}}, and check this text again together with the output.',
  promotion_cluster: `First run {{promote}}, for a replica that was in sync. When it has become the master, start {{nodes}}. ${definitions.forcedFailover}`,
  promotion_takeover:
    'First run {{promote}}, for replicas that were in sync. When they have become masters, start {{nodes}}.',
  promotion_sentinel: `First run {{promote}} on a Sentinel. When a replica has become the master, start {{nodes}}. ${definitions.sentinelFailover}`,
  promotion_emptyCandidate:
    'Do not force a failover yet, because a Sentinel may promote {{successor}}, which has not synced since its start and may be empty. Run CONFIG SET replica-priority 0 there, and restore the value when it has synced. Then run {{promote}}, and check the new output.',
  promotion_plain: `If no other replica has replaced it or has a higher slave_repl_offset, and no Sentinel monitors the master, run {{promote}} on this replica. Then add replicaof {{successor}} to the configuration of {{masters}}, start it, and point the clients to the new master. ${definitions.promoteReplica}`,
  nodeSilent_one:
    '{{nodes}} does not answer, so it is frozen or busy, unless its machine is down or cut off.',
  nodeSilent_other:
    '{{nodes}} do not answer, so they are frozen or busy, unless their machines are down or cut off.',
  nodeSilent_detail:
    'A stopped process (SIGSTOP), a paused container, swapping and a long command all give this result, and so does a proxy in front of a server that is down.',
  nodeSilent_fix:
    'Log in to the machine, and look at its console if that fails. If ps shows the state T, resume the process of {{nodes}} with kill -CONT, or unpause its container. If not, look for swapping or a long command. Do not kill a master that has no AOF before a replica has replaced it.',
  nodeUnreachable_one:
    '{{nodes}} cannot be reached by a PING either, so its machine is down or cut off.',
  nodeUnreachable_other:
    '{{nodes}} cannot be reached by a PING either, so each machine is down or cut off.',
  nodeUnreachable_detail:
    'The server may still be serving clients on the other side of a network partition, or at a new address.',
  nodeUnreachable_fix:
    'Look at the machine’s console. If it is off, power on the machine of {{nodes}}. If it is running, restore its network connection.',
  nodeUnreachable_fix_master:
    'Look at the machine’s console. If it is running, restore its network connection, and promote no replica. If it is off, power on the machine of {{nodes}}, but unless {{masters}} has an AOF, keep that server from starting until a replica has replaced it.',
  nodeUnreachable_fix_noCandidate:
    'Look at the machine’s console. If it is running, restore its network connection. If it is off, power on the machine of {{nodes}}. The sources show no replica that can be promoted, so repair a replica that has the data before {{masters}} starts without an AOF.',
  infoLostReplicas:
    'This master has no connected replica, although it has had one or has been one.',
  infoLostReplicas_detail: 'Its replication backlog is active.',
  infoLostReplicas_fix:
    'If it should have a replica, check that the replica is running, and read the end of its log.',
  askLog_fix:
    'A full disk, wrong permissions and too little memory for a fork all give this result. Check this text again together with the end of the server’s log, which states the reason.',
  surveyServer_fix:
    'Run {{info}}, and in a cluster also {{list}}. If the server is a replica, run INFO on its master too. Send PING with redis-cli to each node that is listed as a replica, as failing or as lost. Then check this text again, together with each command, its output and the end of the server’s log and the master’s log.',
  surveyCluster_fix:
    'Run {{list}}, and send PING with redis-cli to each node that has the flag fail or fail?. Then check this text again, together with each command, its output and the end of the server’s log.',
  surveySentinel_fix:
    'On a Sentinel, run {{master}}, {{replicas}} and {{sentinels}}. Send PING with redis-cli to each node that has the flag s_down, and run INFO on the master. Then check this text again, together with each command and its output.',
  replyNoAnswer: 'A command to {{address}} got no reply.',
  nodeStopped_fix_unknownRole:
    'Check the address and the port, and look for the reason at the end of the server’s log. If it is not a master with replicas, start {{nodes}}.',
  nodeStopped_fix_undecided:
    'Other masters are unreachable too, and may be running. Follow the findings about them first, because a replica replaces {{masters}} by itself once a majority of the masters can vote.',
  promotion_choose:
    'Keep a copy of its data files, and compare INFO on the other servers. If one has replaced it, make all others replicas of that one. If not, promote the replica that was in sync and has the highest slave_repl_offset. A replica that has never synced lacks the data, so with only such replicas, start the master from its own files.',
} as const;
