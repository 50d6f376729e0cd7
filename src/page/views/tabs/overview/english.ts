export const english = {
  tab: 'Overview',
  subject: 'Show on the cards',
  subject_automatic: 'Choose the cards’ subject automatically',
  subject_writes: 'Show replication and failover',
  subject_keys: 'Show keys and values',
  subject_load: 'Show CPU and memory',
  nodeTimeout: 'Node timeout',
  nodeTimeoutHelp: 'Sets cluster-node-timeout on every node.',
  downAfter: 'Sentinel timeout',
  downAfterHelp: 'Sets down-after-milliseconds on every Sentinel.',
  delay: 'Replication delay',
  delayHelp:
    'Each write waits this long in the master’s output buffer before it is sent to the replicas.',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly overview: typeof english;
  }
}
