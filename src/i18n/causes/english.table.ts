/** Reasons in words, and what helps. A sentence may name `{{node}}`, `{{master}}` and what else `CauseFacts` has. */
import type { Advice, CauseWords } from '../../protocol/causes/CauseRow.ts';
import type { CauseId } from '../../protocol/causes/causes.table.ts';

/** Nobody else is asked, so nobody can object. */
const BY_HAND = {
  do: 'Start {{node}} again. SENTINEL FAILOVER {{name}} on {{sentinel}} needs nobody’s consent.',
  loses: 'If {{master}} still lives behind a cut, what it takes after that is lost.',
} as const satisfies Advice;

export const ENGLISH_CAUSES = {
  followsItself: {
    why: 'it is told to replicate itself',
    advice: { do: 'Name another master: REPLICAOF on {{node}}.', loses: null },
  },
  nobodyThere: {
    why: 'no server belongs at the address that it was given',
    advice: { do: 'Check host and port: REPLICAOF on {{node}}.', loses: null },
  },
  masterDown: { why: 'its master is not running' },
  masterOutOfReach: { why: 'the network is cut between them' },
  masterSilent: { why: 'its master is paused and answers nobody' },
  masterBusy: { why: 'its master is busy with one command and answers nobody' },
  masterFull: {
    why: '{{master}} has as many connections as its maxclients allows',
    advice: { do: 'Raise maxclients on {{master}}, or close clients.', loses: null },
  },
  turnedAway: {
    why: '{{master}} is in protected mode and takes connections from its own machine only',
    advice: {
      do: 'Give all nodes a password (requirepass and masterauth), or set protected-mode to no on {{master}}.',
      loses: null,
    },
  },
  masterMisconfigured: {
    why: '{{master}} could not save its last snapshot and refuses even PING (MISCONF)',
    advice: { do: 'Make room on the disk of {{master}}, then BGSAVE there.', loses: null },
  },
  noMasterauth: {
    why: '{{master}} wants a password; masterauth is empty on {{node}} (NOAUTH)',
    advice: {
      do: 'CONFIG SET masterauth on {{node}} to the requirepass of {{master}}.',
      loses: null,
    },
  },
  wrongMasterauth: {
    why: 'its masterauth is not the password of {{master}} (WRONGPASS)',
    advice: {
      do: 'CONFIG SET masterauth on {{node}} to the requirepass of {{master}}.',
      loses: null,
    },
  },
  needlessMasterauth: {
    why: 'it gives a password (masterauth), and {{master}} has none: that ends the attempt',
    advice: {
      do: 'Give {{master}} the same requirepass, or empty masterauth on {{node}}.',
      loses: null,
    },
  },
  noRightToSync: {
    why: 'on {{master}} the user that it logs in as may not replicate (NOPERM)',
    advice: {
      do: 'ACL SETUSER on {{master}}: give the masteruser of {{node}} +psync +replconf +ping.',
      loses: null,
    },
  },
  masterLoading: { why: '{{master}} is still loading its own data' },
  masterOrphaned: { why: '{{master}} is itself a replica, and not in sync with its own master' },
  sourceDiskFull: {
    why: '{{master}} cannot write the snapshot for it: its disk is full',
    advice: {
      do: 'Make room on the disk of {{master}}, or set repl-diskless-sync to yes there.',
      loses: null,
    },
  },
  targetDiskFull: {
    why: 'its own disk is full, and the snapshot goes there first',
    advice: { do: 'Make room on the disk of {{node}}.', loses: null },
  },
  outputOverflow: {
    why: 'it is slower than the writes: {{master}} closed the connection at client-output-buffer-limit',
    advice: {
      do: 'Raise client-output-buffer-limit for replicas on {{master}}: more memory there.',
      loses: null,
    },
  },
  streamStalled: {
    why: 'nothing has come from {{master}} since the network failed, and TCP waits long before it tries again',
    advice: {
      do: 'It goes on by itself within a minute or two. CLIENT KILL TYPE master on {{node}} lets it connect anew at once.',
      loses: null,
    },
  },
  busy: { why: 'it is busy with {{command}} and answers nobody' },
  passwordWanted: {
    why: 'it requires a password that the simulated clients do not have',
  },
  filesGone: {
    why: 'it came back without its files (nodes.conf): it knows nobody, and owns no slots',
    advice: {
      do: 'Keep nodes.conf on a disk that outlives the machine. Otherwise let each new node join before the next one is replaced: CLUSTER MEET, then CLUSTER REPLICATE.',
      loses: null,
    },
  },
  ownersForgotten: {
    why: 'it was told to forget who owns some of the slots (CLUSTER FORGET)',
    advice: {
      do: 'It hears of them again after 60 s. CLUSTER MEET with their addresses, at {{node}}, brings them back at once.',
      loses: null,
    },
  },
  slotsUncovered: {
    why: 'not every slot has an owner that is up (cluster_state:fail)',
    advice: {
      do: 'Give every slot an owner, or set cluster-require-full-coverage to no: then the others serve on.',
      loses: null,
    },
  },
  peersMoved: {
    why: 'it looks for the other masters at their old addresses (cluster_state:fail)',
    advice: {
      do: 'Tell it where they are: CLUSTER MEET with each new address, at {{node}}.',
      loses: null,
    },
  },
  inMinority: { why: 'it reaches no majority of the masters (cluster_state:fail)' },
  outOfMemory: {
    why: 'its memory is full (maxmemory), and nothing may be evicted',
    advice: {
      do: 'Raise maxmemory on {{node}}. Another maxmemory-policy makes room instead.',
      loses: 'That deletes keys: as many as new ones need.',
    },
  },
  misconfigured: {
    why: 'its last snapshot could not be saved: it answers MISCONF (stop-writes-on-bgsave-error)',
    advice: {
      do: 'Make room on its disk, then BGSAVE. With stop-writes-on-bgsave-error no it writes on.',
      loses: 'A crash then loses everything since the last good snapshot.',
    },
  },
  aofStuck: {
    why: 'its disk is full, and what it executes cannot be written to its append-only file (MISCONF)',
    advice: { do: 'Make room on its disk: it then goes on by itself.', loses: null },
  },
  writtenReplica: {
    why: 'it is a replica now, and clients that know no other address still write to it (READONLY)',
    advice: {
      do: 'Give the clients the address of {{master}}. Clients that ask Sentinels find it themselves.',
      loses: null,
    },
  },
  tooFewReplicas: {
    why: 'only {{have}} of the {{need}} replicas that min-replicas-to-write asks for are in sync',
    advice: {
      do: 'Bring its replicas back. With min-replicas-to-write 0 it writes on alone.',
      loses: 'If it dies then, all that it took alone is lost.',
    },
  },
  loading: { why: 'it is loading its data from disk' },
  clientsPaused: {
    why: 'its clients are told to wait (CLIENT PAUSE)',
    advice: { do: 'CLIENT UNPAUSE on {{node}} lets them go on.', loses: null },
  },
  masterNotFail: { why: 'it has yet to find out that its master is FAIL' },
  noReplicaFailover: {
    why: 'cluster-replica-no-failover is yes on it',
    advice: { do: 'CONFIG SET that to no on {{node}}.', loses: null },
  },
  masterWithoutSlots: { why: 'its master owns no slots, so there is nothing to take over' },
  masterTakenForReplica: {
    why: 'it has not heard yet that {{master}} became a master, so it finds no slots to take over',
    advice: { do: 'Let {{master}} go on, or start it again: it tells that itself.', loses: null },
  },
  neverInSync: {
    why: 'since it started it was never in sync with {{master}}, and it holds {{keys}} keys',
    advice: {
      do: 'Start {{master}} again. Do not set cluster-replica-validity-factor to 0.',
      loses: 'That would elect {{node}} as it is, and every other key of {{master}} would be lost.',
    },
    beforehand: 'Let {{node}} copy {{master}} first.',
  },
  dataTooOld: {
    why: 'it last heard of {{master}} {{age}} ago, longer than cluster-replica-validity-factor allows',
    advice: {
      do: 'Start {{master}} again. With cluster-replica-validity-factor 0 {{node}} may stand as it is.',
      loses: 'What {{master}} was told in its last time without {{node}} is then lost.',
    },
    beforehand: 'Bring {{node}} back in touch with {{master}}.',
  },
  waitingDelay: { why: 'its election delay is not over' },
  waitingVotes: { why: 'votes are missing' },
  expired: { why: 'its attempt has expired; the next one comes after twice the time-out' },
  oldEpoch: { why: 'the epoch is old' },
  alreadyVoted: { why: 'it has voted in this epoch' },
  candidateIsMaster: { why: 'the candidate is a master' },
  masterUnknown: { why: 'it does not know the candidate’s master' },
  masterIsUp: { why: 'it believes the master is up' },
  votedRecently: { why: 'it voted for this master less than 2 × node-timeout ago' },
  slotEpochNewer: { why: 'a slot has a newer owner' },
  tooFewMasters: {
    why: '{{need}} masters must agree and vote, more than half of all that own slots, and {{have}} can',
    beforehand: 'Start the masters that are down, or give slots to more: it takes three at least.',
  },
  mastersApart: {
    why: 'the network keeps {{node}} from the other masters: it reaches {{have}} of the {{need}} that must vote',
    advice: { do: 'Heal the network.', loses: null },
  },
  noSentinel: {
    why: 'no Sentinel is running, so nobody notices',
    advice: { do: 'Start {{node}} again.', loses: null },
  },
  noAuthPass: {
    why: '{{sentinel}} has no password for its nodes (NOAUTH), and takes all of them for down',
    advice: {
      do: 'SENTINEL SET {{name}} auth-pass to the requirepass of {{master}}, on every Sentinel.',
      loses: null,
    },
  },
  inTilt: {
    why: 'the clock of {{sentinel}} jumped, or stood still: it judges nobody for 30 s (TILT)',
  },
  tooFewAgree: {
    why: '{{need}} Sentinels must agree that it is down (quorum), and {{have}} can',
    advice: BY_HAND,
    beforehand: 'Start another Sentinel, or SENTINEL SET {{name}} quorum {{have}} on each.',
  },
  tooFewVote: {
    why: '{{need}} Sentinels must vote, more than half of all ever known, and {{have}} can',
    advice: BY_HAND,
    beforehand:
      'Start another Sentinel. If one is gone for good, SENTINEL RESET {{name}} on each of the others.',
  },
  sentinelsApart: {
    why: 'the network keeps the Sentinels apart: {{sentinel}} reaches {{have}} of the {{need}} that it takes',
    advice: { do: 'Heal the network.', loses: null },
  },
  sentinelsStrange: {
    why: 'the Sentinels do not know each other: they meet through {{master}} and the replicas that it names',
    advice: {
      do: 'Start {{master}} again. Never call SENTINEL RESET while it is down.',
      loses: null,
    },
  },
  noReplica: {
    why: 'it has no replica',
    advice: { do: 'Start {{master}} again.', loses: null },
    beforehand: 'Start its replica again, or add a server as one.',
  },
  noGoodReplica: { why: 'none of its replicas can be promoted' },
  orderRefused: {
    why: '{{node}} was chosen, and does not obey SLAVEOF NO ONE',
    advice: {
      do: 'Let {{sentinel}} give it that order: check rename-command, and what its user may do.',
      loses: null,
    },
  },
  chosenGone: {
    why: '{{node}} was chosen, and does not answer any more',
    advice: { do: 'Bring {{node}} back.', loses: null },
  },
  emptyReplica: {
    why: 'the Sentinels would take {{node}}, which has had no copy since it started and holds {{keys}} keys',
    advice: {
      do: 'Start {{master}} again, which has its files. Do not call SENTINEL FAILOVER.',
      loses: 'That would make {{node}} the master as it is, and every other key would be lost.',
    },
  },
  waitingRetry: {
    why: 'a Sentinel that tried, or voted for another, waits 2 × failover-timeout before it tries again',
    advice: {
      do: 'SENTINEL FAILOVER {{name}} on {{sentinel}} does not wait, and asks nobody.',
      loses: BY_HAND.loses,
    },
  },
  hastySentinels: {
    why: 'the Sentinels call a master down after {{age}}, and may take longer to connect to a new one: they try once a second',
    advice: {
      do: 'SENTINEL SET {{name}} down-after-milliseconds 1000 or more, on every Sentinel.',
      loses: null,
    },
  },
  timeoutTooShort: {
    why: 'an answer takes {{have}} ms, and is given up after half of cluster-node-timeout ({{need}} ms)',
    advice: {
      do: 'Raise it: CONFIG SET cluster-node-timeout {{enough}} on every node.',
      loses: null,
    },
  },
  downAfterTooShort: {
    why: 'an answer takes {{have}} ms, and is given up after half of down-after-milliseconds ({{need}} ms)',
    advice: {
      do: 'Raise it: SENTINEL SET {{name}} down-after-milliseconds {{enough}} on every Sentinel.',
      loses: null,
    },
  },
  wrongAddress: {
    why: 'redirects (MOVED) name an address at which it does not listen',
    advice: {
      do: 'Check cluster-announce-ip, cluster-announce-port and cluster-announce-hostname on {{node}}, and cluster-preferred-endpoint-type on all nodes.',
      loses: null,
    },
  },
  notFollowing: {
    why: 'it is told that its keys are elsewhere (MOVED), and does not follow',
    advice: {
      do: 'Use a client for Redis Cluster in that program. redis-cli follows with -c.',
      loses: null,
    },
  },
  writingReplica: {
    why: 'it writes to a replica (READONLY)',
    advice: {
      do: 'Let the program ask for the master instead of keeping an address: a client for Redis Cluster, or for Sentinels, does that.',
      loses: null,
    },
  },
  notLoggedIn: {
    why: 'it gives no password (NOAUTH)',
    advice: { do: 'Give that program the password: AUTH, or redis-cli -a.', loses: null },
  },
  withoutRights: {
    why: 'its user may not do what it asks for (NOPERM)',
    advice: {
      do: 'ACL SETUSER on every node gives that user the right, or let the program log in as another one.',
      loses: null,
    },
  },
  acrossSlots: {
    why: 'one command of it names keys of several slots (CROSSSLOT)',
    advice: {
      do: 'Give keys that belong together the same part in braces, as in {user7}:name and {user7}:mail.',
      loses: null,
    },
  },
  unheeded: {
    why: 'it is answered {{error}}, and asks again as if nothing were wrong',
    advice: {
      do: 'Let that program wait a little longer after each such answer, and tell somebody when they do not end.',
      loses: null,
    },
  },
  down: { why: 'it is down too', advice: { do: 'Bring {{node}} back.', loses: null } },
  disconnected: { why: 'its connection has just broken' },
  silent: { why: 'it has not answered for 5 s' },
  priorityZero: {
    why: 'its replica-priority is 0, which means never',
    advice: { do: 'CONFIG SET replica-priority 100 on {{node}}.', loses: null },
  },
  oldInfo: {
    why: 'it has not answered INFO for 5 s',
    advice: { do: 'Let the Sentinels call INFO on {{node}}.', loses: null },
  },
  longWithoutMaster: {
    why: 'it had lost {{master}} long before, for more than 10 × down-after-milliseconds',
    advice: {
      do: 'Start {{master}} again. REPLICAOF NO ONE on {{node}} promotes it as it is.',
      loses: 'What {{master}} was told since it lost {{node}} is then lost.',
    },
    beforehand: 'Bring {{node}} back in touch with {{master}}.',
  },
  notKnown: {
    why: 'the Sentinels have not heard of it: they ask {{master}} for its replicas every 10 s',
    advice: {
      do: 'Start {{master}} again. REPLICAOF NO ONE on {{node}} promotes it by hand.',
      loses: 'What {{master}} had not copied to {{node}} is then lost.',
    },
    beforehand: 'Wait until they have asked.',
  },
} as const satisfies Readonly<Record<CauseId, CauseWords>>;

type English = typeof ENGLISH_CAUSES;
/** Causes that are cleared in another way before anything has failed. */
export type ForeseeableCause = {
  [Id in CauseId]: English[Id] extends { readonly beforehand: string } ? Id : never;
}[CauseId];
/** Causes about which something can be done. */
export type AdvisedCause = {
  [Id in CauseId]: English[Id] extends { readonly advice: Advice } ? Id : never;
}[CauseId];
