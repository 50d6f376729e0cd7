import type { Lesson } from '../../formats/lessons/Lesson.ts';

const CROWD = {
  clients: 200,
  ratePerSecond: 0,
  readPercent: 90,
  keySpace: 1,
} as const;

export const ONE_KEY: Lesson = {
  name: 'one-key',
  title: { en: 'What helps when all want one key?', zh: '所有人都要同一个键，怎么办？' },
  world: { replicas: 2, workload: CROWD },
  opensAtS: 4,
  steps: [
    {
      says: {
        en: 'The trending list is one key. Its master answers {rate} commands a second.',
        zh: '热榜就是一个键。它的主节点每秒答 {rate} 条命令。',
      },
      bet: {
        asks: { en: 'And with six masters instead of three?', zh: '如果把三个主节点换成六个呢？' },
        options: [
          {
            says: { en: 'twice as much', zh: '多一倍' },
            isTrue: { figure: 'rate', atLeast: 150_000 },
          },
          { says: { en: 'the same', zh: '一样' }, isTrue: { figure: 'rate', atMost: 149_999 } },
        ],
      },
      acts: [
        {
          says: { en: 'Six masters', zh: '六个主节点' },
          world: { masters: 6, replicas: 1 },
          solves: true,
        },
      ],
    },
    {
      waitsS: 1.2,
      reveals: true,
      says: {
        en: 'Still {rate} a second: one key lives at one master, and the others have nothing to do.',
        zh: '还是每秒 {rate} 条：一个键只在一个主节点上，其他主节点无事可做。',
      },
    },
    {
      again: [],
      says: { en: 'Get past 200,000 a second.', zh: '突破每秒 20 万条。' },
      acts: [
        {
          says: { en: 'twice as many clients', zh: '客户端加倍' },
          world: { masters: 3, replicas: 2, workload: { ...CROWD, clients: 400 } },
        },
        {
          says: { en: 'read from the copies, too', zh: '也从副本读' },
          world: { masters: 3, replicas: 2, workload: { ...CROWD, readFromReplicas: true } },
        },
        {
          says: { en: 'ten commands at a time', zh: '一次发十条命令' },
          world: { masters: 3, replicas: 2, workload: { ...CROWD, pipeline: 10 } },
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'rate', atLeast: 200_000 },
      // By then clients have looked for copies once more.
      waitsS: 5,
      says: {
        en: 'Now it is {rate} a second, and {stale} answers were out of date.',
        zh: '现在每秒 {rate} 条，其中 {stale} 个答复是旧的。',
      },
      orElse: {
        en: 'Still {rate} a second: one master answers them all.',
        zh: '还是每秒 {rate} 条：全由一个主节点回答。',
      },
    },
  ],
  knows: {
    en: 'One key lives at one master, however many masters there are.',
    zh: '主节点再多，一个键也只住在其中一个上。',
  },
  goal: { figure: 'rate', atLeast: 200_000 },
  idle: { figure: 'rate', atMost: 150_000 },
};
