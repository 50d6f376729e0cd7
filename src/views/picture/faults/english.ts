export const english = {
  toolbar: 'Faults',
  wall: 'Draw a partition',
  partition: 'Choose the sides…',
  linkTo: 'Faults on the link to',
  killNamed: 'Kill {{name}}',
  on: 'Faults for {{name}}',
  onMany: 'on {{count}} nodes',
  title: 'Partition the network',
  intro:
    'Choose the nodes on one side; the rest form the other side. No traffic passes between the sides until you heal the partition.',
  sideA: 'This side',
  oneWay: 'One-way partition: drop outgoing traffic, allow incoming traffic',
  withClients: 'Also partition this side from the clients',
  instance: 'Client {{number}}',
  place_both: 'reaches both sides',
  place_this: 'is on this side',
  place_other: 'is on the other side',
  doCut: 'Partition',
  needBoth: 'Each side needs at least one node.',
  faultsNow: 'Active network faults',
  healOne: 'Heal',
  cutBetween: '{{from}} ✕ {{to}}',
  cutOneWay: '{{from}} → ✕ {{to}}',
  none: 'No network fault is active.',
  kill: 'Kill a node',
  killShort: 'Faults',
  partitionNetwork: 'Partition the network',
  partitionShort: 'Partition',
  more: 'More faults',
  moreShort: 'More',
  rare: 'Disk, clock and DNS',
  upgrade: 'Upgrade or roll back',
  upgradeIntro: 'A node keeps its new server version through later restarts.',
  upgradeSelected: 'Restart only the selected nodes',
  upgradeKills:
    'A running node is killed first. To save its data, shut it down before this restart.',
  deleteData: 'Delete the data files, and keep nodes.conf and the configuration',
  repairConfig: 'Remove what this server rejects from the configuration and nodes.conf',
  restartAs: 'Restart {{names}} as {{server}}',
  upgradeAll: 'All nodes, one at a time',
  failOverFirst: 'Fail over to a replica before stopping a master',
  relaxed: 'Accept the snapshots of Redis 7.4 and later ({{flag}})',
  startUpgrade: 'Start rolling upgrade to {{server}}',
  isolateNamed: 'Isolate {{name}}',
  selection: 'the selected node',
  selectOthers: 'To kill another node, select it first.',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly faults: typeof english;
  }
}
