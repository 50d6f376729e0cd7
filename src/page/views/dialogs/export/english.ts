export const english = {
  preview: 'Preview',
  preparing: 'Preparing…',
  format: 'Format',
  length: 'Length',
  naturalLength: 'Natural',
  shape: 'Aspect ratio',
  wide: 'Wide',
  square: 'Square',
  shortened: 'The video keeps {{kept}} of the {{all}} steps, and ends at {{end}}.',
  tooShort:
    'The video needs at least {{needed}} s to keep its captions readable. Choose {{length}} s.',
  tooShort_natural:
    'The video needs at least {{needed}} s to keep its captions readable. Choose the natural length.',
  makeVideo: 'Make the video',
  makeGif: 'Make the GIF',
  progress: 'Progress',
  keepOpen: 'Keep this tab in view until it is done.',
  cancel: 'Cancel',
  save: 'Save as {{format}}',
  tooLong: 'This is too long for {{format}}, which is limited to {{minutes}} minutes here.',
  noHttps: 'Browsers encode MP4 and WebM only on HTTPS or localhost, so this page offers a GIF.',
  noEncoder: 'This browser has no video encoder, so this page offers a GIF.',
  period: 'Period',
  failure: 'Failure of {{node}} at {{at}}',
  manualFailover: 'Manual failover of {{node}} at {{at}}',
  timelineRange: 'Range of the timeline',
  wholeRun: 'Whole run',
  ownRange: 'Custom range',
  fromUs: 'From (s)',
  toUs: 'To (s)',
  badRange: 'Enter two times between 0 and {{end}} s, the earlier one first.',
  slide: 'Slide {{at}} of {{of}}',
  previous: 'Previous slide',
  next: 'Next slide',
  print: 'Print as PDF',
  action: 'Next action: {{action}}',
  screen: 'The picture shows the page as it is behind this dialog.',
  failed: 'The export failed. {{why}}',
  missed: 'The run does not reach step {{step}} of the lesson.',
  noRenderer:
    'The page could not load itself in an iframe. Check your connection, and that the host allows frames from its own site.',
  live: 'A video needs a run that can be replayed. Open this run’s link, and make the video there.',
  notStarted: 'The run has not started yet.',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly export: typeof english;
  }
}
