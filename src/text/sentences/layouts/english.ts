/** Strings for how files, machines and addresses fit together, and for the parts that the twin leaves out. */
export const english = {
  unknownHost:
    '{{name}} refers to {{host}}, but no server in the files has that name or address. It is assumed to mean {{master}}.',
  unknownHost_fix: 'Provide the file that defines this name or address.',
  unknownHost_container:
    '{{name}} refers to {{host}}, which looks like the address of a container, but no file assigns that address. Docker can give it to another container at each start. It is assumed to mean {{master}}.',
  unknownHost_fix_container:
    'Give the network a subnet, give {{master}} a fixed ipv4_address in it, and use that address. This recreates the network and its containers, so first check that their data is on volumes.',
  unknownAnnounced:
    '{{name}} announces {{address}}, but the files do not show that this address leads to that node alone. If it does not, a failover fails, which is not simulated.',
  unknownAnnounced_fix:
    'Announce the node’s own name and port. To announce the address of the machine, publish each announced port, including the bus port of a cluster node.',
  sharedVolume:
    '{{first}} and {{name}} write the same files in the shared volume or directory {{path}}.',
  sharedVolume_fix:
    'Give each server a volume or a directory of its own. A server starts empty there, so back up the data first.',
  unknownSharedConf:
    '{{first}} and {{name}} rewrite the same file, {{path}}. A Sentinel stores its ID there, and Sentinels with the same ID ignore each other. This is not simulated.',
  unknownSharedConf_fix:
    'Give each Sentinel a file of its own, for example by copying the file into the container before the Sentinel starts.',
  assumeMachineAddress:
    '{{host}} is assumed to be the address of the machine on which {{master}} publishes its port.',
  assumeSameDockerHost:
    'These Compose projects are assumed to share a bridge network, and therefore one machine: {{files}}.',
  assumeOneHost:
    'The containers of a Compose file, or the processes of a script, run on one machine.',
  oneProxy:
    '{{name}} runs one proxy pod, which is a single point of failure. While it is down, its clients cannot reach any server.',
  oneProxy_fix: 'Set {{key}} to 2 or more. This adds proxy pods, and restarts no server.',
  unknownHost_project:
    '{{name}} refers to {{host}}, which is a container of another Compose project, but the files show no network that both projects use. It is assumed to mean {{master}}.',
  unknownHost_fix_project:
    'If both projects run on one machine, attach them to one network. Otherwise use the address of the other machine and a published port.',
  unknownHost_namespace:
    '{{name}} refers to {{host}}, but {{master}} is not in the namespace that this name contains. The connection is simulated as working.',
  unknownHost_fix_namespace:
    'If the name is meant for {{master}}, correct its namespace. Otherwise provide the files of the other namespace.',
  unknownAnnounced_missing:
    '{{name}} announces its container’s address or a port that is not published, which the nodes of other Compose projects probably cannot reach. A failover then fails, which is not simulated.',
  unknownAnnounced_fix_missing:
    'Publish its port, and set {{prefix}}announce-ip to the address of its machine and {{prefix}}announce-port to the published port. A cluster node must also publish its bus port.',
  unknownMachine:
    'The files do not say which machine has the address {{host}}. It is assumed to mean {{master}}, but it may mean {{rivals}}.',
  unknownMachine_fix:
    'Run slotscope check with only the files of one deployment, or with the address of a running Sentinel or server. A file states the address of its machine with an announce-ip directive.',
  unknownMachine_project:
    'Several Compose projects have a container named {{host}}. That name is assumed to mean {{master}}, but it may mean {{rivals}}.',
  unknownMachine_fix_project: 'Run slotscope check with only the files that run together.',
  unknownCluster:
    'The files do not say whether their nodes form one cluster or several. They are simulated as one cluster: {{files}}.',
  unknownCluster_fix:
    'Provide the command that creates the cluster, or the output of CLUSTER NODES. If each file is a cluster of its own, check the files one at a time.',
  assumeOneCluster: 'The nodes of these files are assumed to form one cluster: {{files}}.',
  unknownOverride:
    '{{override}} defines {{name}} completely, so it may be used without {{base}}. It is assumed to be applied on top of that file.',
  unknownOverride_fix:
    'Run slotscope check with the files that you give to docker compose, in the order of their -f options.',
  sharedVolume_placed:
    'If Swarm runs {{first}} and {{name}} on one machine, they write the same files in {{path}}.',
  sharedVolume_fix_placed:
    'Keep them on different machines, or give each server its own volume. A server starts empty in a new place, so back up its data first.',
  unknownSharedConf_placed:
    'If Swarm runs {{first}} and {{name}} on one machine, they rewrite the same file, {{path}}. A Sentinel stores its ID there, and Sentinels with the same ID ignore each other. This is not simulated.',
  unknownSharedConf_fix_placed:
    'Give each Sentinel a file of its own, for example by copying the file into the container before the Sentinel starts.',
  assumeOwnDirectories:
    'The Compose projects that mount {{path}} are assumed to run on different machines, so that each has its own directory.',
  monitorsClusterNode:
    'The Sentinel {{name}} monitors {{node}}, which is a Cluster node. Cluster nodes reject REPLICAOF, so a Sentinel cannot fail them over.',
  monitorsClusterNode_detail:
    'The cluster performs its own failovers, and is simulated without this Sentinel.',
  monitorsClusterNode_fix:
    'Let the applications use a Cluster client. When none of them asks the Sentinels for this master any more, remove its sentinel monitor line and its options.',
  unknownProxy:
    'The proxy {{name}} was not tested. The results hold only for clients that find the master themselves.',
  unknownProxy_fix:
    'Confirm on a copy of the deployment that the proxy follows a failover, and that its clients survive the loss of one proxy. Then accept this finding.',
  unknownProxy_single:
    'The proxy {{name}} was not tested. It has one instance, so the clients that use only this proxy cannot write while it or its machine is down.',
  unknownProxy_fix_single:
    'Run a second proxy on another machine, or let the clients find the master themselves. Confirm on a copy of the deployment that the proxy follows a failover, and then accept this finding.',
  unknownCount_autoscaler:
    'The autoscaler {{scaler}} can change the number of pods of {{name}}, with a minimum of {{min}}. Only the number in the files ({{count}}) was tested.',
  unknownCount_fix_autoscaler:
    'Remove the autoscaler, because it may delete a master or the only replica. Otherwise check the files with its minimum number of pods, and then accept this finding.',
  unknownImage_product:
    '{{name}} runs {{product}}, which was not checked, because only Redis and Valkey are simulated.',
  unknownImage_fix_product:
    'If it is no master or replica of the other servers, test it in another way, and accept this finding.',
  unknownSkippedServer:
    'Line {{line}} of {{file}} seems to start a server that is in none of the tested deployments.',
  unknownSkippedServer_fix:
    'Check that server by its address. If it is not a part of your deployment, accept this finding.',
} as const;
