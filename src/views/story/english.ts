/** Told to somebody who has never seen a cluster: a short sentence, Redis's word in brackets. */
export const english = {
  label: 'What is going on',
  intro: 'This is a simulated Redis Cluster. Kill a master.',
  introWatched: 'A master, its replicas, and Sentinels that watch them. Kill the master.',
  introAlone: 'Servers without Cluster: nobody replaces a master. Kill it and see.',
  intro_masterDies: 'In a moment A dies. Watch who notices, and who takes over.',
  intro_minority: 'In a moment A is cut off from the other nodes, but not from its clients.',
  intro_noMajority: 'Two masters. In a moment A dies: is the other one a majority?',
  intro_ranks: 'A/2 is about to miss what A writes last. Then A dies: who replaces it?',
  intro_emptyRestart:
    'In a moment A dies. It will be replaced, and start again with an empty disk.',
  deadUnnoticed:
    '{{master}} is dead, and no other node knows: each waits {{timeout}} for an answer first.',
  cutUnnoticed:
    '{{master}} is cut off, but clients still write to it. The others wait {{timeout}} for an answer.',
  silentUnnoticed: '{{master}} is silent. The others wait {{timeout}} for an answer.',
  suspected: '{{master}} is suspected (PFAIL). It takes a majority of the masters to be sure.',
  suspectedBusy:
    '{{master}} is busy with {{command}} and answers nobody: the others suspect it (PFAIL).',
  failed: 'A majority agrees: {{master}} has failed (FAIL).',
  delay:
    '{{master}} has failed (FAIL). {{candidate}} waits a moment before it stands for election.',
  votes: '{{candidate}} asks the masters for their votes.',
  votesRefused: '{{denier}} does not vote for {{candidate}}: {{reason}}.',
  neverCopied: '{{candidate}} cannot replace {{master}}, having no copy: {{reason}}.',
  outOfSync_one: '{{node}} is not in sync with {{master}}: {{reason}}.',
  outOfSync_other: '{{count}} replicas are not in sync. {{node}}: {{reason}}.',
  refusesWrites_one: '{{node}} takes no writes: {{reason}}.',
  refusesWrites_other: '{{count}} masters take no writes. {{node}}: {{reason}}.',
  misdirected_one: 'New clients cannot reach {{node}}: {{reason}}.',
  misdirected_other: 'New clients cannot reach {{count}} masters. {{node}}: {{reason}}.',
  mistrusted: 'Nodes that run are taken for failed: {{reason}}.',
  impatient: 'A master that runs can be taken for failed: {{reason}}.',
  notServed: 'A program at {{node}} is not served: {{reason}}.',
  dissolved:
    'No slot is served any more: the nodes came back without their files, and are strangers to each other.',
  merged:
    'Two clusters have met (CLUSTER MEET). {{to}} took all slots from {{from}}, which dropped their own keys.',
  blocked: '{{candidate}} may not stand for election: {{reason}}.',
  noMajority: 'Nobody can replace {{master}}: too few masters are left for a majority.',
  apart: '{{candidate}} cannot replace {{master}}: both are on the wrong side of the cut.',
  noReplica: '{{master}} has no replica that could replace it: its keys are out of reach.',
  alone: '{{master}} was the only node: nobody notices.',
  returned: '{{master}} was back before anybody replaced it.',
  won: '{{winner}} has been elected: the slots of {{master}} are its own now.',
  replaced: '{{winner}} has replaced {{master}}. Its clients had to wait {{outage}}.',
  split:
    '{{winner}} has replaced {{master}}, but {{master}} has not heard of it: two masters for the same keys.',
  minority:
    '{{winner}} has replaced {{master}}. {{master}} has not heard of it, but sees no majority and refuses writes.',
  emptied: '{{master}} came back without its files: it is a new node, with no slots and no data.',
  meanwhile: ' Meanwhile nobody serves (cluster_state:fail).',
  rejoined: '{{master}} has learned that it was replaced: now it is a replica of {{winner}}.',
  forgetful:
    '{{master}} no longer knows of the slots that it had: nobody serves them, and nobody replaces it.',
  slotless: '{{master}} owns no slots: no client needs it.',
  moving:
    '{{source}} hands slots to {{target}}, one by one. For a key that has left it answers ASK: there, just this once.',
  leftOpen:
    'Slot {{slot}} was left half-way from {{source}} to {{target}}: its keys may lie in two places until somebody repairs it.',
  whole: 'All nodes are up, and all links too.',
  unserved: 'Some keys cannot be written: no master serves them.',
  meanwhileUnserved: ' Some keys cannot be written at the moment.',
  unsettled: 'All nodes are up, but clients got errors a moment ago, or still wait.',
  replicaDown: '{{master}} was a replica: its master serves on, with one copy less.',
  copyGone: '{{master}} was a replica: there is one copy less now.',
  serverDown: '{{master}} is gone, and without Cluster or Sentinels nobody replaces it.',
  copiedDown:
    '{{master}} is gone, and nobody replaces it. A replica can be promoted by hand: what it had not copied is lost.',
  emptyHeir:
    '{{master}} is gone, and its replica has got nothing from it since it started: only {{master}} itself has the data.',
  slotlessDown: '{{master}} is gone. It owned no slots: no key is missed, and nobody replaces it.',
  sentinelDown: '{{master}} watched the master. The servers go on without it.',
  sentinelGone: '{{master}} watched the master: there is one Sentinel less now.',
  sentinelsFew:
    'Too few Sentinels are left for a majority: if the master died now, nobody would replace it.',
  sdownDead:
    '{{master}} is dead, and no Sentinel says so yet: each waits {{timeout}} for an answer first.',
  sdownCut:
    '{{master}} is cut off, but clients may still write to it. The Sentinels wait {{timeout}} for an answer.',
  sdownSilent: '{{master}} is silent. The Sentinels wait {{timeout}} for an answer.',
  sdown:
    'For {{sentinel}} {{master}} is down (SDOWN). It takes {{need}} Sentinels to be sure (ODOWN).',
  electing: 'The Sentinels agree: {{master}} is down (ODOWN). {{sentinel}} asks for their votes.',
  promoting: '{{sentinel}} was elected to replace {{master}}, and makes a replica the master.',
  retrying: 'Nobody has replaced {{master}}. Sentinels wait long before they try again.',
  costly: 'To replace {{master}} now would lose its keys: {{reason}}.',
  barred: 'Nobody can replace {{master}}: {{reason}}.',
  barredReplica: 'No replica can replace {{master}}. {{reason}}.',
  unfit: '{{node}}: {{reason}}',
  misjudged: 'The Sentinels take {{master}} for down, though it runs: {{reason}}.',
  promoted: '{{winner}} is the master now, in place of {{master}}.',
  hasty: 'The Sentinels replaced {{master}}, which runs: {{reason}}.',
  replacedRefusing: '{{winner}} has replaced {{master}}, which takes no writes: {{reason}}.',
  stale:
    '{{winner}} has replaced {{master}}, but {{master}} still takes writes: they are lost when a Sentinel makes it a replica.',
  nodes: '{{count}} nodes',
  linkCut: '{{from}} and {{to}} cannot reach each other.',
  linkSlow: 'What passes between {{from}} and {{to}} takes longer now.',
  linkLossy: 'Between {{from}} and {{to}} packets get lost, and are sent again.',
  unacquainted: 'These nodes know nobody: each is alone.',
  homeless: 'They tell each other of each other. But nobody owns a slot: no key has a home.',
  uncopied: 'Every key has a home now, and none a second copy.',
  lost: 'Acknowledged writes were lost.',
  slow: 'Slow motion',
  quick: 'Time lapse',
  ruler: '1 s here = {{time}}',
  stills_one: 'One more still',
  stills_other: '{{count}} more stills',
  next: 'Next',
  realSpeed: 'Real speed',
  atRealSpeed: 'Again at real speed',
  offerMeet: 'Introduce them: CLUSTER MEET',
  offerSlots: 'Share out the slots',
  offerReplicas: 'Give the masters replicas',
  offerKill: 'Kill {{name}}',
  offerRestart: 'Start {{name}} again',
  offerResume: 'Let {{name}} go on',
  offerPowerOn: 'Give {{name}} power',
  offerHeal: 'Heal the network',
  offerIsolate: 'Now cut {{name}} off',
  offerOpenSlot: 'Look at the slot',
  offerWhy_one: '{{count}} write lost: why?',
  offerWhy_other: '{{count}} writes lost: why?',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly story: typeof english;
  }
}
