import { obstacleEnglish } from './obstacleEnglish.ts';
import { operationEnglish } from './operationEnglish.ts';
import { outageEnglish } from './outageEnglish.ts';
import { outcomeEnglish } from './outcomeEnglish.ts';
import { warningEnglish } from './warningEnglish.ts';
import { supervisorEnglish } from './supervisorEnglish.ts';
import { versionEnglish } from './versionEnglish.ts';
import { loadEnglish } from './loadEnglish.ts';
import { labEnglish } from './labEnglish.ts';

/**
 * The headline's strings, written for a reader who has never seen a cluster. The string of a statement
 * is one sentence. Its variant with the suffix `Short` is used if the headline would be too long.
 */
export const english = {
  ...labEnglish,
  ...loadEnglish,
  ...obstacleEnglish,
  ...operationEnglish,
  ...outageEnglish,
  ...outcomeEnglish,
  ...warningEnglish,
  ...supervisorEnglish,
  ...versionEnglish,
  label: 'Current status',
  intro: 'This is a simulated Redis Cluster.',
  introOn: 'This is a simulated {{server}} cluster.',
  introWatched: 'Sentinels monitor this master and its replicas.',
  introAlone: 'This is plain replication, with no automatic failover.',
  invite_cluster: 'Kill a master, or {{link}}.',
  invite_shard: 'Kill the master, or {{link}}.',
  inviteAlone_cluster: 'Kill a master.',
  inviteAlone_shard: 'Kill the master.',
  pickQuestion: 'pick a question and watch the answer',
  pickQuestionShort: 'pick a question',
  followWrite: 'Follow one write',
  loseWrite: 'Can you lose a write?',
  loseWriteDoes: 'starts from before the kill',
  introSingle: 'This is one server without a replica. Kill it, or add a replica first.',
  introRecorded: 'This run replays recorded faults. The first fault has not occurred yet.',
  introCommands: 'This run replays an operator’s commands. No node has failed.',
  intro_masterDies: 'A is about to be killed. Watch which nodes notice, and which one takes over.',
  intro_minority: 'A is about to be partitioned from the other nodes, but not from its clients.',
  intro_noMajority: 'One of two masters is about to be killed. Can the other form a majority?',
  intro_ranks:
    'A/2 is about to miss A’s last writes, and then A is killed. Which replica takes over?',
  intro_emptyRestart:
    'A is about to be killed. It will fail over, then restart with an empty disk.',
  timedOut: 'Timed out: {{reason}}.',
  advice: 'How to fix it',
  ineligible: '{{node}}: {{reason}}',
  nodes: '{{count}} nodes',
  keyFrames_one: 'One more key frame',
  keyFrames_other: '{{count}} more key frames',
  shortcut: 'Shortcut: {{keys}}',
  next: 'Next',
  realSpeed: 'Real speed',
  offerMeet: 'Join them with CLUSTER MEET',
  offerSlots: 'Assign slots',
  offerReplicas: 'Add replicas',
  offerKill: 'Kill {{name}}',
  offerRestart: 'Restart {{name}}',
  offerResume: 'Resume {{name}}',
  offerPowerOn: 'Power on {{name}}',
  offerHeal: 'Heal the network',
  offerIsolate: 'Isolate {{name}}',
  offerOpenSlot: 'Show the slot',
  offerWhy_one: '{{count}} write lost: why?',
  offerWhy_other: '{{count}} writes lost: why?',
  introPractice: 'These servers are simulated. Follow the runbook’s steps in the terminal.',
  introLive: 'Real clients can connect to these simulated nodes. Kill a master.',
  replay: 'Replay failover',
  replay_gossip: 'Replay the gossip',
  replay_sentinels: 'Replay the votes',
  cancel: 'Cancel',
  keysEvicted_one: '1 key evicted',
  keysEvicted_other: '{{many}} keys evicted',
  writesLost_zero: 'No writes lost',
  writesLost_one: '{{many}} write lost: why?',
  writesLost_other: '{{many}} writes lost: why?',
  acked: '({{many}} acknowledged)',
  atRisk_one: '{{many}} write at risk',
  atRisk_other: '{{many}} writes at risk',
  ledger:
    'An acknowledged write is lost when it no longer exists in any process, file or packet. It is at risk while it exists only in a file, in undelivered packets, or on a node that is down, paused or replaced.',
  otherNodes: '{{count}} other nodes',
  three: '{{first}}, {{second}} and {{last}}',
  and: '{{first}} and {{last}}',
  sentence: '{{clause}}.',
  because: '{{clause}}, because {{reason}}.',
  becauseShort: '{{clause}}.',
  compareWithFailover: 'Compare: fail over before each restart',
  compareWithoutFailover: 'Compare: restart without failing over',
  upcoming: 'Next fault, at {{time}}: {{fault}}',
  slots_one: '{{count}} slot',
  slots_other: '{{count}} slots',
  slotRange_one: 'slot {{range}}',
  slotRange_other: 'slots {{range}}',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly headline: typeof english;
  }
}
