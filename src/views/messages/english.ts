export const english = {
  tab: 'Messages',
  title: 'Messages',
  kind: 'Kind',
  kind_all: 'all kinds',
  kind_heartbeats: 'heartbeats',
  kind_fail: 'FAIL',
  kind_votes: 'votes',
  kind_replication: 'replication',
  kind_clients: 'clients',
  node: 'Node',
  anyNode: 'any node',
  arrived: 'Messages that changed something',
  none: 'No message has changed anything yet. Kill a master to see how the failure is reported.',
  noneMatches: 'No such message has changed anything yet.',
  flying: 'In flight now',
  noneFlying: 'None at this moment. M steps to the next message between nodes.',
  tooFast: 'Too fast to be read one by one. Pause, or slow down.',
  tooFastLive:
    'Too fast to be read one by one. Move the time cursor back to pause on a past moment.',
  more_one: 'and {{count}} more',
  more_other: 'and {{count}} more',
  way: '{{from}} to {{to}}',
  next: 'next',
  says_onWay: '{{bytes}}, {{percent}} of the way',
  says_report: 'report {{reports}} of {{needed}}',
  says_fail: 'accepted at once',
  says_granted: 'granted for epoch {{epoch}}',
  says_refused: 'denied',
  says_vote: 'vote {{votes}} of {{needed}}',
  says_psync: 'PSYNC from offset {{offset}}',
  says_continue: '+CONTINUE, {{bytes}} missed',
  says_fullresync: '+FULLRESYNC at offset {{offset}}',
  says_moved: 'MOVED, slot {{slot}}',
  says_ask: 'ASK, slot {{slot}}',
  keys: 'Keys in the list of messages',
  key_walk: 'Previous or next message',
  key_go: 'Select its sender and receiver, and go to its time',
  kept: 'Heartbeats that change nothing are not kept. Only the first redirect of each second is kept.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly messages: typeof english;
  }
}
