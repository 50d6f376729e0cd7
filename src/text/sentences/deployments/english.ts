/** Strings for the facts that `formats/deployment` finds in deployment files. */
import { definitions, english as dangers } from '../../i18n/dangers/english.ts';
import { english as lifecycles } from '../lifecycles/english.ts';
import { english as layouts } from '../layouts/english.ts';
import { english as services } from '../services/english.ts';

export const english = {
  ...lifecycles,
  ...layouts,
  ...services,
  refuseSyntax: 'Line {{line}} of {{file}} is not valid YAML: {{reason}}.',
  refuseTemplate:
    'Line {{line}} of {{file}} has a template expression. Render the template first, for example with: helm template CHART | slotscope check -',
  refuseChart:
    '{{file}} is a template of a Helm chart, and templates are not rendered here. Fetch any missing dependencies with helm dependency build, and then run: helm template {{folder}} | slotscope check -',
  refuseChartName:
    '--chart must name one of these charts, and {{name}} does not: {{names}}. For any other chart, run: helm template CHART -f VALUES | slotscope check -',
  refuseKustomize:
    'Line {{line}} of {{file}} has {{key}}, which only kustomize can apply. Run: kubectl kustomize {{folder}} | slotscope check -',
  refuseUnlisted:
    'The kustomization beside {{file}} does not list that file, so nothing is deployed. To check the file anyway, run: slotscope check {{file}}',
  refuseTerraform:
    '{{file}} is a Terraform file, which is not read. A managed service fails over by other means than Sentinel or Cluster. For servers that you run yourself, provide their configuration files, Helm values or addresses.',
  refuseManaged:
    '{{file}} describes a managed service, which fails over by other means than Sentinel or Cluster and is not simulated.',
  refuseAnsible:
    '{{file}} is an Ansible file or a Jinja template, which is not read. Provide the configuration files that it generates, or the address of a server.',
  refuseReference:
    'Line {{line}} of {{file}} refers to {{name}}, which was not found or refers back to it.',
  refuseTooManyNodes:
    'Line {{line}} of {{file}} deploys {{nodes}} nodes, but at most {{max}} can be simulated.',
  refuseWork:
    'Reading the files takes too many steps, and was stopped at line {{line}} of {{file}}. Check fewer files or a shorter text, or check the running servers.',
  refuseMemory:
    'Reading the files takes too much memory, and was stopped at line {{line}} of {{file}}. The file is too large, or its aliases, variables or includes expand too far.',
  refuseDepth: 'Line {{line}} of {{file}} is nested too deeply.',
  noteOutside:
    '{{name}} is outside the given folders and their repository, so it was not opened and counts as not provided.',
  urlAsHost: '{{directive}} of {{name}} has a URL in place of a host name, so it cannot connect.',
  urlAsHost_fix:
    'Give only the host name. The password belongs in masterauth or sentinel auth-pass.',
  unknownKey: 'The key {{key}} is not understood, so its effect was not checked.',
  unknownKey_fix:
    'Check its spelling, its indentation and its value. For a chart, check the output of helm template instead.',
  ignoredKey: 'The key {{key}} has no effect, because {{product}} ignores it.',
  ignoredKey_fix: 'Remove the key, or look up its present name in the chart’s values.yaml.',
  misplacedKey: 'The key {{key}} has no effect, because {{product}} ignores it.',
  misplacedKey_fix: 'Did you mean {{meant}}?',
  unknownChart:
    'The values were recognized as those of {{product}} only by their keys, and some keys do not belong to that chart.',
  unknownChart_fix:
    'If the chart is right, confirm it with slotscope check --chart {{product}}. Otherwise name the right one with --chart, or check the output of helm template.',
  unknownChartVersion:
    'The probes, hooks and start-up scripts of {{product}} {{version}} were not examined, so the check cannot confirm that its restarts are safe.',
  unknownChartVersion_detail:
    'The simulated probes, hooks and start-up scripts are those of these versions: {{versions}}.',
  unknownChartVersion_fix:
    'Test a crash and a rolling restart on a copy of the deployment, and then accept this finding.',
  unknownOperator:
    'A restarted server of {{name}} can return without some or all of its data. Whether the other nodes keep theirs depends on the Kubernetes operator, whose restarts were not tested.',
  unknownOperator_fix: `Give each server a persistent volume and appendonly yes, or test a crash and a rollout with the real operator on a copy of the deployment. Back up the data first, because a new volume is empty. ${definitions.enableAof}`,
  unknownTakeover:
    'If a master of {{name}} fails, the other masters have no majority to elect a replica. Only the Kubernetes operator can then promote one, which was not tested.',
  unknownTakeover_fix:
    'Use at least three shards, or test a failover with the real operator on a copy of the deployment.',
  unknownTemplate:
    'The Helm template {{name}} was not rendered, so what it deploys was not checked.',
  unknownTemplate_fix: 'Run: helm template {{folder}} | slotscope check -',
  unknownConf: 'The configuration of {{name}} is incomplete, because {{source}} is not known.',
  unknownConf_fix: 'Provide that file or resource, or check the running servers.',
  unknownConf_image:
    'The configuration of {{name}} is incomplete, because the contents of the image {{source}} are not known.',
  unknownConf_fix_image: 'Provide the files that build the image, or check the running servers.',
  unknownConf_dockerfile:
    'The configuration of {{name}} is incomplete, because no Dockerfile is known to build the image {{source}}.',
  unknownConf_fix_dockerfile:
    'If {{files}} builds that image, add the comment “# image: NAME” with the image’s name to that file. Otherwise check the running server.',
  unknownScript: '{{name}} runs {{script}}, which was not provided or could not be evaluated.',
  unknownScript_fix: 'Provide the script, or check the running servers.',
  unknownCommand: 'A script of {{name}} uses {{script}} in a way that is not understood.',
  unknownCommand_fix:
    'Check the running servers, or provide the configuration that the script generates.',
  unknownWrapper:
    '{{name}} passes a server to {{script}}, which is not understood, so that server was not checked.',
  unknownWrapper_fix:
    'Check a copy of the file that starts the server directly, or check the running server.',
  unknownServer:
    '{{name}} has a Redis or Valkey image, but starts no server in a known way, so it was not checked.',
  unknownServer_fix:
    'If it runs a server, check a copy of the file that starts the server directly, or check the running server.',
  unknownLoop:
    'A script of {{name}} waits or loops without end, so the commands after this line were not checked.',
  unknownLoop_fix: 'Start the server before this line, or end the loop.',
  unknownSteps:
    'A script of {{name}} takes too many steps or too much memory, so its evaluation was stopped.',
  unknownSteps_fix:
    'Check the running servers, or provide the configuration that the script generates.',
  unknownDepth:
    'A script of {{name}} recurses or is nested too deeply, so its evaluation was stopped.',
  unknownDepth_fix: 'Check whether a function or a script calls itself.',
  unknownInclude:
    'The configuration of {{name}} includes {{script}} from within that file, so the server cannot finish reading it.',
  unknownInclude_fix: 'Remove this include line.',
  unknownValue:
    '{{directive}} of {{name}} depends on {{source}}, which is not known, so the default is assumed.',
  unknownValue_fix: 'Provide the value, for example in a .env file or a ConfigMap.',
  unknownCondition:
    'A script of {{name}} sets {{directive}} under a condition that is decided at run time.',
  unknownCondition_fix: 'Check the running servers.',
  unknownValues:
    'The values in {{name}} were not provided, so the chart’s defaults are assumed for them.',
  unknownValues_fix: 'Provide these values too.',
  unknownCount:
    'The file does not decide how many instances {{name}} has, so {{count}} are assumed.',
  unknownCount_fix: 'Check the running servers, or the output of kubectl get pods -o yaml.',
  unknownReplicas:
    'A variable decides the number of replicas, so the {{servers}} servers are simulated as {{masters}} masters (replicas per master: {{count}}).',
  unknownReplicas_fix: 'Provide the value, or the output of CLUSTER NODES.',
  unknownAddresses:
    'The command that creates the cluster takes the addresses of the nodes from {{source}}, which is not known.',
  unknownAddresses_fix: 'Provide the value, for example in a .env file or a ConfigMap.',
  unknownRoles: 'The role of {{name}} is not known, so it is simulated as a replica of {{master}}.',
  unknownRoles_fix: 'Provide its configuration, or check the running servers.',
  unknownMappedHost:
    '{{key}} of {{name}} maps {{host}} to {{address}}, but {{master}} neither has that address nor publishes its port. The connection probably fails, which is not simulated.',
  unknownMappedHost_fix:
    'Remove that entry of {{key}}, or give {{master}} a fixed address and map the name to it.',
  unknownEffect:
    'The value of {{key}} can keep the servers from starting, saving or reaching each other, and its effect is not simulated.',
  unknownEffect_fix:
    'Confirm a failover and a restart on a copy of the deployment, and then accept this finding.',
  unknownStop:
    '{{key}} changes how the servers are stopped, but the simulated restarts stop one server at a time with SIGTERM.',
  unknownStop_fix: 'Remove the key, or confirm a rollout on a copy of the deployment.',
  noteContainerAddresses:
    '{{name}} publishes ports, but gives clients container addresses, which are often unreachable from outside Docker. Clients in the same network work. For the others, {{prefix}}-announce-ip of each server must be the address of the Docker host, and {{prefix}}-announce-port its published port.',
  noteVanishingName:
    'The Sentinels of {{name}} monitor the name {{host}}, which Docker does not resolve while that container is stopped. Slow lookups can then put them into TILT mode and prevent the failover. The simulation of a stopped container leaves out those slow lookups. Monitor a fixed IP address, or confirm a failover by stopping that container in a copy of the deployment.',
  noteMountedFile:
    'The Sentinels of {{name}} cannot save their state, because {{path}} is mounted as a single file, which Redis 6.0 and later cannot replace. A restarted Sentinel gets a new ID and monitors the original master, which is not simulated. Mount a separate directory for each Sentinel.',
  noteMountedFile_fixedId:
    'The Sentinels of {{name}} cannot save their state, because {{path}} is mounted as a single file, which Redis 6.0 and later cannot replace. A restarted Sentinel monitors the original master, which is not simulated. Mount a separate directory for each Sentinel.',
  unknownNetworkPolicy_foreign:
    'The {{kind}} {{policy}} may restrict the connections of {{name}}. Only the rules of a plain Kubernetes NetworkPolicy are read.',
  unknownNetworkPolicy_fix_foreign:
    'Confirm that the pods reach each other on all their ports, and then accept this finding.',
  unknownNetworkPolicy_dns:
    'The NetworkPolicy {{policy}} restricts the egress of {{name}}, and no rule is known to allow DNS, so its pods may be unable to resolve the names of the other nodes.',
  unknownNetworkPolicy_fix_dns:
    'Allow egress to port 53 (UDP and TCP) in the namespace kube-system, or provide the policy that allows it. If your DNS server runs elsewhere and is allowed, accept this finding.',
  unknownNetworkPolicy_host:
    'The NetworkPolicy {{policy}} selects the pods of {{name}}, which use the host’s network. Whether it blocks their connections depends on the network plugin.',
  unknownNetworkPolicy_fix_host:
    'Confirm that the pods reach each other and DNS, and then accept this finding.',
  unknownNetworkPolicy:
    'The NetworkPolicy {{policy}} restricts the pods of {{name}}, and no rule in the files is known to allow their connections with {{peer}} on port {{port}}. Blocked connections are not simulated.',
  unknownNetworkPolicy_fix:
    'Allow that port between these pods, or provide the policy that allows it.',
  unknownClusterNodes:
    'The command that creates the cluster lists {{listed}} nodes, but only {{servers}} of them could be matched with {{name}}, so the twin is incomplete.',
  unknownClusterNodes_fix: 'Check the running cluster instead.',
  unknownMaster: '{{name}} refers to {{master}}, which the files do not deploy.',
  unknownMaster_fix: 'Provide the files that deploy the master and its replicas.',
  unknownChain:
    '{{name}} is a replica of a replica, and is simulated as a direct replica of {{master}}.',
  unknownChain_fix: 'Sentinel promotes only direct replicas, so point replicaof at the master.',
  unknownImage: 'The image of {{name}} is not known, so it was not checked.',
  unknownImage_fix:
    'If it runs a server, provide the files that build the image, or check the running server. Otherwise accept this finding.',
  unknownImage_dockerfile:
    'No Dockerfile is known to build the image of {{name}}, so it was not checked.',
  unknownImage_fix_dockerfile:
    'If {{files}} builds that image, add the comment “# image: NAME” with the image’s name to that file. Otherwise check the running server, or accept this finding if the image runs none.',
  unknownBuildStep:
    'A step that builds the image of {{name}} is not understood ({{script}}), and may change a file that the container uses.',
  unknownBuildStep_fix:
    'Check the running servers. If the step changes neither the configuration nor a start-up script, accept this finding.',
  unknownPart:
    '{{name}} seems to deploy Redis or Valkey, but its form, chart or operator is not understood.',
  unknownPart_fix:
    'Check the rendered manifests, the output of kubectl get all,configmaps -o yaml, or the running servers.',
  unknownRelease:
    'The release {{name}} has a Redis or Valkey image, but its chart ({{chart}}) is not supported, so it was not checked.',
  unknownRelease_fix:
    'Render the chart and check the result. Replace any word in capitals, such as CHART for the chart’s path or reference, and run: {{command}}',
  unknownApiVersion:
    'The {{kind}} {{name}} was not checked, because it uses {{version}}. Only these API versions are understood: {{versions}}.',
  unknownApiVersion_fix:
    'Check the running servers, by passing the address of a Sentinel or of a cluster node.',
  noMasterUser:
    '{{name}} has no {{directive}}, so it cannot log in to its master, whose default user is off.',
  noMasterUser_fix:
    'Set {{directive}} and {{password}} to the name and password of an enabled ACL user.',
  wrongHost: '{{name}} refers to {{host}}, but no server in the files has that name or address.',
  wrongHost_fix: 'Replace it by {{master}}, or by another name of that server.',
  ownReplica: '{{name}} is configured as a replica of itself, so it accepts no writes.',
  ownReplica_fix: 'Start the first pod without replicaof.',
  chartRejects:
    'Helm cannot render {{product}}, because {{key}} is missing, null or in conflict with another value.',
  chartRejects_fix: 'Correct {{key}}. helm template prints the reason.',
  otherReplication:
    'redisReplicationName is {{name}}, so these Sentinels do not monitor {{names}}.',
  otherReplication_fix: 'Set redisReplicationName to the name of the RedisReplication.',
  sentinelReadOnly:
    'The Sentinels of {{name}} exit at start-up, because {{path}} is on a read-only volume.',
  sentinelReadOnly_fix:
    'A Sentinel must be able to write its file, and a ConfigMap is always read-only. Copy the file to a writable volume first.',
  sentinelWithoutFile:
    'The Sentinels of {{name}} exit at start-up, because they have no configuration file.',
  sentinelWithoutFile_fix: 'Pass a writable file as the first argument.',
  sentinelIdle:
    'The Sentinels of {{name}} monitor no master, because their file has no sentinel monitor line.',
  sentinelIdle_fix: 'Add a sentinel monitor line.',
  sentinelHostname:
    'The Sentinels of {{name}} exit at start-up, because they monitor the hostname {{host}} without resolve-hostnames.',
  sentinelHostname_fix: 'Add sentinel resolve-hostnames yes.',
  sentinelHostname_detail:
    'Since Redis 6.2, a Sentinel accepts a hostname only with that directive.',
  sentinelHostname_assumed:
    'If the Sentinels of {{name}} run Redis 6.2 or later, they exit at start-up, because they monitor the hostname {{host}} without resolve-hostnames.',
  sentinelHostname_detail_assumed:
    'The files do not state their version. An older Sentinel accepts the hostname, and exits if you add that directive.',
  sentinelHostname_fix_assumed:
    'Run redis-server --version in the image. With Redis 6.2 or later, add sentinel resolve-hostnames yes. With an older version, accept this finding.',
  containerEnds:
    'The container of {{name}} exits at start-up, because the server detaches from it (daemonize yes).',
  containerEnds_fix: 'Do not set daemonize yes.',
  repeatedDirective:
    '{{name}} cannot start a second time, because its configuration then has the same {{directive}} line twice.',
  repeatedDirective_possible:
    '{{name}} may be unable to start a second time. Under a condition that is decided at run time, its configuration then has the same {{directive}} line twice.',
  repeatedDirective_assumed:
    'If {{name}} runs Redis {{since}} or later, it cannot start a second time, because its configuration then has the same {{directive}} line twice.',
  repeatedDirective_detail:
    'The file {{path}} survives a restart, and each start adds that line again. The server rejects the duplicate, so it exits at every later start.',
  repeatedDirective_fix:
    'Put the line into the file only once: create the file only if it does not exist, or append the line only if grep does not find it. Do not also pass it as an option or in an included file. If a server already exits, delete the duplicate line from its file.',
  announcesPlaceholder:
    '{{directive}} of {{name}} is the literal text {{value}}, so other nodes cannot connect to it. A server does not expand variables in its configuration file.',
  announcesPlaceholder_fix:
    'Pass the address as a command-line option, or let a start-up script replace the placeholder.',
  announcesLoopback:
    '{{directive}} of {{name}} is {{value}}, so the nodes in other containers connect to themselves instead of to it.',
  announcesLoopback_fix:
    'Announce an address that the other containers can reach, or run all nodes in the host’s network.',
  announcesHostPort:
    '{{name}} announces the address of its container ({{host}}) with port {{port}}, which exists only on the Docker host. The container listens on port {{own}}, so other nodes cannot connect to the announced address.',
  announcesHostPort_fix:
    'Announce port {{own}}. If clients outside Docker need the address, keep port {{port}} and announce the address of the Docker host instead.',
  bindsLoopback: '{{name}} listens only on loopback, so no other container can connect to it.',
  bindsLoopback_fix:
    'Remove bind, or set it to 0.0.0.0. Other machines can then reach the server, so require a password unless the network is trusted.',
  unknownProtectedMode:
    '{{name}} has protected-mode yes and no password. Since Redis 7.0, such a server refuses replicas, Sentinels and clients on other machines, which is not simulated here.',
  unknownProtectedMode_fix:
    'Set a password, which the clients, replicas and Sentinels then need too, or provide the command that starts the server.',
  protectedMode:
    '{{name}} is in protected mode without a password, so it rejects all other containers.',
  protectedMode_fix: `Set requirepass and masterauth, and give every client and Sentinel that password. ${dangers.protectedModeOff}`,
  protectedMode_assumed:
    'If {{name}} runs Redis 7.0 or later, it rejects all other containers, because it is in protected mode without a password.',
  protectedMode_detail_assumed:
    'The files do not state its version. In an older one, bind switches protected mode off.',
  wrongPort: '{{name}} connects to port {{port}}, but {{master}} listens on port {{own}}.',
  wrongPort_fix: 'Use port {{own}}. A published port applies only outside the containers’ network.',
  otherNetwork: '{{name}} cannot reach {{master}}, because they share no network.',
  otherNetwork_fix: 'Attach both to one network.',
  tlsMismatch: '{{name}} connects without TLS, but {{master}} accepts only TLS.',
  tlsMismatch_fix: 'Set tls-replication yes, with the certificates.',
  monitorsReplica: '{{name}} monitors {{replica}}, which is a replica of {{master}}.',
  monitorsReplica_fix: 'Point sentinel monitor at {{master}}.',
  sentinelNames:
    '{{name}} calls the master {{own}}, but {{first}} calls it {{usual}}, so they do not vote together.',
  sentinelNames_fix: 'Use one name in every sentinel monitor line.',
  sentinelSameId:
    '{{count}} Sentinels have the same ID (sentinel myid {{id}}), so they ignore each other and count as one in a vote.',
  sentinelSameId_fix:
    'Remove the sentinel myid line from each file. A Sentinel generates its own ID at its first start.',
  scriptSyntax: 'The script that {{name}} runs ({{script}}) has a syntax error.',
  scriptSyntax_fix: 'Check it with sh -n.',
  noInstances: '{{name}} is scaled to 0 instances, so it runs no server and was not checked.',
  noInstances_fix:
    'If it is scaled up by other means, check the output of kubectl get pods -o yaml.',
  unknownDuplicate:
    'The key {{key}} is given twice, so its value in line {{first}} was not checked.',
  unknownDuplicate_fix:
    'Merge the two. Depending on the tool, the last one counts or the file is rejected.',
  masterWithoutMasterauth_masterauth:
    'The servers require a login, but {{name}} has no masterauth, so it cannot return as a replica after a failover.',
  masterWithoutMasterauth_fix_masterauth:
    'Set masterauth on every server, including the masters. An ACL user also needs masteruser.',
  masterWithoutMasterauth_masteruser:
    'The default user is off, but {{name}} has no masteruser, so it cannot return as a replica after a failover.',
  masterWithoutMasterauth_fix_masteruser:
    'Set masteruser and masterauth on every server, including the masters.',
  clusterTooSmall:
    'The cluster cannot be created: {{servers}} nodes with {{replicas}} replicas per master give {{masters}} masters, and redis-cli requires 3.',
  clusterTooSmall_fix: 'Add nodes, or create fewer replicas.',
  podNotRunning: 'The pod {{name}} is in the phase {{phase}}.',
  podNotRunning_fix: 'kubectl describe pod {{name}} states the reason.',
  memoryLimit:
    'maxmemory of {{name}} is {{maxmemory}} MiB, but {{key}} limits its memory to {{limit}} MiB, so the kernel kills the server first.',
  memoryLimit_fix:
    'Set maxmemory well below the limit, or raise the limit. A maxmemory below the present use evicts keys or rejects writes.',
  replicaMemoryLimit:
    '{{key}} limits the memory of {{name}} to {{limit}} MiB, but its master may hold {{master}} MiB.',
  replicaMemoryLimit_fix: 'Give the replicas as much memory as their master.',
  independentPods:
    'The {{servers}} instances of {{name}} are unrelated servers, so each has different keys.',
  independentPods_fix:
    'If they are meant to hold the same data, start all but one with replicaof, which discards their own keys. Otherwise run one instance, or set up Cluster.',
  fileEnvironmentIgnored:
    '{{name}} sets REDIS_REPLICATION_MODE, which has no effect here, so it starts as a master.',
  fileEnvironmentIgnored_fix:
    'Start it with --replicaof HOST PORT, which discards its own keys. Only Bitnami’s images read that variable, and only without a mounted redis.conf.',
  noteNotServer: '{{name}} was left out, because it is not known to start a server.',
  noteProfile:
    '{{name}} was left out, because its profile is not active. To include it, run slotscope check with --profile {{profile}}.',
  assumeLayers: 'These files are applied in this order: {{files}}.',
  assumeNamesake:
    '{{path}} is in no given volume, so it is assumed to be the file of that name at {{source}}.',
  assumeImageBuild:
    'The image of {{name}} is assumed to be built by the given Dockerfile that starts from {{image}}.',
  assumeFirstStart:
    'The roles and settings are those that the start-up scripts choose at the first start, with empty volumes.',
  assumeMasterVariable:
    'The value of {{source}} is not known, and is assumed to be the master’s address.',
  assumePods:
    'The twin gives each pod a machine of its own. slotscope check also tests the worst placement that the files allow.',
  assumeNoZones: 'The files say nothing about zones, so the loss of a zone is not tested.',
  assumeFitsLimit: 'The data of {{name}} is assumed to fit into {{limit}} MiB ({{key}}).',
  assumePlainPort: '{{name}} accepts only TLS connections, but is simulated without TLS.',
  assumeNoPasswords: 'Not all passwords and users are known, so all logins are assumed to work.',
  assumeSamePassword: 'Passwords that come from Secrets or variables are assumed to match.',
  assumeVariableDefaults:
    'These variables are in no .env file, and are assumed not to override a default: {{names}}.',
  assumeProduct: 'The file is read as the settings of {{product}}.',
  assumePodNames:
    'The report derives the names of workloads and pods from {{name}}. Their real names may differ, because {{key}} is set.',
  assumeProductDefaults: 'These defaults of {{product}} are assumed: {{values}}.',
  assumeLifecycle:
    'The probes, hooks and start-up scripts of {{product}} {{version}} are simulated as described for these versions: {{versions}}.',
  assumeChartImage:
    'It is not known which version of the server {{product}} installs here. Set image.tag to state it.',
  assumeChartVersion:
    'The files pin no exact version of {{product}}, so the restart verdicts assume one of these versions: {{versions}}.',
  assumeOtherSentinel:
    'A new pod is assumed to reach the Sentinel of another pod. Without a readiness probe, the Service can send its query to the new pod itself, which then starts as a second master and may lose a few writes.',
  assumeHookRace:
    'Clients are assumed to follow the Sentinels. Any other client can be blocked for about 20 s when the master’s pod is deleted, if the Sentinel in that pod exits first.',
  assumeRedisHaScripts:
    'Unless the Sentinel has a preStop hook, it exits before the master’s hook can complete a failover. The sidecar split-brain-fix is assumed to delay each deletion of a pod by its whole interval. Its repairs are not simulated, and a real master’s pod may rejoin about 70 s later than in the twin.',
  assumeOtherServerUp:
    'A probe of {{name}} also queries another server, which is assumed to answer even while it restarts.',
  assumeUnusedKey: 'With these values, the chart does not use {{key}}.',
  assumeNoSentinelChart:
    'This chart cannot deploy Sentinels, so automatic failover requires another chart.',
  assumeNoOperator:
    'The Kubernetes operator is not simulated, so its restarts, repairs and failovers were not tested.',
  assumeReplicasAttached:
    'The replicas are assumed to be attached to a master, although some versions of this Kubernetes operator start them as independent masters.',
} as const;
