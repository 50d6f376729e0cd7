export const english = {
  tab: 'Overview',
  sliders: 'Sliders',
  nodeTimeout: 'Node timeout',
  nodeTimeoutHelp: 'Sets cluster-node-timeout on every node.',
  downAfter: 'Sentinel timeout',
  downAfterHelp: 'Sets down-after-milliseconds on every Sentinel.',
  delay: 'Replication delay',
  delayHelp:
    'Each write waits this long in the master’s output buffer before it is sent to the replicas.',
  writeRate: 'Write rate',
  writeRateHelp: 'The number of writes that all clients together try to send each second.',
  perSecond: '{{rate}}/s',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly overview: typeof english;
  }
}
