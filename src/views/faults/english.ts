export const english = {
  toolbar: 'Faults',
  wall: 'Draw a partition',
  partition: 'Choose the sides…',
  linkTo: 'Link to…',
  killNamed: 'Kill {{name}}',
  on: 'Faults for {{name}}',
  onMany: 'on {{count}} nodes',
  title: 'Partition the network',
  intro:
    'Choose one side. The other nodes are the other side; nothing passes between them until you heal it.',
  sideA: 'This side',
  oneWay: 'One-way partition: drop outgoing traffic, allow incoming traffic',
  withClients: 'Cut this side off from the clients too',
  doCut: 'Partition',
  needBoth: 'Choose at least one node and leave at least one.',
  faultsNow: 'Active network faults',
  healOne: 'Heal',
  cutBetween: '{{from}} ✕ {{to}}',
  cutOneWay: '{{from}} → ✕ {{to}}',
  none: 'No network fault is active.',
  kill: 'Kill a node',
  killShort: 'Kill',
  partitionNetwork: 'Partition the network',
  partitionShort: 'Partition',
  more: 'More faults',
  isolateNamed: 'Isolate {{name}}',
  selection: 'the selected node',
  selectOthers: 'To kill another node, select it in the topology.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly faults: typeof english;
  }
}
