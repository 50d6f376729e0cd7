import { definitions } from '../../../text/i18n/dangers/english.ts';

export const english = {
  label: 'Operation',
  step: 'Step {{step}} of {{count}}',
  stepWaits: 'Step {{step}} of {{count}}, waiting for {{name}}',
  done: 'Done',
  queued_one: 'Queued: {{title}}',
  queued_other: '{{count}} queued, next: {{title}}',
  leftOpen_one: 'Slot {{slot}} was left open.',
  leftOpen_other: '{{count}} slots were left open, starting with slot {{slot}}.',
  retry: 'Try again',
  resume: 'Continue the operation',
  fix: 'Fix the slot and continue',
  dismiss: 'Hide this operation',
  allCommands: 'All commands',
  intro:
    'Each script has the addresses and node IDs of the simulated nodes. For real servers, replace those, export any password as REDISCLI_AUTH and that of the Sentinels as SENTINEL_AUTH, and paste the script into a shell or save it. It needs Bash and GNU timeout, and stops at the first failure.',
  copy: 'Copy script',
  run: 'Rewind and run in a terminal',
  aboutRun:
    'Returns to the start of this operation, and runs its script instead, on a new branch of the run.',
  wholeScript: 'Whole script, with its functions and time limits',
  close: 'Close',
  // A script has these texts in comments and in double quotes, so they contain no quotes or $.
  about_script: 'The script runs in its own Bash, so a failure ends only the script.',
  about_shortWait: 'Time limits in seconds: for a reply,',
  about_normalWait: 'for a change of state,',
  about_longWait: 'and for copying data or a manual step.',
  about_fail: 'Prints the reason, without passwords, and ends the script.',
  about_undo: 'After a failure or Ctrl-C, the commands given to on_failure run, the latest first.',
  about_redisCli: 'Runs redis-cli with a time limit. An error reply ends the script.',
  about_sentinelCli: 'Uses the password of the Sentinels, and puts each name beside its value.',
  about_check: 'check PATTERN COMMAND: the reply must have a matching line.',
  about_waitFor: 'wait_for SECONDS PATTERN COMMAND: repeats the check until it passes.',
  about_within: 'within SECONDS PROGRAM: runs a program that takes longer than one reply.',
  about_allow: 'allow PATTERN COMMAND: an error that matches the pattern is harmless.',
  about_trySaving: 'A server without a writable configuration file rejects CONFIG REWRITE.',
  about_valueOf: 'value_of NAME COMMAND: prints the value of a field in the reply.',
  about_onlyReplica: 'only_replica ADDRESS COMMAND: prints the fields of one replica.',
  about_byHand: 'Asks for a change outside Redis. On a terminal, it waits for Enter.',
  about_waitUntilStopped: 'A supervisor may restart a node, so it must stay down for a while.',
  about_checkDatabases:
    'check_databases COMMAND: stops the script if redis-cli would lose the keys of a database.',
  about_migrateKeys:
    'migrate_keys SLOT HOST PORT USER SOURCE: names stay quoted, because a key can contain any byte.',
  say_failed: 'This command failed:',
  say_failedOrLate: 'This command failed, or did not end within {{seconds}} s:',
  say_noReply:
    'The node did not reply within {{seconds}} s. It may still execute the command later.',
  say_noMatch: 'Expected at least {{matches}} line(s) matching {{pattern}} from:',
  say_waiting: 'Waiting up to {{seconds}} s for {{pattern}} from:',
  say_gaveUp: 'The script stopped waiting.',
  say_undoing: 'Cleaning up:',
  say_notUndone: 'This cleanup failed. Check the node, and finish the cleanup by hand.',
  say_notSaved: 'Warning: a restart would revert the change. Make it in the configuration too.',
  say_byHand: 'Manual step:',
  say_pressEnter: 'Press Enter when it is done.',
  say_stopOldMaster: 'Stop the service of the old master {{address}}, and keep it stopped.',
  say_stillRunning:
    '{{address}} is running. Stop it through its supervisor, such as systemd or Kubernetes.',
  say_otherDatabases:
    'This master has keys outside database 0, which this redis-cli would delete. Put the redis-cli of Valkey 9 or later first on PATH, and run the script again.',
  say_keysLeft: 'Slot {{slot}} still has keys.',
  say_repair: `A slot may still be migrating, which redis-cli --cluster check {{address}} shows. ${definitions.finishMigration}`,
  say_stopped: 'The script failed, and did not run its remaining steps.',
  say_done: 'The script has finished.',
} as const;

declare module '../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly operations: typeof english;
  }
}
