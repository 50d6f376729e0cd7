export const english = {
  atRisk_one: '{{many}} write at risk',
  atRisk_other: '{{many}} writes at risk',
  lost_one: '{{many}} write lost',
  lost_other: '{{many}} writes lost',
  stillFailing: '{{letter}} stays unavailable',
  outage: '{{time}} of errors on {{letter}}',
  slotsMoved_one: '{{many}} slot moved',
  slotsMoved_other: '{{many}} slots moved',
  fullCopies_one: '{{many}} full sync',
  fullCopies_other: '{{many}} full syncs',
  promoted: 'a replica takes over',
  unnoticed: 'no client errors',
  yoursWords: 'own, mine, saved, kept, run',
  keptHere:
    'A run is saved in this browser automatically once you change something in it. A named run changes only if you give its name to the open run, which then replaces it.',
  storage_full:
    'The current run was not saved because the browser’s storage is full. Delete a run, or save this one as a file.',
  storage_forbidden:
    'This browser does not allow the page to store runs. Save any that you need as files.',
  noPreview: 'no preview available',
  nodes_one: '{{count}} node',
  nodes_other: '{{count}} nodes',
  actions: '{{total}} actions in total',
  openNow: 'currently open',
  moreOf: 'Rename, save or delete: {{title}}',
  giveName: 'Rename…',
  name: 'Run name',
  save: 'Save as a file',
  delete: 'Delete',
  deleted: 'Deleted: {{title}}',
  undo: 'Undo',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly savedRuns: typeof english;
  }
}
