/**
 * The topics of Learn, in the order of the guide's chapters. Every built-in exercise, scenario and
 * common question is in exactly one topic, and each list has its best items first.
 */
import type { Course, Lesson } from '../../model/formats/lessons/Lesson.ts';
import type { LocalizedText } from '../../model/protocol/LocalizedText.ts';
import { DEFEAT_MIN_REPLICAS } from './challenges/break/defeatMinReplicas.ts';
import { LOSE_A_WRITE } from './challenges/break/loseAWrite.ts';
import { STOP_THE_CLUSTER } from './challenges/break/stopTheCluster.ts';
import { WIPE_THE_REPLICAS } from './challenges/break/wipeTheReplicas.ts';
import { SURVIVE_A_SITE } from './challenges/design/surviveASite.ts';
import { SURVIVE_RESTARTS } from './challenges/design/surviveRestarts.ts';
import { SURVIVE_THE_SALE } from './challenges/design/surviveTheSale.ts';
import { TUNE_THE_SENTINELS } from './challenges/design/tuneTheSentinels.ts';
import { UPGRADE_SAFELY } from './challenges/design/upgradeSafely.ts';
import { MASTER_STAYS_DOWN } from './challenges/fix/masterStaysDown.ts';
import { ONE_SHARD_FAILS } from './challenges/fix/oneShardFails.ts';
import { REPLICA_STAYS_EMPTY } from './challenges/fix/replicaStaysEmpty.ts';
import { WRITES_REJECTED } from './challenges/fix/writesRejected.ts';
import { DELAY } from './cluster/delay.ts';
import { FORMING_A_CLUSTER } from './cluster/formingACluster.ts';
import { MOVING } from './cluster/moving.ts';
import { RANKS } from './cluster/ranks.ts';
import { SLOTS } from './cluster/slots.ts';
import { SPLIT_VOTE } from './cluster/splitVote.ts';
import { CUT_OFF } from './failover/cutOff.ts';
import { HOW_MANY } from './failover/howMany.ts';
import { NODE_TIMEOUT } from './failover/nodeTimeout.ts';
import { ONE_SERVER } from './failover/oneServer.ts';
import { REPLICA_TAKEOVER } from './failover/replicaTakeover.ts';
import { TAKEOVER } from './failover/takeover.ts';
import { CLUSTER_LAB } from './labs/clusterLab.ts';
import { REPLICATION_LAB } from './labs/replicationLab.ts';
import { COMPOSE_LAB } from './labs/composeLab.ts';
import { SENTINEL_LAB } from './labs/sentinelLab.ts';
import { SHARD_LAB } from './labs/shardLab.ts';
import { GOSSIP } from './large/gossip.ts';
import { RACK } from './large/rack.ts';
import { ADDRESS } from './operating/address.ts';
import { ROLLOUT } from './operating/rollout.ts';
import { SWITCH_OVER } from './operating/switchOver.ts';
import { UPGRADE } from './operating/upgrade.ts';
import { HURRY } from './persistence/hurry.ts';
import { LOG } from './persistence/log.ts';
import { SNAPSHOT } from './persistence/snapshot.ts';
import { LAST_WRITES } from './replication/lastWrites.ts';
import { NEWCOMER } from './replication/newcomer.ts';
import { PLAIN } from './replication/plain.ts';
import { RETURNER } from './replication/returner.ts';
import { LIBRARY } from './scaling/library.ts';
import { ONE_KEY } from './scaling/oneKey.ts';
import { GROW } from './sentinel/grow.ts';
import { QUORUM } from './sentinel/quorum.ts';
import { WHO_DECIDES } from './sentinel/whoDecides.ts';
import { ATOMIC_MIGRATION } from './servers/atomicMigration.ts';
import { SAME_FAILURE } from './servers/sameFailure.ts';
import { JOBS } from './stories/jobs.ts';
import { PAYMENT } from './stories/payment.ts';
import { TICKETS } from './stories/tickets.ts';

/** A topic has the name of its chapter's file. Its lessons precede its labs and challenges. */
export interface Topic extends Course {
  /** The question that the topic answers. */
  readonly question: LocalizedText;
  readonly scenarios: readonly string[];
  /** The names of its common questions in `guide/answers/answers.table.ts`. */
  readonly questions: readonly string[];
  /** The lessons that *Teach this* presents. One of them may belong to a related topic. */
  readonly demo: readonly Lesson[];
}

export const TOPICS: readonly Topic[] = [
  {
    name: 'one-server',
    title: { en: 'One server and its disk', zh: '单台服务器与持久化' },
    question: {
      en: 'Which writes survive a crash or a power failure?',
      zh: '进程崩溃或断电之后，哪些写入还在？',
    },
    lessons: [SNAPSHOT, LOG, WRITES_REJECTED],
    scenarios: ['powerAndFsync'],
    questions: ['rdb-or-aof', 'appendfsync', 'bgsave', 'aof-rewrite'],
    demo: [SNAPSHOT, LOG],
  },
  {
    name: 'replication',
    title: { en: 'Replication', zh: '主从复制' },
    question: {
      en: 'How does a replica get the data, and catch up after an interruption?',
      zh: '从节点如何获得数据，中断之后又如何追上？',
    },
    lessons: [ONE_SERVER, NEWCOMER, RETURNER, PLAIN, REPLICATION_LAB, REPLICA_STAYS_EMPTY],
    scenarios: ['cutAndBacklog', 'endlessSync', 'slowLink', 'diskless', 'chain'],
    questions: [
      'how-replication-works',
      'psync',
      'backlog-and-buffer',
      'replication-lag',
      'read-from-replicas',
      'master-crash',
      'periodic-sync',
    ],
    demo: [ONE_SERVER, NEWCOMER],
  },
  {
    name: 'lost-writes',
    title: { en: 'Lost writes', zh: '写入丢失' },
    question: {
      en: 'How can a write be lost after Redis has replied OK?',
      zh: 'Redis 已经回复 OK，写入为什么还会丢失？',
    },
    lessons: [LAST_WRITES, HURRY, PAYMENT, LOSE_A_WRITE, WIPE_THE_REPLICAS],
    scenarios: [
      'watchdogWipe',
      'askTheCopies',
      'lockTwice',
      'newerData',
      'restartsEmpty',
      'emptyRestart',
      'jobQueue',
    ],
    questions: ['consistency', 'empty-master'],
    demo: [LAST_WRITES, HURRY],
  },
  {
    name: 'sentinel',
    title: { en: 'Sentinel', zh: '哨兵' },
    question: {
      en: 'Who replaces a failed master outside a cluster, and how do clients find the new one?',
      zh: '不使用集群时，由谁来替换故障的主节点？客户端如何找到新的主节点？',
    },
    lessons: [
      WHO_DECIDES,
      QUORUM,
      JOBS,
      GROW,
      SENTINEL_LAB,
      COMPOSE_LAB,
      TUNE_THE_SENTINELS,
      MASTER_STAYS_DOWN,
    ],
    scenarios: [
      'masterGone',
      'quorum',
      'twoSentinels',
      'chosen',
      'shortFreeze',
      'masterauthMissing',
      'oldMaster',
      'priorityZero',
      'configForbidden',
      'parallelSyncs',
      'frozenSentinels',
      'clockJump',
    ],
    questions: [
      'what-is-sentinel',
      'three-sentinels',
      'sdown-and-odown',
      'sentinel-leader',
      'replica-selection',
      'master-discovery',
      'old-master',
      'one-sentinel',
      'sentinel-raft',
    ],
    demo: [WHO_DECIDES, QUORUM, JOBS],
  },
  {
    name: 'outgrowing',
    title: { en: 'Outgrowing one server', zh: '超出单机容量' },
    question: {
      en: 'When do more shards help with requests and memory, and when do they not?',
      zh: '请求或数据太多时，增加分片何时有用，何时没用？',
    },
    lessons: [LIBRARY, ONE_KEY, SURVIVE_THE_SALE],
    scenarios: ['grow', 'hotSlot', 'shrink'],
    questions: ['sentinel-or-cluster', 'eviction', 'hot-key', 'big-key', 'expiry'],
    demo: [LIBRARY, SLOTS, ONE_KEY],
  },
  {
    name: 'slots',
    title: { en: 'Slots and redirects', zh: '哈希槽与重定向' },
    question: {
      en: 'How does a cluster divide its keys, and move them between masters?',
      zh: '集群如何划分键，又如何在主节点之间迁移键？',
    },
    lessons: [
      SLOTS,
      MOVING,
      ADDRESS,
      FORMING_A_CLUSTER,
      ATOMIC_MIGRATION,
      CLUSTER_LAB,
      SHARD_LAB,
      ONE_SHARD_FAILS,
    ],
    scenarios: ['crashMidway', 'targetDies', 'sourceDies', 'slowMigrate'],
    questions: [
      'hash-slots',
      'forwarding',
      'moved-or-ask',
      'hash-tags',
      'resharding',
      'slot-count',
      'slots-per-node',
      'consistent-hashing',
    ],
    demo: [SLOTS, MOVING, ATOMIC_MIGRATION],
  },
  {
    name: 'elections',
    title: { en: 'Failover in a cluster', zh: '集群的故障转移' },
    question: {
      en: 'How does a cluster detect a failed master, and elect one of its replicas?',
      zh: '集群如何发现主节点故障，并从它的从节点中选出新的主节点？',
    },
    lessons: [
      TAKEOVER,
      NODE_TIMEOUT,
      HOW_MANY,
      RANKS,
      DELAY,
      REPLICA_TAKEOVER,
      SPLIT_VOTE,
      SAME_FAILURE,
      GOSSIP,
      RACK,
      STOP_THE_CLUSTER,
    ],
    scenarios: [
      'masterDies',
      'noMajority',
      'ranks',
      'majorityLost',
      'orphan',
      'takeovers',
      'rackLost',
    ],
    questions: ['cluster-failover', 'three-masters', 'full-coverage', 'gossip', 'cluster-priority'],
    demo: [TAKEOVER, NODE_TIMEOUT, HOW_MANY],
  },
  {
    name: 'partitions',
    title: { en: 'Partitions and split brain', zh: '网络分区与脑裂' },
    question: {
      en: 'What does each side of a network partition do, and which writes are discarded afterwards?',
      zh: '发生网络分区时，两侧各自会做什么？哪些写入事后会被丢弃？',
    },
    lessons: [CUT_OFF, TICKETS, DEFEAT_MIN_REPLICAS, SURVIVE_A_SITE],
    scenarios: ['splitWriters', 'minority', 'thousand'],
    questions: ['split-brain', 'limit-split-brain'],
    demo: [RETURNER, CUT_OFF],
  },
  {
    name: 'restarts',
    title: { en: 'Restarts and upgrades', zh: '重启与升级' },
    question: {
      en: 'How do you restart or upgrade every node without an outage?',
      zh: '如何在不中断服务的情况下重启或升级所有节点？',
    },
    lessons: [SWITCH_OVER, ROLLOUT, UPGRADE, SURVIVE_RESTARTS, UPGRADE_SAFELY],
    scenarios: ['rollingRestart', 'switchOver', 'byHand', 'newPods', 'newAddresses', 'forgotten'],
    questions: [],
    demo: [SWITCH_OVER, ROLLOUT, UPGRADE],
  },
];

/** The scenarios that another item has replaced. They are not listed, but their links still open. */
export const REPLACED_SCENARIOS: readonly string[] = [
  'barrier', // `orphan` shows the same migration, and its effect on a failover.
  'drowned', // Its Overview shows no message rate, and it plays slowly. The lesson `gossip` has the rates.
  'handOver', // `rollingRestart` makes the same comparison.
  'sentinelsGone', // `twoSentinels` lacks the same majority.
  'severalKeys', // The picture does not show its error replies. The lesson `slots` shows CROSSSLOT.
];
