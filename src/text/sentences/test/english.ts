/** Strings for the page Test. */
import { definitions, english as dangers } from '../../i18n/dangers/english.ts';

export const english = {
  import: 'Test a Compose, Helm or redis.conf file',
  testing: 'Testing',
  hint: 'Drop or paste Compose, Helm or redis.conf files. A link has their names and settings, but no passwords and no findings.',
  noLink:
    'This test has no link, because it has no table, is too large, or has a password in another setting.',
  openedRun: 'The current run',
  testedRun: 'A run from Test',
  linkedRun: 'A shared test',
  combine_one: 'Add the earlier file',
  combine_other: 'Add the {{count}} earlier files',
  openRun: 'Open this deployment in the playground',
  testOpenRun: 'Test the current run',
  chooseFiles: 'Choose files…',
  chooseFolder: 'Choose a folder…',
  paste: 'Paste text…',
  reading: 'Reading the deployment…',
  pasteTitle: 'Test a deployment from text',
  pasteIntro:
    'Provide a Compose, Kubernetes or Helm file, a redis.conf, a sentinel.conf, the output of INFO or CLUSTER NODES, or a log. The text stays in your browser.',
  pasteSubmit: 'Test this text',
  backToTest_zero: 'Back to the test',
  backToTest_one: 'Back to the test and its finding',
  backToTest_other: 'Back to the test and its {{count}} findings',
  brokenRun: 'This run may not show the errors in the files.',

  running: 'Testing the failure of a master…',
  notTested: 'No failure could be tested.',
  down: 'No write succeeds, even before a failure.',
  resumes_kill: 'If {{node}} is killed, writes fail for about {{length}}.',
  resumes_forGood: 'If {{node}} is killed and stays down, writes fail for about {{length}}.',
  stops_kill: 'If {{node}} is killed, its writes do not resume.',
  stops_forGood: 'If {{node}} is killed and stays down, its writes do not resume.',
  needsOperator:
    'If {{node}} is killed, only the Kubernetes operator can restore its writes, which was not tested.',
  someStop: 'In {{some}} of {{runs}} runs, they had not resumed when the run ended.',
  harm_lostData: 'If {{failure}}, all unsaved data is lost.',
  harm_noRecovery: 'If {{failure}}, writes do not resume.',
  harm_sometimesStuck: 'If {{failure}}, writes do not resume in {{some}} of {{runs}} runs.',
  harm_lostWrites_one: 'If {{failure}}, up to 1 acknowledged write is lost.',
  harm_lostWrites_other: 'If {{failure}}, up to {{writes}} acknowledged writes are lost.',
  harm_atRisk_one: 'If {{failure}}, up to 1 acknowledged write is at risk.',
  harm_atRisk_other: 'If {{failure}}, up to {{writes}} acknowledged writes are at risk.',
  harm_outage: 'If {{failure}}, writes fail for about {{length}}.',
  testingChange: 'Testing the change with the same failures and seeds…',
  changeNotTested: 'No failure could be compared with this change.',
  change_helps_one: 'The change helps with 1 failure, and makes none worse.',
  change_helps_other: 'The change helps with {{count}} failures, and makes none worse.',
  change_tradesOff_one: 'The change reduces a harm in 1 failure, but adds one in {{worse}}.',
  change_tradesOff_other:
    'The change reduces a harm in {{count}} failures, but adds one in {{worse}}.',
  change_worse_one: 'The change helps with no failure in the table, and makes 1 worse.',
  change_worse_other: 'The change helps with no failure in the table, and makes {{count}} worse.',
  change_noEffect: 'The change has no clear effect on the failures in the table.',
  fixBeyondTable:
    'The fix passed the test that its finding describes. The results in this table stay about the same.',
  changeUnknown_one: '1 failure could not be compared.',
  changeUnknown_other: '{{count}} failures could not be compared.',
  withChange: 'With the change, {{harm}}',
  noEffectWhy:
    'The harm remains if {{failure}}, and the run with seed {{seed}} shows why. {{reason}}',
  incomplete: 'A part of the input was not understood or had to be guessed.',
  substituted: 'These results depend on a substitution in the simulation.',
  substitutions: 'Substitutions in the simulation',
  errors_one: 'The findings include one error.',
  errors_other: 'The findings include {{count}} errors.',
  warnings_one: 'The check has one warning.',
  warnings_other: 'The check has {{count}} warnings.',
  singlePoints_one: 'The run has a single point of failure.',
  singlePoints_other: 'The run has {{count}} single points of failure.',
  basis_one:
    'The outage and the loss in one run each, with an assumed {{rate}} requests a second, of which {{writes}} % are writes.',
  basis_other:
    'The median outage and the worst loss in {{count}} runs each, with an assumed {{rate}} requests a second, of which {{writes}} % are writes.',
  basisSelect: 'Select a result to watch its run.',
  basisBroken: 'The simulated servers always start, so the real results can be worse.',
  omitted_unsavedSettings:
    'No failure in the table restarts {{nodes}}, because a restart could change the role or the settings. To test restarts, keep all settings in configuration files, for example with CONFIG REWRITE.',
  omitted_sharedFiles:
    'No failure in the table restarts {{nodes}}, because several servers write the same data file. To test restarts, give each server its own dir.',
  omitted_operator: 'The Kubernetes operator is not simulated, and may repair more.',
  refused: 'The files could not be read, so nothing was tested.',
  noDeployment: 'The text describes no deployment, so no failure was tested.',
  unreadImage: 'No failure was tested, because a container’s image is not understood.',
  noTable_notInService:
    'Test needs running servers that have served all keys. Start a master, or create a cluster, in a terminal.',
  noTable_file:
    'There is no table of failures, because {{node}} is stopped and its configuration has an error.',
  noTable_role:
    'There is no table of failures, because {{node}} is a second master, does not replicate from the master, or has not joined the cluster.',
  noTable_sentinel:
    'There is no table of failures, because the Sentinel {{node}} does not monitor the current master under the same name as the other Sentinels.',
  noTable_openSlot:
    'There is no table of failures, because a slot is being migrated. Finish the migration first.',
  noTable_removedContainer: `There is no table of failures, because {{node}} still counts a node whose container has been removed. Create that container again, or use CLUSTER FORGET or SENTINEL RESET. ${definitions.sentinelReset} ${definitions.clusterForget}`,
  noTable_sharedContainer:
    'There is no table of failures, because {{node}} shares its container with another server. Give each server its own container.',
  noTable_containerNetwork:
    'There is no table of failures, because {{node}} is not on the same Docker network as all other nodes. The table’s runs have neither separate networks nor published ports.',
  noTable_containerName:
    'There is no table of failures, because {{directive}} on {{node}} has a host name. A container’s name stops resolving when the container stops, which the table’s runs do not reproduce. Stop the container in the lab to see the effect.',
  noTable_address:
    'There is no table of failures, because its runs cannot reproduce the effect of {{directive}} on the address of {{node}}. They reach every node at its machine’s address and its own port.',
  noTable_protectedMode: `There is no table of failures, because {{node}} is in protected mode, and would reject clients on another machine. Set a password. ${dangers.protectedModeOff}`,
  noTable_users:
    'There is no table of failures, because the ACL users of {{node}} are not those in its configuration file. CONFIG REWRITE saves them there, unless the server has an aclfile.',
  noTable_login:
    'There is no table of failures, because its clients have only one password, and {{node}} would not accept it.',
  noTable_live:
    'A run with real clients cannot be replayed, so each failure is tested once, and no other setting can be tried.',
  noTable_large: 'The deployment is too large to repeat its failures with several seeds.',
  tooLarge: 'The deployment has {{count}} nodes, which is too many for a table of failures.',
  tooLargeBasis: 'Open it in the playground, and cause a failure there.',
  noTable_noMaster:
    'The deployment starts without a master, so its failures cannot be repeated with several seeds.',

  failure: 'Failure',
  configured: 'As configured',
  withoutErrors: 'If every server starts',
  trySetting: 'Try another setting',
  current: 'Now: {{setting}}',
  removeColumn: 'Remove this column',
  fixOf: 'With the fix for finding {{number}}',
  failure_kill: '{{node}} is killed',
  failure_killForGood: '{{node}} is killed and stays down',
  failure_crash: '{{node}} is killed and restarts automatically',
  failure_hang: '{{node}} hangs for {{amount}} s',
  failure_partition: '{{node}} is partitioned from the other nodes for {{amount}} s',
  failure_machinePartition:
    'The machine with {{nodes}} is partitioned from the other nodes for {{amount}} s',
  failure_slowLookups: '{{node}} is killed, and lookups of its name fail after {{amount}} s',
  failure_replica: 'A replica is killed',
  failure_sentinel: 'A Sentinel is killed',
  failure_machine: 'The machine with {{nodes}} fails',
  failure_namedMachine: 'The machine {{address}} with {{nodes}} fails',
  failure_onlyMachine: 'The machine fails',
  failure_site: 'Site {{amount}} fails',
  failure_restart: '{{node}} is restarted',
  failure_deletePod: 'The pod of {{node}} is deleted',
  failure_forceDeletePod: 'The pod of {{node}} is deleted without its preStop hook',
  failure_replaceContainer: 'The container of {{node}} is recreated',
  failure_rollout: 'Every node is restarted in turn',
  failure_together: '{{master}} and a replica are killed together',
  failure_sentinelFirst: 'A Sentinel is killed, and {{master}} {{amount}} s later',
  failure_stall: 'Two sites are partitioned for {{amount}} s',
  failure_blackout: 'All machines lose power for {{amount}} s',
  alike: 'As configured, the same holds for {{places}}.',
  manyAlike_one: 'As configured, the same holds for 1 other',
  manyAlike_other: 'As configured, the same holds for {{count}} others',
  machineWith: 'the machine with {{nodes}}',
  waiting: 'not tested yet',
  progress: '{{done}} of {{runs}} runs so far',
  refusedCell: 'Not tested: {{why}}',
  partly: 'The result is incomplete: {{why}}',
  uncertain: 'Uncertain, because a script, a probe or a version is not simulated exactly.',
  alreadyDown: 'writes already fail',
  noRecovery: 'no recovery',
  mostlyNoOutage: 'an outage in some runs',
  noOutageYet: 'no outage so far',
  noOutage_one: 'no outage in one run',
  noOutage_other: 'no outage in {{count}} runs',
  noEffect_one: 'no effect in one run',
  noEffect_other: 'no effect in {{count}} runs',
  lost_one: 'up to 1 write lost',
  lost_other: 'up to {{writes}} writes lost',
  lostData: 'all unsaved data lost ({{writes}} writes here)',
  atRisk_one: 'up to 1 write at risk',
  atRisk_other: 'up to {{writes}} writes at risk',
  sometimesStuck: 'no recovery in {{some}} of {{runs}} runs',
  unneeded: 'an unneeded failover in {{some}} of {{runs}} runs',

  checking: 'Looking for findings…',
  findings_zero: 'No findings',
  findings_one: '1 finding',
  findings_other: '{{count}} findings',
  onlyHarm_one: 'The check adds no finding to the 1 harmful failure in the table',
  onlyHarm_other: 'The check adds no finding to the {{count}} harmful failures in the table',
  toFinding: 'See finding {{number}}',
  toNote: 'See the note on lookups',
  lookupNote: 'Slow lookups can prevent a failover',
  noSinglePoint: 'Writes resume after the loss of each node, machine or site that was checked.',
  nothingSimulated: 'No failure was simulated',
  someUnknown: 'Some results are unknown',
  noFindings: 'The run was not checked',
  place: '{{file}}, line {{line}}',
  placeLines: '{{file}}, lines {{lines}}',
  details: 'Cause and advice',
  line: 'At line {{line}}:',
  acceptImage: 'It runs no server and configures none, so test the rest',
  tryFix: 'Test this fix',
  copy: 'Copy',
  runFailure: 'Run this failure',
  assumptions_one: '1 assumption',
  assumptions_other: '{{count}} assumptions',
  notes_one: '1 note',
  notes_other: '{{count}} notes',
  checkedFailures_one: '1 checked failure',
  checkedFailures_other: '{{count}} checked failures',
  otherDeployments_one:
    'The files have another deployment, with findings of its own. Choose it in the menu above.',
  otherDeployments_other:
    'The files have {{count}} other deployments, with findings of their own. Choose them in the menu above.',
  changedRun:
    'These findings are about the run as it was at {{at}}. The table tests the deployment without the run’s faults.',
  linkedFiles:
    'A link does not contain the files, so the findings about them are missing here. Drop the files to see those.',

  addFailure: 'Add a failure',
  sideBySide: 'Watch side by side',
  ownFaults: 'The faults of the current run',
  moreQuestions: 'More questions',
  rehearse: 'Rehearse a restart or an upgrade',
  upgrade: 'An upgrade…',
  upgradeUnlike:
    'An upgrade restarts every node, so it can be rehearsed only if each server has its settings in a configuration file, and has its own data files.',
  upgradeBroken: 'Fix the errors in the files before you rehearse an upgrade.',
  upgradeInexact:
    'This page rehearses an upgrade only from files that state a simulated version. For this deployment, run slotscope check with --upgrade-to, which takes the real version’s file formats into account.',
  ci: 'Run this in CI',
  ciFiles:
    'This command reports the same findings, and fails if one is an error. Add --max-outage to limit the outage as well.',
  ciRun:
    'Save these failures as a file, and run this command on it. It fails only if you add requirements to the file, such as a limit for the outage.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly test: typeof english;
  }
}
