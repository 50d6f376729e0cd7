import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const DELAY: Lesson = {
  name: 'delay',
  title: {
    en: 'Why does a copy wait before it asks for votes?',
    zh: '副本为什么要先等一等，再请求投票？',
  },
  world: { replicas: 2 },
  opensAtS: 8,
  steps: [
    {
      says: {
        en: 'A has two copies with the same data. A will die, and they will hear that it has failed.',
        zh: 'A 有两个数据相同的副本。A 将死去，它们会听说 A 已失效。',
      },
      bet: {
        asks: { en: 'When do they ask for votes?', zh: '它们何时请求投票？' },
        options: [
          { says: { en: 'at once', zh: '立刻' }, isTrue: { figure: 'delay', atMost: 499_999 } },
          {
            says: { en: 'after 0.5 s or more', zh: '至少 0.5 秒之后' },
            isTrue: { figure: 'delay', atLeast: 500_000 },
          },
        ],
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      waits: { event: 'node.fail' },
      quickly: true,
      says: {
        en: 'The news sets out. A master that has not heard it yet would refuse its vote.',
        zh: '消息刚刚发出。还没听到消息的主节点会拒绝投票。',
      },
    },
    {
      waits: { event: 'failover.scheduled', times: 2 },
      reveals: true,
      says: {
        en: 'So a copy waits 500 ms for the news to arrive, and up to 500 ms more by chance: {delay}.',
        zh: '所以副本等 500 毫秒让消息传开，再随机多等至多 500 毫秒：{delay}。',
      },
    },
    {
      waits: { event: 'failover.won' },
      says: {
        en: 'Chance lets one ask first. Two at once might split the votes, and neither would win.',
        zh: '随机让一个先开口。两个同时请求可能分走选票，谁也赢不了。',
      },
    },
    {
      waits: { event: 'failover.denied' },
      waitsS: 2,
      says: {
        en: 'The other copy asks a moment later, and gets no vote: the masters have given theirs.',
        zh: '另一个副本晚了一步，没有得到选票：主节点已经投过了。',
      },
      orElse: {
        en: 'The other copy hears who has won, and never asks.',
        zh: '另一个副本听说已有胜者，就不再请求。',
      },
    },
  ],
  knows: {
    en: 'The fixed wait lets every master hear of the failure; the random one keeps copies from splitting the vote.',
    zh: '固定的等待让每个主节点都听到失效的消息；随机的等待避免副本分走选票。',
  },
  goal: { event: 'failover.won' },
  idle: { not: { event: 'failover.won' } },
};
