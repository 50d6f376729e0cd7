export const english = {
  tab: 'Persistence',
  title: 'Durability of recent writes',
  empty: 'Select a master or a replica to see which of its writes are on disk.',
  span: 'last {{span}} s',
  ago: '{{seconds}} s ago',
  now: 'now',
  policy: 'appendfsync',
  noAof: 'RDB snapshots only: appendonly is off',
  turnOn: 'Turn on appendonly',
  master: 'master',
  copy: 'replica',
  process: 'in memory',
  cache: 'in the page cache',
  medium: 'on disk',
  left: 'after a',
  missing: 'acknowledged writes missing',
  missingShort: 'missing',
  stop: 'shutdown',
  stopHow: 'SHUTDOWN flushes first',
  stopHowDump: 'SHUTDOWN: save rules decide',
  kill: 'kill',
  killHow: 'kill -9: page cache survives',
  killHowDump: 'kill -9: last snapshot remains',
  powerCut: 'power cut',
  onItsWay: 'in transit',
  allSafe: 'Every write that {{name}} acknowledged is on its disk.',
  cutTakes_one:
    '{{name}} has acknowledged {{count}} write that is not on its disk yet. It would survive a kill, but not a power cut.',
  cutTakes_other:
    '{{name}} has acknowledged {{count}} writes that are not on its disk yet. They would survive a kill, but not a power cut.',
  killTakes_one:
    '{{name}} has acknowledged {{count}} write that is only in memory. A kill would remove it from this node.',
  killTakes_other:
    '{{name}} has acknowledged {{count}} writes that are only in memory. A kill would remove them from this node.',
  dark: 'If all of these nodes lose power:',
  darkOther: 'promote {{name}}. It would lack {{count}} writes, and {{master}} would lack {{own}}.',
  darkOwn: '{{master}} would have the most data, and would lack {{own}} writes.',
  cut_one: 'Cut its power',
  cut_other: 'Cut the power of all {{count}}',
  files: 'Files of {{name}}',
  getDump: 'Download dump.rdb',
  getFolder: 'Download AOF folder',
  give: 'Load a file into this node',
  noDump: '{{name}} has not saved a snapshot yet. Run BGSAVE on it to save one.',
  noFolder: '{{name}} has no append-only file: appendonly is off.',
  giveHint:
    'Choose a dump.rdb, or an AOF folder as a .tar or as its files with the manifest; gzip is accepted. The node restarts and loads it.',
  downWithData: '{{name}} is down. It would restart from these files.',
  downWithoutData: '{{name}} is down and has no RDB or AOF file, so it would restart with no data.',
  file_rdb: 'RDB snapshot, loaded if appendonly is off',
  file_aof: 'Part of the append-only file (AOF), loaded if appendonly is on',
  file_nodesConf: 'Cluster configuration: node ID, role, slots and epochs',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly disk: typeof english;
  }
}
