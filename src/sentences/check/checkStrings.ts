/**
 * Strings that only `slotscope check` prints, so they have no Chinese version. The page would bundle
 * a file named `english.ts`. The key of a fact's sentence is its code, as in `sentences/texts`.
 */
export const english = {
  progressTwin: 'Starting the twin',
  progressDiagnosis: 'Looking for the cause of the current problem',
  progressFailure: 'Testing failure {{at}} of {{toTry}}',
  progressFixes: 'Testing fixes',
  progressRestarts: 'Testing restarts',
  progressUpgrade: 'Rehearsing the upgrade',
  cannotSimulate: 'the deployment cannot be simulated: {{reason}}',

  notAsWritten: 'No failover can be relied on until the errors in the files are fixed.',
  sources: 'Source: {{names}}.',
  unknownDeployment: 'The sources describe no deployment, so no failure was tested.',
  unknownDeployment_fix:
    'Also provide the address of a server, the output of CLUSTER NODES, or the deployment files.',
  adviceCounts:
    'Provide the address of a server or a Sentinel, the output of CLUSTER NODES, or the file of each node.',

  dockerHost: 'the Docker host',
  oneHost: 'one machine',
  machineOfPod: 'the machine of {{pod}}',
  eachSinglePoint: 'Each of {{nodes}} is a single point of failure. If one fails, {{outcome}}.',
  thenItsKeys: 'writes to its keys fail',
  adviceOneHost:
    'Run the servers on separate machines, with Swarm, Kubernetes or a Compose file for each machine. If one machine is intended, accept this finding.',
  advicePinned:
    'Do not pin the instances to one machine, and add a required rule that keeps them apart.',
  renamedCommand: 'rename-command at {{file}}:{{line}} hides a command that Sentinel uses.',
  renamedCommand_fix: 'Remove that line, or add a matching sentinel rename-command.',
  shared_machine: '{{nodes}} may all run on one machine. If it fails, writes stop.',
  shared_zone: '{{nodes}} may all run in one zone. If it fails, writes stop.',
  sharedByKey:
    '{{nodes}} may all run on one machine, because {{key}} does not require them to be apart. If it fails, writes stop.',
  spread_machine:
    'Add a required rule that keeps the instances on different machines, and check that it selects them.',
  spread_zone:
    'Add a required rule that keeps the instances in different zones, and check that it selects them.',
  slowFailover: 'Writes fail for {{outage}}, which is longer than --max-outage ({{limit}}).',
  slowFailover_detail: 'The failure is: {{failure}}.',
  slowFailover_fix: 'Lower {{directive}}.',
  unknownOutage:
    'The deployment is too large to simulate, so --max-outage ({{limit}}) could not be checked.',
  quorumOfAll:
    'The quorum is {{quorum}} of {{known}} Sentinels, so there is no failover while any Sentinel is down.',
  quorumOfAll_fix: 'Run at least 3 Sentinels, and set the quorum to a majority of them.',
  otherFailures_one: 'The same happens after {{count}} other failure.',
  otherFailures_other: 'The same happens after {{count}} other failures.',
  unknownFailures: 'Some failures ({{count}}) have no verdict.',
  unknownFailures_detail:
    'The deployment is too large to simulate each failure, and counting its nodes is not reliable while a node is down, a replica is syncing or a slot has no owner.',

  otherRestarts: 'Other restarts with this cause: {{count}}.',
  fromSettings: 'This follows from the settings, and was not simulated.',
  slowRestart:
    'A restart stops writes for {{outage}}, which is longer than --max-outage ({{limit}}).',

  downgrade:
    'No order in place is safe, because {{server}} cannot load the snapshots of {{release}}.',
  slowUpgrade:
    'The upgrade stops writes for {{outage}}, which is longer than --max-outage ({{limit}}).',
  rolloutHarms: 'An upgrade that only changes the image does harm.',
  rolloutRisky: 'An upgrade that only changes the image does harm if a master crashes.',
  rolloutUnknown: 'The result of changing only the image is unknown.',
  followRunbook: 'Follow the runbook instead.',
  upgradeFromNearest:
    'The upgrade was rehearsed from the nearest simulated server, and not from {{releases}}.',
  upgradeFromNearest_fix: 'Confirm the runbook on a copy of the deployment.',
  upgradeFromUnknown:
    'The sources do not state the version of some nodes ({{count}}), so it was assumed for the upgrade.',
  upgradeFromUnknown_fix:
    'Use --discover, provide the INFO of every node, or name the version with --server.',

  set: 'Set {{settings}}.',
  add: 'Add {{settings}}.',
  testedMaster: 'Tested: writes then resume {{outage}} after the loss of a master.',
  testedMasterOnly:
    'Tested: writes then resume {{outage}} after the loss of a master, but not after the loss of their shared machine.',
  testedMachine:
    'Tested: writes then resume {{outage}} after the loss of a machine, in the worst placement that is still allowed.',
  testedZone:
    'Tested: writes then resume {{outage}} after the loss of a zone, in the worst placement that is still allowed.',
  testedSameFailure: 'Tested: writes then resume {{outage}} after the same failure.',
  testedAcceptsWrites: 'Tested: the edited files then accept writes.',
  testedProblemGone: 'Tested: the edited files no longer have this problem, and accept writes.',
  testedOtherErrors:
    'Tested: the edited files no longer have this problem, but their other errors remain.',
  testedRestart: 'Tested: the same restart then does no harm.',

  assumeOneDeployment: 'These files are assumed to describe one deployment: {{names}}.',
  assumeSites: 'The round trip between sites is assumed to be {{rtt}} ms.',
  assumeStaysDown:
    'A process that fails stays down. An automatic restart, which may bring it back without its data, is not simulated.',
  assumeSmallDataset:
    'Restarts are simulated with a small dataset that loads and syncs at once, and a new pod or container starts after {{seconds}} s.',
  assumeScriptLogins:
    'Probes, hooks and start-up scripts are assumed to have the passwords and certificates that they need.',
  assumeRollout:
    'A rollout replaces one pod at a time and one workload after another, and waits until each pod is ready.',
  assumeUnreadNodes:
    'The nodes that could not be read ({{count}}) are assumed to be as the others describe them. {{error}}',
  assumeConfigDefaults:
    'CONFIG GET was refused by {{names}}, so default settings are assumed. Pass a redis.conf with the real ones. A managed service may also fail over by its own means, which is not simulated.',
  assumeConfigFrom:
    'CONFIG GET was refused by {{names}}, so the settings from {{sources}} are used. A managed service may also fail over by its own means, which is not simulated.',
  assumeNoLogins: 'Passwords, ACL users and TLS are left out of the twin.',
  assumeOthersAsDescribed:
    'Only {{names}} was queried, so the other nodes are assumed to be as it describes them, with the same settings and no replication problems or open slots of their own. Use --discover to read every node.',
  assumeSubscribers:
    'The subscribers of __sentinel__:hello ({{count}}) are assumed to be Sentinels. Pass the address of a Sentinel to check their real settings.',
  assumeNoSentinels:
    'PUBSUB NUMSUB was refused, so no Sentinels are assumed. If there are any, pass the address of one.',

  noteSkipped:
    'These files were skipped, because they are too large, were not recognized or belong to no deployment: {{names}}.',
  noteUnusedId: 'The ID {{id}} accepts no finding.',
  noteUnusedKind:
    'The ID {{id}} accepts no finding. In a file with several deployments, a comment needs a whole ID.',
  noteNoLink: 'The twin of {{name}} is too large for a link.',
  legend: 'In the twin, {{entries}}.',
  legendEntry: '{{name}} is {{address}}',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly check: typeof english;
  }
}
