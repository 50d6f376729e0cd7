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
    'These are the commands for the simulated nodes. On real servers, use your own addresses and node IDs, put any password in REDISCLI_AUTH, and stop at the first command that fails.',
  copy: 'Copy commands',
  close: 'Close',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly operations: typeof english;
  }
}
