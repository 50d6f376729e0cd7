export const english = {
  involved: 'Requests involved',
  position: 'Violation {{number}} of {{total}}',
  some: '{{count}} of {{total}} requests',
  previous: 'Previous violation',
  next: 'Next violation',
  onlyFirst: 'Only the first {{count}} are listed',
  now: 'Current state: {{text}}',
  replay: 'Replay the violation',
  request: 'Request',
  time: 'Time',
  command: 'Command',
  node: 'Node',
  reply: 'Reply',
  instance: 'client {{number}}',
  row: 'Requests',
  served: 'completed',
  partly: 'some failed',
  failed: 'failed',
  violation: 'violation',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly requests: typeof english;
  }
}
