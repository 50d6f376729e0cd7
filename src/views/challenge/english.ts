export const english = {
  label: 'Challenge',
  level_break: 'Break it',
  level_fix: 'Fix it',
  level_design: 'Design it',
  goals: 'Goals',
  goal_unchecked: 'Not checked yet:',
  goal_met: 'Met:',
  goal_missed: 'Missed:',
  hint: 'Hint ({{at}}/{{of}})',
  hintNumber: 'Hint {{at}}:',
  noHint: 'All hints are shown.',
  restart: 'Start over',
  check: 'Check my solution',
  test: 'Test my design',
  testing: 'Run {{done}} of {{of}}…',
  debrief: 'Show the debrief',
  leave: 'Leave the challenge',
  allowed: 'Allowed: {{actions}}. Commands that only read are free.',
  solved: 'Solved',
  solvedEarlier: 'Done',
  unsolved: 'Not solved yet',
  unchecked: 'The solution could not be checked',
  overPar: 'A shorter solution exists.',
  goOn: 'Keep trying',
  replay: 'Replay with explanations',
  yourRun: 'What happened in your run',
  sent: 'You send {{command}} to {{node}}',
  promoted: '{{winner}} is promoted and replaces {{master}}',
  checkedHere: 'You ask for the check, which continues the simulation',
  atTheEnd:
    'The goals are evaluated. Of {{acked}} acknowledged writes, {{lost}} are lost and {{atRisk}} are at risk',
  metIn: 'Met in {{within}} of {{runs}} runs.',
  neverBack: 'In the worst run, the clients never recovered.',
  atRiskRuns: 'Runs that ended with writes at risk: {{runs}}.',
  playWorst: 'Play the worst run',
  fold: 'Hide the task',
  unfold: 'Show the task',
  pauseNode: 'Pause a node',
  site: 'Site {{site}}: {{nodes}}',
  actions: 'Your actions: {{used}} (par, a short solution: {{par}}).',
  changes: 'Changed settings: {{used}} (par, a short solution: {{par}}).',
  settles:
    'Press Play to let time pass, or click the time ruler to rewind. The check itself simulates at least {{seconds}} s more.',
  atPar: 'You have reached the par.',
  measured: '{{metric}} is {{value}}.',
  ignored: 'You have rewound the run, so this check ignores later actions: {{later}}.',
  atRisk:
    'A write is at risk if the master that serves its key does not have it, or if no master serves that key. The write still exists on a node or in a file, so it is not lost yet.',
  newClients:
    'The open connections still work, but a client that reconnects gets NOAUTH. This counts as an outage.',
  untested:
    'This goal could not be tested, because its fault could not be applied. For example, the master may be down already.',
  invalidRuns: 'The test of this design is not valid, so this goal counts as missed.',
  outage_one: 'Shard {{shards}} becomes unavailable for {{length}} ({{reasons}})',
  outage_other: 'Shards {{shards}} become unavailable for {{length}} ({{reasons}})',
  outageOngoing_one: 'Shard {{shards}} becomes unavailable and does not recover ({{reasons}})',
  outageOngoing_other: 'Shards {{shards}} become unavailable and do not recover ({{reasons}})',
  outageUnsharded: 'The service becomes unavailable for {{length}} ({{reasons}})',
  outageOngoingUnsharded: 'The service becomes unavailable and does not recover ({{reasons}})',
  worst: 'The worst result was {{value}}.',
  worst_outage: 'The longest outage lasted {{value}}.',
  worst_lost: 'Writes lost in the worst run: {{value}}.',
  worst_replaced: 'Runs in which a running master was replaced: {{runs}}.',
  refused_outOfTime:
    'A solution may take at most {{seconds}} simulated seconds. Rewind the timeline, or start over.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly challenge: typeof english;
  }
}
