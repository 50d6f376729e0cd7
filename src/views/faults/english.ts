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
  isolateNamed: 'Isolate {{name}}',
  selection: 'the selected node',
  selectOthers: 'To kill another node, select it in the topology.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly faults: typeof english;
  }
}
