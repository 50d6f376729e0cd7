export const english = {
  title: 'Scripts',
  hint: 'Nothing else runs on a node while a script does. Replicas get its writes, together, and never the script itself.',
  cached: '{{count}} cached',
  library: 'Library {{name}}',
  writes_zero: 'no write',
  writes_one: '1 write',
  writes: '{{count}} writes',
  running: 'running',
  outcome_read: 'changed nothing',
  outcome_wrote: 'wrote',
  outcome_failed: 'failed',
  noCommands: 'It sent no command.',
  more_one: 'and 1 more command',
  more: 'and {{count}} more commands',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly scripts: typeof english;
  }
}
