export const english = {
  tab: 'Nodes',
  slots: '{{count}} slots',
  keys_one: '{{count}} key',
  keys_other: '{{count}} keys',
  noMaster: 'not served',
  owners: '{{count}} masters claim its slots',
  noLink: 'no link',
  refuses: 'rejects writes',
  starting: 'starting',
  clientsFail: 'clients fail',
  selectShard: 'Select all nodes of shard {{letter}}',
  sentinels: 'Sentinels',
  empty: 'Shards appear here once a run is open.',
  wide_one: '{{count}} node',
  wide_other: '{{count}} nodes',
  add: 'Add a server',
  addWhy: 'Starts an empty server on its own machine and joins it to the cluster with CLUSTER MEET',
  addReplicaWhy:
    'Starts an empty server on its own machine as a replica of the selected shard’s master. If no shard is selected, it uses the master with the fewest replicas',
  addSentinel: 'Add a Sentinel',
  addSentinelWhy:
    'Starts a Sentinel that monitors the same masters and discovers the other Sentinels automatically',
  messages: '{{count}} msgs/s',
  ops: '{{count}} ops/s',
  lag: 'lag {{bytes}}',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly shards: typeof english;
  }
}
