import type { Claim } from '../../protocol/claims/Claim.ts';
import type { Lesson, LessonWorld, Step } from '../../formats/lessons/Lesson.ts';
import type { LocalizedText } from '../../protocol/LocalizedText.ts';

/** A common assumption about Redis, and the run that tests whether it is true. */
interface Myth {
  readonly claim: LocalizedText;
  readonly world?: LessonWorld;
  /** Faults that occur automatically, with their times in seconds. */
  readonly script?: readonly string[];
  readonly commands?: readonly string[];
  /** An optional preparatory step that comes before the myth is tested. */
  readonly first?: Step;
  readonly look?: Step['look'];
  /** The myth is evaluated when this condition becomes true, or after `waitsS` seconds. */
  readonly waits: Claim;
  readonly waitsS: number;
  /** The condition under which the myth is true. */
  readonly isTrue: Claim;
  readonly after: LocalizedText;
}

const MYTHS: readonly Myth[] = [
  {
    claim: {
      en: '“Nodes forward requests to the key’s owner.”',
      zh: '“节点会把请求转发给键所在的节点。”',
    },
    commands: ['A> GET user:1'],
    waits: { reply: 'A', like: ' ' },
    waitsS: 1,
    isTrue: { not: { reply: 'A', like: 'MOVED' } },
    look: 'console',
    after: {
      en: 'A only redirects, and the client must ask the owner: {reply}.',
      zh: 'A 只返回重定向，客户端要自己去访问：{reply}。',
    },
  },
  {
    claim: { en: '“A node has about 800 slots.”', zh: '“每个节点大约有 800 个槽。”' },
    waits: { figure: 'share', atLeast: 1 },
    waitsS: 1,
    isTrue: { figure: 'share', atLeast: 700, atMost: 900 },
    look: 'slots',
    after: {
      en: 'There are 16384 slots, {share} per master here. It takes 20 masters to get about 800 each.',
      zh: '16384 个槽，每个主节点 {share} 个；20 个主节点才约 800。',
    },
  },
  {
    claim: {
      en: '“A replica accepts writes when its master cannot.”',
      zh: '“主节点不可用时，副本会接受写入。”',
    },
    world: { kind: 'plain' },
    commands: ['kill A', 'A/1> SET user:1 x'],
    waits: { reply: 'A/1', like: ' ' },
    waitsS: 1,
    isTrue: { reply: 'A/1', like: 'OK' },
    look: 'console',
    after: {
      en: 'A is down, and A/1 still rejects the write: READONLY.',
      zh: 'A 已宕机，A/1 仍然拒绝写入：READONLY。',
    },
  },
  {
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
      zh: 'A 已宕机 20 秒，没有副本接替：必须手动提升。',
    },
  },
  {
    claim: { en: '“Replicas run a full sync periodically.”', zh: '“副本会定期全量同步。”' },
    world: { kind: 'plain' },
    waits: { event: 'repl.fullresync' },
    waitsS: 40,
    isTrue: { event: 'repl.fullresync' },
    look: 'replication',
    after: {
      en: 'No full sync ran in 40 s. Replicas run one at startup, then receive each write.',
      zh: '40 秒内没有全量同步。副本只在启动时全量同步，之后只接收新写入。',
    },
  },
  {
    claim: { en: '“Cluster elects by priority.”', zh: '“集群按优先级选举主节点。”' },
    world: { replicas: 2 },
    script: ['7 A/2> CONFIG SET replica-priority 1', '8 cut A from A/2', '9.5 kill A'],
    waits: { event: 'failover.won' },
    waitsS: 20,
    isTrue: { event: 'failover.won', node: 'A/2' },
    after: {
      en: 'A/1 is elected because its data is newer. The better priority of A/2 does not count.',
      zh: 'A/1 当选，因为它的数据较新。A/2 的优先级更高，但不起作用。',
    },
  },
  {
    claim: { en: '“One Sentinel is enough for a failover.”', zh: '“一个哨兵就能完成故障转移。”' },
    world: { kind: 'watched' },
    commands: ['cut S1 from A'],
    waits: { event: 'sentinel.event', facts: { event: '+switch-master' } },
    waitsS: 8,
    isTrue: { event: 'sentinel.event', facts: { event: '+switch-master' } },
    look: 'sentinels',
    after: {
      en: 'Only S1 marks A as down, so no failover starts. Here, two Sentinels must agree.',
      zh: '只有 S1 判定 A 下线，没有故障转移：这里需要两个哨兵同意。',
    },
  },
  {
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
      en: 'The leader finished the failover alone. Sentinels vote on a leader, not on its actions.',
      zh: '领导者独自完成了故障转移：其他哨兵只选举领导者，不对其操作投票。',
    },
  },
  {
    claim: { en: '“With a replica, no write is ever lost.”', zh: '“有副本就不会丢写入。”' },
    world: { replicas: 1 },
    script: ['7 lose 60 % from A to A/1'],
    commands: ['kill A'],
    waits: { figure: 'lost', atLeast: 1 },
    waitsS: 10,
    isTrue: { figure: 'lost', atMost: 0 },
    after: {
      en: '{lost} writes are lost: A replied OK before its replica received them.',
      zh: '{lost} 次写入丢失：副本收到之前，A 就返回了 OK。',
    },
  },
  {
    claim: {
      en: '“A master that restarts too soon can wipe its replica.”',
      zh: '“主节点重启太快，会清空副本。”',
    },
    script: ['8 kill A', '8.5 restart A'],
    waits: { figure: 'lost', atLeast: 100 },
    waitsS: 5,
    isTrue: { figure: 'lost', atLeast: 100 },
    after: {
      en: 'True. A came back empty, and A/1 replicates from A: {lost} writes are lost.',
      zh: '确实：A 重启后没有数据，A/1 又从 A 复制，{lost} 次写入丢失。',
    },
  },
  {
    claim: {
      en: '“Redis may reject writes when memory is full.”',
      zh: '“内存满了，Redis 可能拒绝写入。”',
    },
    world: {
      masters: 1,
      replicas: 0,
      config: { maxmemory: '4mb' },
      workload: { readPercent: 0, keySpace: 2_000, valueBytes: 2_000 },
    },
    waits: { event: 'client.failing' },
    waitsS: 20,
    isTrue: { event: 'client.failing', facts: { error: 'OOM' } },
    after: {
      en: 'True. By default, Redis rejects writes and evicts nothing.',
      zh: '确实：Redis 默认拒绝写入，不淘汰任何键。',
    },
  },
  {
    claim: { en: '“A client may ask any node.”', zh: '“客户端可以访问任意节点。”' },
    commands: ['A> -c SET user:1 x'],
    waits: { reply: '*', like: 'OK' },
    waitsS: 1,
    isTrue: { reply: '*', like: 'OK' },
    look: 'console',
    after: {
      en: 'True. Any node redirects the client to the key’s owner.',
      zh: '确实：任意节点都会把客户端重定向到键所在的节点。',
    },
  },
];

function stepsOf({
  claim,
  world = {},
  script = [],
  commands,
  first,
  look,
  waits,
  waitsS,
  isTrue,
  after,
}: Myth): readonly Step[] {
  const options = [
    { text: { en: 'true', zh: '对' }, isTrue },
    { text: { en: 'false', zh: '错' }, isTrue: { not: isTrue } },
  ];
  const actions = commands && [
    { text: { en: 'Try it', zh: '试一试' }, commands, solves: true as const },
  ];
  const question = { en: 'Is this true?', zh: '是这样吗？' };
  return [
    {
      again: script,
      world,
      text: claim,
      prediction: { question, options },
      ...(actions && { actions }),
    },
    ...(first ? [first] : []),
    { waits, waitsS, reveals: true, text: after, ...(look && { look }) },
  ];
}

export const MYTHS_LESSON: Lesson = {
  name: 'myths',
  title: { en: 'Which common beliefs are true?', zh: '哪些“常识”是对的？' },
  world: {},
  opensAtS: 8,
  steps: [
    {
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
  idle: { figure: 'served', atLeast: 3 },
};
