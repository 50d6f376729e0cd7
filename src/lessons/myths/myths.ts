import type { Claim } from '../../protocol/claims/Claim.ts';
import type { Lesson, LessonWorld, Said, Step } from '../../formats/lessons/Lesson.ts';

/** A thing that everybody says, and the run that decides it. */
interface Myth {
  readonly said: Said;
  readonly world?: LessonWorld;
  /** Deeds that happen by themselves, with their seconds. */
  readonly script?: readonly string[];
  readonly does?: readonly string[];
  /** Something has to happen before it can be decided. */
  readonly first?: Step;
  readonly look?: Step['look'];
  /** Looked at when it comes true, or after so many seconds. */
  readonly waits: Claim;
  readonly waitsS: number;
  /** Holds if people are right. */
  readonly isTrue: Claim;
  readonly after: Said;
}

const MYTHS: readonly Myth[] = [
  {
    said: { en: '“Nodes pass requests on to the owner.”', zh: '“节点会把请求转给主人。”' },
    does: ['A> GET user:1'],
    waits: { reply: 'A', like: ' ' },
    waitsS: 1,
    isTrue: { not: { reply: 'A', like: 'MOVED' } },
    look: 'console',
    after: {
      en: 'A only names the owner, and you ask there yourself: {reply}.',
      zh: 'A 只说归谁管，要你自己去问：{reply}。',
    },
  },
  {
    said: { en: '“A node has some 800 slots.”', zh: '“每个节点大约有 800 个槽。”' },
    waits: { figure: 'share', atLeast: 1 },
    waitsS: 1,
    isTrue: { figure: 'share', atLeast: 700, atMost: 900 },
    look: 'slots',
    after: {
      en: 'The masters share 16384 slots: here {share} each. With 20 masters it would be some 800.',
      zh: '共 16384 个槽，这里各 {share} 个；20 个主节点才约 800 个。',
    },
  },
  {
    said: {
      en: '“A replica takes writes when its master cannot.”',
      zh: '“主节点不行时，副本会接受写入。”',
    },
    world: { kind: 'plain' },
    does: ['kill A', 'A/1> SET user:1 x'],
    waits: { reply: 'A/1', like: ' ' },
    waitsS: 1,
    isTrue: { reply: 'A/1', like: 'OK' },
    look: 'console',
    after: {
      en: 'A is dead, and A/1 refuses the write all the same: READONLY.',
      zh: 'A 已死，A/1 照样拒绝写入：READONLY。',
    },
  },
  {
    said: { en: '“Plain replication elects a new master.”', zh: '“普通复制会选出新的主节点。”' },
    world: { kind: 'plain' },
    does: ['kill A'],
    waits: { event: 'role.master' },
    waitsS: 20,
    isTrue: { event: 'role.master' },
    after: {
      en: 'A is dead for 20 s already, and nobody replaces it: somebody has to do it by hand.',
      zh: 'A 已死 20 秒，没有谁来接替：必须有人动手。',
    },
  },
  {
    said: { en: '“Replicas copy everything now and then.”', zh: '“副本会定期全量复制。”' },
    world: { kind: 'plain' },
    waits: { event: 'repl.fullresync' },
    waitsS: 40,
    isTrue: { event: 'repl.fullresync' },
    look: 'replication',
    after: {
      en: 'Not once in 40 s. They copied everything when they started, and since then each write.',
      zh: '40 秒里一次也没有。它们启动时全量复制一次，之后只收每次写入。',
    },
  },
  {
    said: { en: '“Cluster elects by priority.”', zh: '“Cluster 按优先级选主。”' },
    world: { replicas: 2 },
    script: ['7 A/2> CONFIG SET replica-priority 1', '8 cut A from A/2', '9.5 kill A'],
    waits: { event: 'failover.won' },
    waitsS: 20,
    isTrue: { event: 'failover.won', node: 'A/2' },
    after: {
      en: 'A/1 is elected, for its newer data. The better priority of A/2 does not count.',
      zh: 'A/1 当选，因为它的数据更新。A/2 的优先级更高，却不算数。',
    },
  },
  {
    said: { en: '“One Sentinel is enough to replace a master.”', zh: '“一个哨兵就能换掉主节点。”' },
    world: { kind: 'watched' },
    does: ['cut S1 from A'],
    waits: { event: 'sentinel.event', facts: { event: '+switch-master' } },
    waitsS: 8,
    isTrue: { event: 'sentinel.event', facts: { event: '+switch-master' } },
    look: 'sentinels',
    after: {
      en: 'S1 alone finds A down, and nothing follows: here two Sentinels have to agree.',
      zh: '只有 S1 认为 A 下线，什么也没发生：这里要两个哨兵同意。',
    },
  },
  {
    said: {
      en: '“Sentinels run Raft: whatever they decide, a majority has agreed to.”',
      zh: '“哨兵运行 Raft：每个决定都经多数同意。”',
    },
    world: { kind: 'watched' },
    does: ['kill A'],
    first: {
      waits: { event: 'sentinel.event', facts: { event: '+elected-leader' } },
      says: {
        en: 'The Sentinels have voted for one to lead. What if they lose each other now?',
        zh: '哨兵们投票选出了一个领导者。如果它们这时彼此断开呢？',
      },
      acts: [
        {
          says: { en: 'Cut them apart', zh: '切断它们' },
          does: ['cut S1 from S2, S3', 'cut S2 from S3'],
          solves: true,
        },
      ],
    },
    waits: { event: 'sentinel.event', facts: { event: '+switch-master' } },
    waitsS: 10,
    isTrue: { not: { event: 'sentinel.event', facts: { event: '+switch-master' } } },
    after: {
      en: 'The leader replaced A all alone: the others voted for it, not for what it does.',
      zh: '领导者独自换掉了 A：其他哨兵只投票选它，不表决它做什么。',
    },
  },
  {
    said: { en: '“With a replica no write gets lost.”', zh: '“有副本就不会丢写入。”' },
    world: { replicas: 1 },
    script: ['7 lose 60 % from A to A/1'],
    does: ['kill A'],
    waits: { figure: 'lost', atLeast: 1 },
    waitsS: 10,
    isTrue: { figure: 'lost', atMost: 0 },
    after: {
      en: '{lost} writes are gone: A had said OK before its copy got them.',
      zh: '{lost} 次写入没了：副本收到之前，A 就答了 OK。',
    },
  },
  {
    said: {
      en: '“A master that restarts too soon can empty its copy.”',
      zh: '“主节点重启太快，会清空副本。”',
    },
    script: ['8 kill A', '8.5 restart A'],
    waits: { figure: 'lost', atLeast: 100 },
    waitsS: 5,
    isTrue: { figure: 'lost', atLeast: 100 },
    after: {
      en: 'So it is: A came back empty, and A/1 copies A. {lost} writes are gone.',
      zh: '确实：A 回来时是空的，而 A/1 复制 A。{lost} 次写入没了。',
    },
  },
  {
    said: { en: '“A full Redis may refuse to write.”', zh: '“内存满了，Redis 可能拒绝写入。”' },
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
      en: 'So it is: by default it refuses writes, and deletes nothing.',
      zh: '确实：它默认拒绝写入，什么也不删。',
    },
  },
  {
    said: { en: '“A client may ask any node.”', zh: '“客户端可以问任何节点。”' },
    does: ['A> -c SET user:1 x'],
    waits: { reply: '*', like: 'OK' },
    waitsS: 1,
    isTrue: { reply: '*', like: 'OK' },
    look: 'console',
    after: {
      en: 'So it is: whichever node it asks tells it where to go.',
      zh: '确实：问到哪个节点，哪个节点就告诉它该去哪里。',
    },
  },
];

function stepsOf({
  said,
  world = {},
  script = [],
  does,
  first,
  look,
  waits,
  waitsS,
  isTrue,
  after,
}: Myth): readonly Step[] {
  const options = [
    { says: { en: 'true', zh: '对' }, isTrue },
    { says: { en: 'false', zh: '错' }, isTrue: { not: isTrue } },
  ];
  const acts = does && [{ says: { en: 'Try it', zh: '试一试' }, does, solves: true as const }];
  const asks = { en: 'Is it so?', zh: '是这样吗？' };
  return [
    { again: script, world, says: said, bet: { asks, options }, ...(acts && { acts }) },
    ...(first ? [first] : []),
    { waits, waitsS, reveals: true, says: after, ...(look && { look }) },
  ];
}

export const MYTHS_LESSON: Lesson = {
  name: 'myths',
  title: { en: 'What does everybody know?', zh: '哪些“常识”是错的？' },
  world: {},
  opensAtS: 8,
  steps: [
    {
      says: {
        en: 'Twelve things that people say of Redis. Bet on each; the run strikes out what is false.',
        zh: '关于 Redis 的十二种说法。逐一下注，由运行结果划掉错的。',
      },
    },
    ...MYTHS.flatMap(stepsOf),
  ],
  knows: {
    en: 'What everybody says can be tried: a run takes seconds.',
    zh: '人人都说的话也可以验证：运行只需几秒。',
  },
  goal: { reply: '*', like: 'OK' },
  idle: { figure: 'served', atLeast: 3 },
};
