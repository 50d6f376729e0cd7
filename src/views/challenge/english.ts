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
  actions: 'Actions: {{used}} (par {{par}}).',
  changes: 'Changed settings: {{used}} (par {{par}}).',
  allowed: 'Allowed: {{actions}}. Commands that only read are free.',
  settles: 'The check simulates {{seconds}} s more.',
  paused: 'The simulation is paused; press Play to run it.',
  solved: 'Solved',
  unsolved: 'Not solved yet',
  unchecked: 'The solution could not be checked',
  atPar: 'That meets the par.',
  overPar: 'A shorter solution exists.',
  goOn: 'Keep trying',
  replay: 'Replay with explanations',
  script: 'The cause of the incident',
  yourRun: 'What happened in your run',
  sent: 'You send {{command}} to {{node}}',
  promoted: '{{winner}} is promoted and replaces {{master}}',
  outage: 'An outage of {{length}} begins in shard {{shards}}: {{reasons}}',
  outageOngoing: 'An outage begins in shard {{shards}}, and does not end: {{reasons}}',
  checkedHere: 'You ask for the check, which continues the simulation',
  atTheEnd:
    'The goals are evaluated. Of {{acked}} acknowledged writes, {{lost}} are lost and {{atRisk}} are at risk',
  metIn: 'Met in {{within}} of {{runs}} runs.',
  worst: '{{metric}} in the worst run: {{value}}.',
  neverBack: 'In the worst run, the clients never recovered.',
  atRiskRuns: 'Runs that ended with writes at risk: {{runs}}.',
  playWorst: 'Play the worst run',
  refused_outOfTime:
    'A solution may take at most {{seconds}} simulated seconds. Rewind the timeline, or start over.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly challenge: typeof english;
  }
}
