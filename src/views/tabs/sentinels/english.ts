export const english = {
  tab: 'Sentinels',
  feed: 'Sentinel events',
  itThinks: 'View',
  whose: 'Event source',
  all: 'All Sentinels',
  up: '{{name}}: healthy',
  sdown: '{{name}} is down (SDOWN)',
  odown: '{{name}} is down (ODOWN)',
  waits: 'waiting for {{name}}: {{past}} of {{all}} s',
  quorum: 'quorum {{count}}',
  majority: 'majority {{count}}',
  votesNeeded: '{{count}} votes',
  byte: 'offset {{offset}}',
  priority: 'priority {{count}}',
  chosen: 'chosen',
  ineligible_down: 'not eligible: down',
  ineligible_disconnected: 'not eligible: no connection',
  ineligible_silent: 'not eligible: no reply',
  ineligible_priorityZero: 'not eligible: priority 0',
  ineligible_oldInfo: 'not eligible: stale INFO',
  ineligible_longWithoutMaster: 'not eligible: link down too long',
  isDown: 'Is {{name}} down?',
  eachForItself: 'each decides alone',
  whoActs: 'Leader vote',
  oneVote: 'one vote per epoch',
  answers: 'responding',
  silent: 'no reply for {{past}} of {{all}}',
  agreesDown: 'agrees',
  notYet: 'not yet',
  notAsked: '–',
  noAnswer: 'no reply',
  forItself: 'for itself',
  forOther: 'for {{name}}',
  asked: 'asked',
  cannotVote: 'cannot vote',
  haveQuorum: '{{have}}, quorum {{quorum}}',
  reached: 'reached: ODOWN',
  notReached: 'not reached',
  ofKnown: 'of {{count}} known Sentinels, including any that are down',
  noMonitoredMaster: 'This Sentinel is not monitoring any master yet.',
  sends: 'Directs clients to',
  itsVote: 'Last vote',
  inEpoch: '{{name}}, epoch {{epoch}}',
  quorumOf: '{{quorum}} of {{known}} known',
  whoFollows: 'Promotion candidates',
  noReplicas:
    'This Sentinel knows of no replicas. It discovers them by polling the master’s INFO every 10 s.',
  fit: 'eligible',
  step: 'Failover',
  spent: 'Time in this step',
  left: '{{time}} left',
  nextTry: 'Next attempt',
  notBefore: 'not before {{time}}',
  step_none: 'This Sentinel is not running a failover.',
  step_wait_start: 'This Sentinel is waiting for votes from the others.',
  step_select_slave: 'This Sentinel is selecting the best replica.',
  step_send_slaveof_noone: 'This Sentinel is promoting the selected replica.',
  step_wait_promotion:
    'This Sentinel is waiting for the selected replica’s INFO to report the master role.',
  step_reconf_slaves: 'This Sentinel is pointing the other replicas to the new master.',
  step_update_config: 'This Sentinel is switching its configuration to the new master.',
  hintConfigEpoch:
    'The version of this Sentinel’s configuration. If Sentinels disagree, the higher version wins.',
  hintEpoch: 'The highest epoch that this Sentinel has seen. Each election uses a new epoch.',
  hintQuorum:
    'The number of Sentinels that must agree that the master is down (ODOWN). A failover also needs a majority of all Sentinels.',
  hintTimeout:
    'The time limit for the steps of a failover. A Sentinel retries a failover after twice this time.',
  hintNextTry:
    'A Sentinel can retry 2 × failover-timeout after the last attempt began, even if another Sentinel started that attempt.',
  hintTilt:
    'This Sentinel’s clock jumped or its process was paused, so for 30 s it monitors but takes no action.',
  ofLarge:
    'This list shows the selected shard’s master, and every master that a Sentinel has marked as down.',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly sentinels: typeof english;
  }
}
