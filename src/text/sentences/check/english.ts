/**
 * The strings of a check that the page Test shows as well. The key of a fact's sentence is its code,
 * as in `sentences/texts`.
 */
import { definitions, english as dangers, withoutSafeguard } from '../../i18n/dangers/english.ts';

export const english = {
  cannotSimulate: 'the deployment cannot be simulated: {{reason}}',

  notAsWritten: 'No failover can be relied on until the errors in the files are fixed.',
  nothingTested: 'No failure or remedy was tested.',
  assumePartialView:
    'The sources may show only a part of the deployment or one side of a network partition, or show no working master, so the twin may differ from the deployment.',
  assumeStopped: 'The twin stops {{names}}, although the sources show only a failure to connect.',
  assumeOmitted:
    'The twin leaves out these containers, whose images are not understood: {{names}}.',
  if_assumeStopped_one: 'If {{names}} has stopped: {{text}}',
  if_assumeStopped_other: 'If {{names}} have stopped: {{text}}',
  if_assumeOmitted_one: 'If {{names}} runs no node of this deployment: {{text}}',
  if_assumeOmitted_other: 'If {{names}} run no node of this deployment: {{text}}',
  ifGuessIsRight: 'If the guess below is right: {{text}}',
  guess: 'This finding depends on a guess. {{guess}}',
  ifAssumed: 'If that is right: {{text}}',
  afterStopped: 'First follow the advice about the stopped master. {{text}}',
  unlessSentinels: 'This does not hold if Sentinels monitor it.',
  noSentinelShown: 'The sources show no Sentinel, and without one there is no automatic failover.',
  showSentinels: 'If there are Sentinels, also provide a sentinel.conf.',
  imageNotRead:
    'No failure, restart or upgrade was tested in the deployment with these containers, because their images are not understood: {{names}}.',
  sources: 'Source: {{names}}.',
  unknownDeployment: 'The sources describe no deployment, so no failure was tested.',
  unknownDeployment_fix:
    'Also provide the address of a server, the output of CLUSTER NODES, or the deployment files.',
  adviceNodeList:
    'The roles are chosen when the cluster is created, so provide the address of a node or the output of CLUSTER NODES.',
  adviceCounts:
    'Provide the address of a server or a Sentinel, the output of CLUSTER NODES, or the file of each node.',

  dockerHost: 'the Docker host',
  oneHost: 'one machine',
  machineOfPod: 'the machine of {{pod}}',
  eachSinglePoint: '{{nodes}} are each a single point of failure. If one fails, {{outcome}}.',
  thenItsKeys: 'writes to its keys fail',
  oneOfMasters: '{{node}} is a single point of failure. If it fails, writes to its keys fail.',
  assumeNoOtherNodes:
    'The result assumes that no replica or Sentinel runs in {{names}}, which was not understood.',
  adviceIndependent:
    'If these pods are meant to hold the same data, start all but one with replicaof, and let three Sentinels monitor the master. The new replicas discard their own keys. This fix was not simulated.',
  adviceOneHost:
    'Run the servers on separate machines, with Swarm, Kubernetes or a Compose file for each machine. If one machine is intended, run slotscope check with --purpose development, or accept this finding by its ID.',
  advicePinned:
    'Do not pin the instances to one machine, and add a required rule that keeps them apart.',
  renamedCommand: 'rename-command at {{file}}:{{line}} hides a command that Sentinel uses.',
  renamedCommand_fix: 'Remove that line, or add a matching sentinel rename-command.',
  shared_machine: '{{nodes}} may all run on one machine. If that machine fails, writes stop.',
  shared_zone: '{{nodes}} may all run in one zone. If that zone fails, writes stop.',
  sharedByKey:
    '{{nodes}} may all run on one machine, because {{key}} does not require them to be apart. If that machine fails, writes stop.',
  spread_machine:
    'Add a required rule that keeps the instances on different machines, and check that it selects them.',
  spread_zone:
    'Add a required rule that keeps the instances in different zones, and check that it selects them.',
  quorumOfAll:
    'The quorum is {{quorum}} of {{known}} Sentinels, so there is no failover while any Sentinel is down.',
  quorumOfAll_fix: 'Run at least 3 Sentinels, and set the quorum to a majority of them.',
  quorumTooHigh_one:
    'The quorum is {{quorum}}, but only {{count}} Sentinel monitors {{master}}, so a failover can never start.',
  quorumTooHigh_other:
    'The quorum is {{quorum}}, but only {{count}} Sentinels monitor {{master}}, so a failover can never start.',
  setInFiles:
    'Set {{directive}} to {{value}} in the files, or in the values from which they are rendered. The following command changes only the running deployment, and a restart can undo it.',
  alsoInFiles:
    'Change {{directive}} in the files too, because a restart can undo a change that was made with a command.',
  otherFailures_one: 'The same happens after {{count}} other failure.',
  otherFailures_other: 'The same happens after {{count}} other failures.',
  unknownFailures: 'Some failures ({{count}}) have no verdict.',
  unknownFailures_detail:
    'The deployment is too large to simulate each failure, and counting its nodes is not reliable while a node is down, a replica is syncing or a slot has no owner.',

  otherRestarts_one: '{{count}} other tested restart fails for the same reason.',
  otherRestarts_other: '{{count}} other tested restarts fail for the same reason.',
  fromSettings: 'This follows from the settings, and was not simulated.',

  and: '{{some}} and {{last}}',
  set: 'Set {{settings}}.',
  add: 'Add {{settings}}.',
  tested: 'Tested: {{result}}',
  simulatedOnly: 'This fix was only simulated. In the simulation, {{result}}',
  simulatedFix:
    'This fix was only simulated. In the simulation, writes then resume {{length}} after the same failure.',
  simulatedHarmless:
    'This fix was only simulated. In the simulation, the same failure then interrupts no writes.',
  simulatedRestartFix:
    'This fix was only simulated. In the simulation, the same restart then does no harm.',
  simulatedSafe:
    'This result depends on a substitution in the twin, where writes resume within {{length}} after each simulated failure.',
  simulatedRestartsPassed:
    'The simulated restarts interrupt writes for at most {{length}}, and do no other harm.',
  simulatedRestartsFailed:
    'In {{some}} of {{all}} simulated restarts, data is lost or the twin does not recover.',
  simulatedRestartsUnknown: 'The result of {{some}} of {{all}} simulated restarts is unknown.',
  simulatedOtherRestarts: 'Other simulated restarts ({{count}}) fail for the same reason.',
  testedMaster: 'writes then resume {{outage}} after the loss of a master.',
  testedMasterOnly:
    'writes then resume {{outage}} after the loss of a master, but not after the loss of the machine that the nodes share.',
  testedMachine:
    'writes then resume {{outage}} after the loss of a machine, in the worst placement that is still allowed.',
  testedZone:
    'writes then resume {{outage}} after the loss of a zone, in the worst placement that is still allowed.',
  testedAcceptsWrites: 'the deployment then accepts writes.',
  testedProblemGone: 'this edit removes the problem, and the deployment then accepts writes.',
  testedOtherErrors: 'this edit removes the problem, but the other errors in the files remain.',
  testedRestart: 'the same restart then does no harm.',
  conditionResolving:
    'It needs Redis 6.2 or later, which the files do not show. An older Sentinel exits on resolve-hostnames, and accepts a hostname without it, so first run redis-server --version in the image.',
  conditionWritable:
    'The files do not show that the user of {{names}} may write to the data volume. Check its owner and mode first, because a server exits if it cannot create its append-only file, and rejects writes if it cannot save a snapshot.',
  conditionUnexamined:
    '{{version}} is not among the examined releases, so first start it with the edited configuration.',
  conditionOperatorSentinel:
    'It needs an operator whose RedisReplication has the field sentinel, so first run kubectl explain redisreplication.spec.sentinel.',

  effectStackFormat:
    'max_replicas_per_node needs file format {{format}}, and therefore Docker Engine 19.03 or later.',
  effectClaimSize:
    'Each claim requests {{size}} from the default StorageClass. Raise that to at least three times the size of the dataset, because a server with a full disk rejects writes.',
  effectUnprotected: `${dangers.protectedModeOff} Otherwise set requirepass and masterauth instead.`,
  effectNoMinReplicas: withoutSafeguard('min-replicas-to-write', 'replication'),
  effectReplaced:
    'On a running deployment, this deletes {{removed}} and creates {{added}} with new, empty volumes and other Services. Back up the data first, migrate it, and give the clients the new host names.',
  effectUnusedKeys: 'Your settings under {{keys}} then no longer apply.',
  effectNewReplicas:
    'On a running deployment, this adds {{names}}, and each new replica needs a full sync.',
  effectNewSentinels: 'On a running deployment, this adds {{names}}.',
  effectNewNodes: 'On a running cluster, this adds {{names}}, which do not join by themselves.',
  effectJoinMasters_one: `Join {{count}} as a master with redis-cli --cluster add-node, and give it slots with --cluster rebalance --cluster-use-empty-masters. ${definitions.rebalance}`,
  effectJoinMasters_other: `Join {{count}} as masters with redis-cli --cluster add-node, and give them slots with --cluster rebalance --cluster-use-empty-masters. ${definitions.rebalance}`,
  effectJoinReplicas_one:
    'Join {{count}} as a replica with redis-cli --cluster add-node --cluster-slave, which chooses a master with the fewest replicas.',
  effectJoinReplicas_other:
    'Join {{count}} as replicas with redis-cli --cluster add-node --cluster-slave, which chooses a master with the fewest replicas.',
  effectNewNodesByKey:
    'On a running cluster, this adds {{names}}, which join only if you also set the keys under {{key}}. That was not tested, so check with CLUSTER NODES that every master has its replicas.',
  effectNewNodesByOperator:
    'On a running cluster, this adds {{names}}. The operator must join them in their roles, which was not tested.',
  effectRestarts: 'The change takes effect through a restart of {{names}}.',
  effectEmpty: `A restarted server starts empty, so back up the data first. ${dangers.restartWithoutDataRisk}`,
  effectEmptyInTurn:
    'A restarted server starts empty. Restart one at a time, wait for its full sync, and fail over a master before you restart it.',
  effectAof: definitions.enableAof,
  effectNewClaims:
    'Kubernetes rejects a new volume claim on an existing StatefulSet, so first delete the StatefulSet with --cascade=orphan.',
  effectNewVolume:
    'The new volume is empty, so back up the data first, or replace one server at a time and fail over a master before you replace it.',
  effectVolumeOwner:
    'A server that does not start as root, such as Bitnami’s, needs a volume that its user can write to: a named volume in Docker, or securityContext.fsGroup in Kubernetes.',
  effectNodesConf: `A node that restarts without its nodes.conf is no longer part of the cluster, and never syncs. Back up the data, take one node at a time, and fail over a master first. Either copy its nodes.conf to the new location before it starts, or join it again with redis-cli --cluster add-node --cluster-slave and run CLUSTER FORGET with its old ID on every other node. Wait for its full sync before you take the next node. ${definitions.clusterForget}`,
  effectPending:
    'A pod that the rule cannot place stays Pending, so check that you have enough machines. A rollout that starts a new pod before it stops the old one needs one more.',
  effectSentinelFile:
    'A Sentinel that keeps its rewritten configuration file ignores the change, and needs SENTINEL SET.',
  effectAskSentinels:
    'Clients must ask the Sentinels for the master, because a fixed address does not follow a failover.',
  effectSameRestart:
    'Applying this restarts the running servers with their present scripts, so fail over a master before it is restarted.',
  onlyDataVolume:
    '{{name}} has a persistent volume for its data, but not for nodes.conf, so a replaced node restarts with a new node ID, outside its cluster.',
  adviceNodesConfKey:
    'Set {{key}} to true, and give nodeConfVolumeClaimTemplate beside it a claim. This fix was not simulated.',
  adviceNodesConfPath:
    'Set cluster-config-file to a path in the data directory. This fix was not simulated.',
  adviceOverride: 'With {{product}}, supply your own script through {{keys}}.',
  adviceOwnScript:
    'The harm comes from a script that the chart or operator ({{product}}) provides, and no setting is known to replace it. Fail over a master before a planned restart, or accept this finding.',
  adviceOtherProduct:
    '{{product}} has no automatic failover. Move to a chart or resource with Sentinel or Cluster, which means new pods, volumes and host names, and a migration of the data.',

  assumeOneDeployment: 'These files are assumed to describe one deployment: {{names}}.',
  assumeStaysDown:
    'A process that fails stays down. An automatic restart, which may bring it back without its data, is not simulated.',
  assumeSmallDataset:
    'Restarts are simulated with a small dataset that loads and syncs at once, and a new pod or container starts after {{seconds}} s.',
  assumeScriptLogins:
    'Probes, hooks and start-up scripts are assumed to have the passwords and certificates that they need.',
  assumeRollout:
    'A rollout replaces one pod at a time and one workload after another, and waits until each pod is ready.',
  acceptedByComment: 'It is accepted by the comment at {{file}}:{{line}}.',
  acceptedCache: 'A cache may lose its data.',
  acceptedRestart: 'A development setup may lose its data or need a repair after a restart.',
  acceptedVersion:
    'A development setup may run a version whose failovers and restarts were not examined.',
  acceptedDevelopment: 'A development setup may stop when a server or a machine fails.',
  unknownPurpose:
    'The purpose “{{value}}” in this comment is not understood, so it was not applied.',
  unknownPurpose_fix:
    'Write cache, development or durable. In a file with several deployments, add a slash and the name of one, as in cache/sessions.',
  mixedSources:
    'Only some of the sources describe a cluster, so these were checked as a separate deployment: {{names}}.',
  mixedSources_fix:
    'If all the servers belong to one cluster, set cluster-enabled yes on each. Back up a server that has keys first, because only an empty one can join. Otherwise, check each deployment with its own command.',
  unknownOtherDeployment:
    '{{source}} describes another deployment or cluster, which was not checked.',
  unknownOtherDeployment_fix: 'Check the sources of each deployment separately.',
  evictsKeys:
    'The purpose is durable, but maxmemory-policy {{policy}} evicts keys without an error when a master reaches maxmemory.',
  evictsKeys_fix:
    'Set maxmemory-policy to noeviction, and monitor the memory, because a full master then rejects writes.',
  evictsExpiringKeys:
    'The purpose is durable, but maxmemory-policy {{policy}} evicts keys that have a TTL when a master reaches maxmemory.',
  evictsExpiringKeys_fix:
    'Set maxmemory-policy to noeviction, unless every key with a TTL may be lost.',
  unknownEviction:
    'The purpose is durable, but the value of maxmemory-policy is not known, so the servers may evict keys.',
  unknownEviction_fix: 'Provide the value, or set maxmemory-policy to noeviction.',
  unknownDurability:
    'The purpose is durable, but no restart was simulated, so it is not known whether the data survives one.',
  unknownDurability_fix:
    'Check the Compose, Kubernetes or Helm files that deploy the servers. If there are none, or if an operator restarts the pods, confirm that every server has appendonly yes and a persistent disk, and accept this finding.',

  noteSkipped: 'These files were skipped, because no checked deployment uses them: {{names}}.',
  noteUnusedId: 'The ID {{id}} accepts no finding.',
  noteUnusedKind:
    'The ID {{id}} accepts no finding. In a file with several deployments, a comment needs a whole ID.',
  legend: 'In the twin, {{entries}}.',
  legendEntry: '{{name}} is {{address}}',
} as const;
