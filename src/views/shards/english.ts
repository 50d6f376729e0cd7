export const english = {
  tab: 'Nodes',
  slots: '{{count}} slots',
  keys_one: '{{count}} key',
  keys_other: '{{count}} keys',
  noMaster: 'not served',
  owners: '{{count}} claim its slots',
  noLink: 'no link',
  refuses: 'rejects writes',
  clientsFail: 'clients fail',
  selectShard: 'Select all nodes of shard {{letter}}',
  sentinels: 'Sentinels',
  empty: 'Shards appear here once a run is open.',
  wide_one: '{{count}} node',
  wide_other: '{{count}} nodes',
  add: 'Add a server',
  addWhy:
    'It starts empty, on a machine of its own, and is introduced to the others by CLUSTER MEET',
  addReplicaWhy:
    'It starts empty, on a machine of its own, and copies the master of the shard that you have chosen, or of the one with the fewest replicas',
  addSentinel: 'Add a Sentinel',
  addSentinelWhy: 'It is told the masters that the others watch, and finds the others by itself',
  messages: '{{count}} msgs/s',
  ops: '{{count}} ops/s',
  lag: 'lag {{bytes}}',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly shards: typeof english;
  }
}
