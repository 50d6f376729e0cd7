/** The strings of experiments that have a duration or random failures. */
export const durationEnglish = {
  factor_duration: 'duration',
  factor_failureInterval: 'mean time between failures',
  setting_duration: 'a duration of {{time}}',
  setting_failureInterval: 'a failure every {{time}} on average',
  randomCase_machines: 'machines fail at random',
  randomCase_sites: 'sites fail at random',
  recurringCase_machines: 'each machine fails about every {{every}} for {{length}}',
  recurringCase_sites: 'each site fails about every {{every}} for {{length}}',
  failEvery: 'Every',
  failFor: 'For',
  measureOver: 'Over',
  basisDuration:
    'Each run is measured for {{time}}. Then every fault is repaired, and recovery and losses are judged.',

  stripMachines: 'Machines down',
  stripFaults: 'Faults',
  stripWrites: 'Writes',
  stripReads: 'Reads',
  stripLabel: 'Timeline of {{time}}. Faults: {{faults}}. Outages: {{outages}}.',
  watchOutage: 'Watch its longest outage',

  error_badRecurring:
    '“{{line}}” needs two times of at least 1 s, as in “fail machines every 6 h for 10 min”.',
  error_recurringWithoutSites:
    '“{{line}}” needs a deployment with several sites. Add a setting such as “sites 3”.',
  error_badAnyNode:
    '“any node” works with a fault of one node or machine, as in “0 kill any node”.',
  error_randomInLesson: '“{{line}}” depends on the seed, so only an experiment can use it.',
  error_needsDuration: '“{{line}}” has no end. Add a setting such as “duration 1 day”.',
  error_needsRecurring:
    'failure-interval needs random failures in every case, as in “fail machines every 6 h for 10 min”.',
  error_afterDuration:
    '“{{line}}” does not end within the duration of {{duration}}. Choose a longer duration or an earlier time.',
  error_tooManyFailures:
    'A run would have about {{failures}} failures, but the limit is {{max}}. Choose a shorter duration or rarer failures.',
  error_runTooLong:
    'A run of {{days}} days is longer than the limit of {{max}} days. The experiment would need roughly {{time}} of CPU time.',
  error_experimentTooLong:
    'The runs would simulate {{days}} days in all, but the limit is {{max}}. They would need roughly {{time}} of CPU time.',
} as const;
