export const english = {
  start: 'Try to break it',
  stop: 'Stop the search',
  first: 'Running the program without a fault…',
  progress: 'Trying faults: {{done}} of {{planned}} runs…',
  found: 'The search broke the rule with: {{faults}}.',
  foundWithout: 'The search broke the rule without any fault.',
  cannotCheck: 'The search ended, because this run’s rule could not be checked.',
  stopped: 'The search was stopped before it had tried every fault.',
  nothing:
    'No violation was found in {{planned}} runs. Other faults or timings may still break the rule.',
  someOpen: '{{nothing}} The result is unknown in {{open}} of the runs.',
  allOpen:
    'The result is unknown, because the program failed or its check saw no record after the faults.',
  tried: 'Faults that were tried',
  method:
    'Each run has the same seed, and undoes its faults after {{seconds}} s unless stated. A client is paused or isolated with at least two instances. A result is unknown if the fault had no effect, the program threw its own error, or it recorded nothing in the run’s last seconds.',
  later: '{{faults}} (begins {{seconds}} s later)',
  noFault: 'no fault',
  checked_one: '{{faults}}: no violation in {{count}} record',
  checked_other: '{{faults}}: no violation in {{count}} records',
  open: '{{faults}}: unknown',
} as const;

declare module '../../../../i18n/translate.ts' {
  interface PageWords {
    readonly breaking: typeof english;
  }
}
