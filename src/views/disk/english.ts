export const english = {
  tab: 'Persistence',
  title: 'How deep each write lies',
  empty: 'Select a master or a replica that runs: this shows where its writes are.',
  span: 'last {{span}} s',
  ago: '{{seconds}} s ago',
  agoShort: '−{{seconds}} s',
  now: 'now',
  policy: 'appendfsync',
  noAof: 'Only dumps: appendonly is off',
  turnOn: 'Switch on appendonly',
  master: 'master',
  copy: 'copy',
  process: 'in the process',
  cache: 'in the page cache',
  medium: 'on the platter',
  left: 'this is left after',
  missing: 'confirmed writes missing',
  missingShort: 'missing',
  stop: 'stop',
  stopHow: 'SHUTDOWN: it flushes first',
  stopHowDump: 'SHUTDOWN: save rules decide',
  kill: 'kill',
  killHow: 'kill -9: the kernel lives on',
  killHowDump: 'kill -9: the last dump is left',
  powerCut: 'power cut',
  onItsWay: 'on its way',
  allSafe: 'Every write that {{name}} confirmed is on its disk.',
  cutTakes_one:
    '{{name}} said OK to {{count}} write that is not on its disk yet. A kill would spare it; a power cut would not.',
  cutTakes_other:
    '{{name}} said OK to {{count}} writes that are not on its disk yet. A kill would spare them; a power cut would not.',
  killTakes_one:
    '{{name}} said OK to {{count}} write that a kill would take: it lies in memory only.',
  killTakes_other:
    '{{name}} said OK to {{count}} writes that a kill would take: they lie in memory only.',
  dark: 'If the whole rack goes dark:',
  darkOther: 'promote {{name}}. It lacks {{count}} writes, {{master}} itself {{own}}.',
  darkOwn: '{{master}} itself has most: it lacks {{own}} writes.',
  cut_one: 'Cut its power',
  cut_other: 'Cut the power of all {{count}}',
  files: 'Files of {{name}}',
  getDump: 'Download dump.rdb',
  getFolder: 'Download AOF folder',
  give: 'Give a file to this node',
  noDump: '{{name}} has written no dump yet: BGSAVE in its console writes one.',
  noFolder: '{{name}} has no append-only file: appendonly is off.',
  giveHint:
    'A dump.rdb, or an append-only folder as .tar or as its files with the manifest; packed by gzip, too. The node starts again with it.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly disk: typeof english;
  }
}
