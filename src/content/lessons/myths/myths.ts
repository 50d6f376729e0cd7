import type { Claim } from '../../../model/protocol/claims/Claim.ts';
import type { Lesson, LessonWorld, Step } from '../../../model/formats/lessons/Lesson.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { OPEN_ORDER, PAID_ORDER } from '../typedWrite.ts';

/** A common assumption about Redis, and the run that tests whether it is true. */
interface Myth {
  readonly claim: LocalizedText;
  /** The name of the common question that asks the same. */
  readonly answer: string;
  readonly world?: LessonWorld;
  /** Faults that occur automatically, with their times in seconds. */
  readonly script?: readonly string[];
  readonly commands?: readonly string[];
  /** An optional preparatory step that comes before the myth is tested. */
  readonly first?: Step;
  readonly shows: readonly string[];
  /** The myth is evaluated when this condition becomes true, or after `waitsS` seconds. */
  readonly waits: Claim;
  readonly waitsS: number;
  /** The condition under which the myth is true. */
  readonly isTrue: Claim;
  readonly after: LocalizedText;
  /** The feedback on the wrong answer. */
  readonly feedback: { readonly true: LocalizedText } | { readonly false: LocalizedText };
}

export const MYTHS: readonly Myth[] = [
  {
    shows: ['A', 'B', 'C', 'console'],
    answer: 'forwarding',
    claim: {
      en: '“Nodes forward requests to the key’s owner.”',
      zh: '“节点会把请求转发给键所在的节点。”',
    },
    commands: ['A> GET user:1'],
    waits: { reply: 'A', like: ' ' },
    waitsS: 1,
    isTrue: { not: { reply: 'A', like: 'MOVED' } },
    after: {
      en: 'A only redirects, and the client must ask the owner: {reply}.',
      zh: 'A 只返回重定向，客户端要自己去访问：{reply}。',
    },
    feedback: {
      true: {
        en: 'A proxy in front of Redis can forward requests, but a cluster node never does. The client follows the redirect itself.',
        zh: 'Redis 前面的代理可以转发请求，但集群节点从不转发，要由客户端自己跟随重定向。',
      },
    },
  },
  {
    shows: ['slots'],
    answer: 'slots-per-node',
    claim: { en: '“A node has about 800 slots.”', zh: '“每个节点大约有 800 个槽。”' },
    waits: { metric: 'slotsPerMaster', atLeast: 1 },
    waitsS: 1,
    isTrue: { metric: 'slotsPerMaster', atLeast: 700, atMost: 900 },
    after: {
      en: 'There are 16\u202f384 slots, {slotsPerMaster} per master here. It takes 20 masters to get about 800 each.',
      zh: '16\u202f384 个槽，每个主节点 {slotsPerMaster} 个；20 个主节点才约 800。',
    },
    feedback: {
      true: {
        en: 'The total is fixed, not the share. A master’s share depends on how many masters divide the slots.',
        zh: '固定的是槽的总数，不是每个节点的份额。份额取决于有多少个主节点来分。',
      },
    },
  },
  {
    shows: ['console'],
    answer: 'master-crash',
    claim: {
      en: '“A replica rejects writes even if its master is down.”',
      zh: '“即使主节点宕机，从节点也拒绝写入。”',
    },
    world: { kind: 'plain' },
    commands: ['kill A', 'A/1> SET user:1 x'],
    waits: { reply: 'A/1', like: ' ' },
    waitsS: 1,
    isTrue: { reply: 'A/1', like: 'READONLY' },
    after: {
      en: 'A is down, and A/1 still rejects the write: READONLY.',
      zh: 'A 已宕机，A/1 仍然拒绝写入：READONLY。',
    },
    feedback: {
      false: {
        en: 'Losing its master does not change a replica’s role. It stays read-only until it is promoted.',
        zh: '失去主节点不会改变从节点的角色。被提升之前，它一直是只读的。',
      },
    },
  },
  {
    shows: ['lag'],
    answer: 'master-crash',
    claim: {
      en: '“Plain replication elects a new master.”',
      zh: '“普通的主从复制会选出新的主节点。”',
    },
    world: { kind: 'plain' },
    commands: ['kill A'],
    waits: { event: 'role.master' },
    waitsS: 20,
    isTrue: { event: 'role.master' },
    after: {
      en: 'A has been down for 20 s, and no replica has taken over. An operator must promote one.',
      zh: 'A 已宕机 20 s，没有从节点接替：必须手动提升。',
    },
    feedback: {
      true: {
        en: 'Replication only copies data. Detecting a failure and choosing a new master take Sentinel or Cluster.',
        zh: '主从复制只负责复制数据。检测故障、选出新的主节点，要靠哨兵或集群。',
      },
    },
  },
  {
    shows: ['lag'],
    answer: 'periodic-sync',
    claim: { en: '“Replicas run a full sync periodically.”', zh: '“从节点会定期全量同步。”' },
    world: { kind: 'plain' },
    waits: { event: 'repl.fullresync' },
    waitsS: 40,
    isTrue: { event: 'repl.fullresync' },
    after: {
      en: 'No full sync ran in 40 s. Replicas run one at startup, then receive each write.',
      zh: '40 s 内没有全量同步。从节点只在启动时全量同步，之后只接收新写入。',
    },
    feedback: {
      true: {
        en: 'Snapshots on disk are periodic, but replication is a continuous stream. A full sync runs only when a replica cannot resume it.',
        zh: '磁盘快照是定期保存的，复制却是连续的数据流。只有从节点无法续传时，才会全量同步。',
      },
    },
  },
  {
    shows: ['A', 'A/1', 'A/2', 'lag'],
    answer: 'cluster-priority',
    claim: { en: '“Cluster ignores replica priority.”', zh: '“集群会忽略从节点优先级。”' },
    world: { replicas: 2 },
    script: ['7 A/2> CONFIG SET replica-priority 1', '8 cut A from A/2', '9.5 kill A'],
    waits: { event: 'failover.won' },
    waitsS: 20,
    isTrue: { event: 'failover.won', node: 'A/1' },
    after: {
      en: 'A/1 is elected because its data is newer. The better priority of A/2 does not count.',
      zh: 'A/1 当选，因为它的数据较新。A/2 的优先级更高，但不起作用。',
    },
    feedback: {
      false: {
        en: 'replica-priority exists on every node, but only Sentinel reads it. Cluster ranks replicas by replication offset.',
        zh: '每个节点都有 replica-priority，但只有哨兵读取它。集群按复制偏移量给从节点排名。',
      },
    },
  },
  {
    shows: ['opinions'],
    answer: 'one-sentinel',
    claim: { en: '“One Sentinel is enough for a failover.”', zh: '“一个哨兵就能完成故障转移。”' },
    world: { kind: 'watched' },
    commands: ['cut S1 from A'],
    waits: { event: 'sentinel.event', facts: { event: '+switch-master' } },
    waitsS: 8,
    isTrue: { event: 'sentinel.event', facts: { event: '+switch-master' } },
    after: {
      en: 'Only S1 marks A as down, so no failover starts. Here, two Sentinels must agree.',
      zh: '只有 S1 判定 A 下线，没有故障转移：这里需要两个哨兵同意。',
    },
    feedback: {
      true: {
        en: 'One leader runs the failover, but only after a quorum has agreed that the master is down and a majority has elected it.',
        zh: '故障转移确实由一个领导者执行，但要先有法定人数的哨兵判定下线，再由多数哨兵选出它。',
      },
    },
  },
  {
    shows: ['opinions'],
    answer: 'sentinel-raft',
    claim: {
      en: '“Sentinels run Raft: a majority approves every decision.”',
      zh: '“哨兵使用 Raft：每个决定都经多数同意。”',
    },
    world: { kind: 'watched' },
    commands: ['kill A'],
    first: {
      waits: { event: 'sentinel.event', facts: { event: '+elected-leader' } },
      text: {
        en: 'The Sentinels have elected a leader. What if they cannot reach each other now?',
        zh: '哨兵选出了一个领导者。如果这时它们彼此连不上呢？',
      },
      actions: [
        {
          text: { en: 'Partition them', zh: '隔离各哨兵' },
          commands: ['cut S1 from S2, S3', 'cut S2 from S3'],
          solves: true,
        },
      ],
    },
    waits: { event: 'sentinel.event', facts: { event: '+switch-master' } },
    waitsS: 10,
    isTrue: { not: { event: 'sentinel.event', facts: { event: '+switch-master' } } },
    after: {
      en: 'The leader promoted a replica alone. Sentinels vote on a leader, not on its actions.',
      zh: '领导者独自提升了一个从节点：其他哨兵只选举领导者，不对其操作投票。',
    },
    feedback: {
      true: {
        en: 'Only the leader election resembles Raft. Sentinels have no replicated log, so the leader’s steps need no approval.',
        zh: '只有领导者选举与 Raft 相似。哨兵没有复制日志，领导者的操作不需要批准。',
      },
    },
  },
  {
    shows: ['A', 'A/1', 'keys'],
    answer: 'consistency',
    claim: { en: '“With a replica, no write is ever lost.”', zh: '“有从节点就不会丢写入。”' },
    world: { replicas: 1 },
    script: [`6 A> ${OPEN_ORDER}`, '7 delay replication by 500 ms', `7.9 A> ${PAID_ORDER}`],
    commands: ['kill A'],
    waits: { metric: 'lostWrites', atLeast: 1 },
    waitsS: 10,
    isTrue: { metric: 'lostWrites', atMost: 0 },
    after: {
      en: '{lostWrites} writes are lost: A replied OK before its replica received them.',
      zh: '{lostWrites} 次写入丢失：从节点收到之前，A 就返回了 OK。',
    },
    feedback: {
      true: {
        en: 'A replica protects only the writes that have reached it, and the master does not wait for that before it replies.',
        zh: '从节点只能保护已经收到的写入，而主节点回复之前并不等待从节点。',
      },
    },
  },
  {
    shows: ['A', 'A/1', 'keys'],
    answer: 'empty-master',
    claim: {
      en: '“A master that restarts too soon can wipe its replica.”',
      zh: '“主节点重启太快，会清空从节点。”',
    },
    script: [`6 A> ${PAID_ORDER}`, '8 kill A', '8.5 restart A'],
    waits: { metric: 'lostWrites', atLeast: 100 },
    waitsS: 5,
    isTrue: { metric: 'lostWrites', atLeast: 100 },
    after: {
      en: 'True. A came back empty, and A/1 replicates from A: {lostWrites} writes are lost.',
      zh: '确实：A 重启后没有数据，A/1 又从 A 复制，{lostWrites} 次写入丢失。',
    },
    feedback: {
      false: {
        en: 'A replica does not check whether its own data is better. It follows its master, even one that comes back empty.',
        zh: '从节点不会判断自己的数据是否更完整，它总是跟随主节点，哪怕主节点重启后是空的。',
      },
    },
  },
  {
    shows: ['clients', 'keys'],
    answer: 'eviction',
    claim: {
      en: '“By default, a full server evicts old keys.”',
      zh: '“内存满了，默认会淘汰旧键。”',
    },
    world: {
      masters: 1,
      replicas: 0,
      config: { maxmemory: '4mb' },
      workload: { readPercent: 0, keySpace: 2_000, valueBytes: 2_000 },
    },
    waits: { event: 'client.failing' },
    waitsS: 20,
    isTrue: { not: { event: 'client.failing', facts: { error: 'OOM' } } },
    after: {
      en: 'By default, Redis rejects writes and evicts nothing.',
      zh: 'Redis 默认拒绝写入，不淘汰任何键。',
    },
    feedback: {
      true: {
        en: 'Caches are often configured to evict keys, but the default maxmemory-policy is noeviction.',
        zh: '用作缓存时常会配置淘汰策略，但 maxmemory-policy 默认是 noeviction。',
      },
    },
  },
  {
    shows: ['A', 'B', 'C', 'console', 'keys'],
    answer: 'forwarding',
    claim: { en: '“A client may ask any node.”', zh: '“客户端可以访问任意节点。”' },
    commands: ['A> -c SET user:1 x'],
    waits: { reply: '*', like: 'OK' },
    waitsS: 1,
    isTrue: { reply: '*', like: 'OK' },
    after: {
      en: 'True. Any node redirects the client to the key’s owner.',
      zh: '确实：任意节点都会把客户端重定向到键所在的节点。',
    },
    feedback: {
      false: {
        en: 'The client does not have to know the owner. Every node has the whole slot map, and its redirect names the right node.',
        zh: '客户端不必事先知道键在哪里。每个节点都有完整的槽位映射，重定向会指出正确的节点。',
      },
    },
  },
];

function stepsOf({
  claim,
  world = {},
  script = [],
  commands,
  first,
  shows,
  waits,
  waitsS,
  isTrue,
  after,
  feedback,
}: Myth): readonly Step[] {
  const options = [
    {
      text: { en: 'true', zh: '对' },
      isTrue,
      ...('true' in feedback && { feedback: feedback.true }),
    },
    {
      text: { en: 'false', zh: '错' },
      isTrue: { not: isTrue },
      ...('false' in feedback && { feedback: feedback.false }),
    },
  ];
  const actions = commands && [
    { text: { en: 'Try it', zh: '试一试' }, commands, solves: true as const },
  ];
  const question = { en: 'Is this true?', zh: '是这样吗？' };
  return [
    {
      again: script,
      shows,
      world,
      text: claim,
      prediction: { question, options },
      ...(actions && { actions }),
    },
    ...(first ? [first] : []),
    { waits, waitsS, reveals: true, text: after },
  ];
}

export const MYTHS_LESSON: Lesson = {
  name: 'myths',
  title: { en: 'Which common beliefs are true?', zh: '哪些“常识”是对的？' },
  world: {},
  opensAtS: 8,
  steps: [
    {
      shows: ['slots'],
      text: {
        en: 'Here are twelve claims about Redis. Predict whether each is true; a run then tests it.',
        zh: '关于 Redis 的十二种说法。先判断对错，再通过模拟验证。',
      },
    },
    ...MYTHS.flatMap(stepsOf),
  ],
  knows: {
    en: 'You can test common assumptions: a simulation takes only seconds.',
    zh: '常见的说法都可以验证：模拟一次只需几秒。',
  },
  goal: { reply: '*', like: 'OK' },
  idle: { metric: 'shardsWithLastCommandOk', atLeast: 3 },
};
