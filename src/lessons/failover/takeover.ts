import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const TAKEOVER: Lesson = {
  name: 'takeover',
  title: { en: 'Who takes over from a dead master?', zh: '主节点死了，谁来接班？' },
  world: {},
  opensAtS: 8,
  steps: [
    {
      says: {
        en: 'Three masters share all keys, sorted into 16384 slots. Each has a copy beside it.',
        zh: '三个主节点分管所有键，键分在 16384 个槽里。旁边各有一个副本。',
      },
      bet: {
        asks: { en: 'If A dies, who makes A/1 the master?', zh: 'A 死后，谁让 A/1 成为主节点？' },
        options: [
          { says: { en: 'A/1 itself', zh: 'A/1 自己' }, isTrue: { figure: 'votes', atMost: 0 } },
          { says: { en: 'its clients', zh: '客户端' }, isTrue: { event: 'failover.ordered' } },
          {
            says: { en: 'the other masters', zh: '其他主节点' },
            isTrue: { figure: 'votes', atLeast: 2 },
          },
        ],
      },
      acts: [
        {
          says: { en: 'Kill A', zh: '杀死 A' },
          does: ['kill A'],
          solves: true,
        },
      ],
    },
    {
      says: {
        en: 'A is dead. Nobody is told: each node finds out after {timeout} without an answer.',
        zh: 'A 已死，没人通知别人：各节点等 {timeout} 没有回答，才自己发现。',
      },
    },
    {
      waits: { event: 'node.pfail' },
      says: {
        en: 'Amber marks who suspects A. One is not enough: a majority of the masters must agree.',
        zh: '橙色表示怀疑 A。一个节点怀疑还不够，要多数主节点都同意。',
      },
    },
    {
      waits: { event: 'node.fail' },
      says: {
        en: 'Red: a majority agrees that A has failed. Once all have heard it, A/1 asks for votes.',
        zh: '红色：多数主节点认定 A 失效。等大家都听说了，A/1 就请求投票。',
      },
    },
    {
      waits: { event: 'failover.started' },
      says: {
        en: 'A/1 asks every master for its vote. Until it has won, all masters refuse commands.',
        zh: 'A/1 请每个主节点投票。在它当选之前，所有主节点都拒绝命令。',
      },
    },
    {
      waits: { event: 'failover.won' },
      reveals: true,
      says: {
        en: '{votes} of 3 masters agreed, within {vote}: A/1 is elected.',
        zh: '三个主节点中 {votes} 个同意，用时 {vote}：A/1 当选。',
      },
    },
    {
      waits: { figure: 'outage', atLeast: 0 },
      says: {
        en: 'Writes work again after {outage}. Nearly all of it was waiting.',
        zh: '{outage} 后写入恢复，几乎全部时间都在等待。',
      },
      acts: [
        { says: { en: 'Start A again', zh: '重新启动 A' }, does: ['restart A'], solves: true },
      ],
    },
    {
      waits: {
        all: [
          { event: 'repl.online', node: 'A/1' },
          { event: 'node.failCleared', times: 5 },
        ],
      },
      says: {
        en: 'A is back, hears that it was replaced, and copies A/1 from now on.',
        zh: 'A 回来了，得知自己已被接替，从此复制 A/1。',
      },
    },
  ],
  knows: {
    en: 'Nobody is in charge: a majority of the masters finds a master dead, and elects its copy.',
    zh: '没有谁说了算：多数主节点认定某个主节点已死，再选出它的副本。',
  },
  goal: {
    all: [
      { figure: 'replaced', atLeast: 1 },
      { figure: 'served', atLeast: 3 },
    ],
  },
  idle: {
    all: [
      { figure: 'replaced', atMost: 0 },
      { figure: 'served', atLeast: 3 },
    ],
  },
};
