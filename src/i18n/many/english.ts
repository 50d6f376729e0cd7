/** Words that several panels use of hundreds of nodes. */
export const english = {
  typeOn: '{{count}} more: type on to narrow them',
  nameOrAddress: 'Name or address of a node',
  noSuchNode: 'No node matches.',
  showMore: 'Show more ({{count}} left)',
  nodesOf: '{{count}} nodes of {{site}}',
  andMore: '{{names}} and {{count}} more',
  slots_stuck: '{{slots}} cannot fail over',
  slots_unowned: '{{slots}} without an owner',
  slots_waits: '{{slots}} wait',
  slots_refused: '{{slots}} refused: the cluster is down',
  slotsServed: '{{slots}} of {{all}} served',
  where: 'Where',
  stuck: 'Cannot fail over',
  waits: 'Waiting for an election',
} as const;

declare module '../translate.ts' {
  interface PageWords {
    readonly many: typeof english;
  }
}
