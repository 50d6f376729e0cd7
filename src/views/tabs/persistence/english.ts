export const english = {
  tab: 'Persistence',
  title: 'Durability of recent writes',
  noServers: 'This run has no master or replica.',
  removed: '{{name}} was removed from the cluster, so it receives no writes.',
  waiting: 'No persistence data from {{name}} yet.',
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
  allSafe: 'Every write that {{name}} acknowledged is on its disk.',
  cutTakes_one:
    '{{name}} has acknowledged {{count}} write that is not on disk yet. It would survive kill -9, but not a power failure.',
  cutTakes_other:
    '{{name}} has acknowledged {{count}} writes that are not on disk yet. They would survive kill -9, but not a power failure.',
  killTakes_one:
    '{{name}} has acknowledged {{count}} write that is only in memory. This node would lose it if the process were killed.',
  killTakes_other:
    '{{name}} has acknowledged {{count}} writes that are only in memory. This node would lose them if the process were killed.',
  dark: 'If all of these nodes lose power:',
  darkOther:
    'promote {{name}}. It would be missing {{count}} writes, while {{master}} would be missing {{own}}.',
  darkOwn: '{{master}} would have the most data and would be missing {{own}} writes.',
  cut_one: 'Cut power',
  cut_two: 'Cut power to both nodes',
  cut_other: 'Cut power to all {{count}} nodes',
  files: 'Files on {{name}}',
  getDump: 'Download dump.rdb',
  getFolder: 'Download AOF folder',
  give: 'Load a file into this node',
  noDump: '{{name}} has not saved a snapshot yet. Run BGSAVE on it to save one.',
  noFolder: '{{name}} has no append-only file because appendonly is off.',
  giveHint:
    'Choose a dump.rdb, a .tar of an AOF folder, or the AOF files with their manifest. The files may be gzipped. The node restarts and loads them.',
  downWithData: '{{name}} is down. It would restart from these files.',
  downWithoutData: '{{name}} is down and has no RDB or AOF file, so it would restart with no data.',
  file_rdb: 'RDB snapshot, loaded if appendonly is off',
  file_aof: 'Part of the append-only file (AOF), loaded if appendonly is on',
  file_nodesConf: 'Cluster configuration: node ID, role, slots and epochs',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly disk: typeof english;
  }
}
