import type { Lesson } from '../../formats/lessons/Lesson.ts';

const LARGE_CLUSTER = {
  clients: 200,
  ratePerSecond: 0,
  readPercent: 90,
  keySpace: 1,
} as const;

export const ONE_KEY: Lesson = {
  name: 'one-key',
  title: { en: 'What helps with a hot key?', zh: '遇到热点键怎么办？' },
  world: { replicas: 2, workload: LARGE_CLUSTER },
  opensAtS: 4,
  steps: [
    {
      shows: ['clients', 'keys'],
      text: {
        en: 'The trending list is one hot key. Its master handles {commandsPerSecond} commands a second.',
        zh: '热榜就是一个热点键。它的主节点每秒处理 {commandsPerSecond} 条命令。',
      },
      prediction: {
        question: {
          en: 'And with six masters instead of three?',
          zh: '如果把三个主节点换成六个呢？',
        },
        options: [
          {
            text: { en: 'the same', zh: '一样' },
            isTrue: { metric: 'commandsPerSecond', atMost: 149_999 },
          },
          {
            text: { en: 'twice as many', zh: '多一倍' },
            isTrue: { metric: 'commandsPerSecond', atLeast: 150_000 },
            feedback: {
              en: 'More masters spread different keys. One key is in one slot, so all its commands still go to one master.',
              zh: '增加主节点只能分散不同的键。一个键只在一个槽里，它的命令仍然全部发往同一个主节点。',
            },
          },
        ],
      },
      actions: [
        {
          text: { en: 'Use six masters', zh: '改用六个主节点' },
          world: { masters: 6, replicas: 1 },
          solves: true,
        },
      ],
    },
    {
      waitsS: 1.2,
      reveals: true,
      text: {
        en: 'Throughput stays at {commandsPerSecond} a second: one master owns the key, and the others are idle.',
        zh: '还是每秒 {commandsPerSecond} 条：一个键只属于一个主节点，其他主节点都空闲。',
      },
    },
    {
      again: [],
      text: {
        en: 'Exceed 200\u202f000 commands a second.',
        zh: '请把吞吐量提高到每秒 20 万条以上。',
      },
      actions: [
        {
          text: { en: 'twice as many clients', zh: '客户端加倍' },
          world: { masters: 3, replicas: 2, workload: { ...LARGE_CLUSTER, clients: 400 } },
        },
        {
          text: { en: 'read from replicas too', zh: '也从副本读取' },
          world: {
            masters: 3,
            replicas: 2,
            workload: { ...LARGE_CLUSTER, readFromReplicas: true },
          },
        },
        {
          text: { en: 'pipeline ten commands', zh: '管道批量发十条' },
          world: { masters: 3, replicas: 2, workload: { ...LARGE_CLUSTER, pipeline: 10 } },
          solves: true,
        },
      ],
    },
    {
      waits: { metric: 'commandsPerSecond', atLeast: 200_000 },
      // Wait 5 s, so that the clients have refreshed their list of replicas.
      waitsS: 5,
      text: {
        en: 'Throughput is now {commandsPerSecond} commands a second, with {staleReads} stale reads.',
        zh: '现在每秒 {commandsPerSecond} 条，有 {staleReads} 次读到了旧数据。',
      },
      orElse: {
        en: 'Throughput stays at {commandsPerSecond} a second: one master handles every command.',
        zh: '还是每秒 {commandsPerSecond} 条：全由一个主节点处理。',
      },
    },
  ],
  knows: {
    en: 'A key belongs to one master, however many masters there are.',
    zh: '主节点再多，一个键也只属于其中一个。',
  },
  goal: { metric: 'commandsPerSecond', atLeast: 200_000 },
  idle: { metric: 'commandsPerSecond', atMost: 150_000 },
};
