import type { Lesson } from '../../formats/lessons/Lesson.ts';

const CONGESTED = '7 lose 60 % from A to A/1';

export const LAST_WRITES: Lesson = {
  name: 'last-writes',
  title: { en: 'Does OK mean “replicated”?', zh: '返回 OK 就代表已复制吗？' },
  world: {},
  script: [CONGESTED],
  opensAtS: 8,
  steps: [
    {
      text: {
        en: 'The link to the replica is congested. A replies as fast as ever.',
        zh: 'A 到副本的链路拥塞了，但 A 的响应和平时一样快。',
      },
      prediction: {
        question: {
          en: 'If A crashes, can an acknowledged write be lost?',
          zh: 'A 宕机后，已确认的写入会丢失吗？',
        },
        options: [
          { text: { en: 'yes', zh: '会' }, isTrue: { figure: 'lost', atLeast: 1 } },
          {
            text: { en: 'no', zh: '不会' },
            isTrue: { figure: 'lost', atMost: 0 },
            feedback: {
              en: 'A does not wait for its replica before it replies OK, so the writes that were still on their way are lost with A.',
              zh: 'A 返回 OK 之前不等待副本，所以还在路上的写入会随 A 一起丢失。',
            },
          },
        ],
      },
      actions: [{ text: { en: 'Kill A', zh: '终止 A' }, commands: ['kill A'], solves: true }],
    },
    {
      text: {
        en: 'A is down. The other masters will detect the failure and hold an election.',
        zh: 'A 已宕机。其他主节点将发现故障并进行选举。',
      },
    },
    {
      waits: { event: 'failover.won' },
      text: {
        en: 'A/1 is elected. Compare its data with the writes that A acknowledged.',
        zh: 'A/1 当选。请对比它的数据和 A 确认过的写入。',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      reveals: true,
      text: {
        en: '{lost} acknowledged writes are lost: A/1 was behind A. This gap is called replication lag.',
        zh: '{lost} 次已确认的写入丢失：A/1 落后于 A，这个差距叫复制延迟。',
      },
    },
    {
      again: [CONGESTED],
      text: {
        en: 'Try again. What would have saved them?',
        zh: '再来一次。怎样才能保住这些写入？',
      },
      actions: [
        {
          text: { en: 'a bigger backlog', zh: '更大的积压缓冲区' },
          world: { config: { 'repl-backlog-size': '100mb' } },
          commands: ['kill A'],
        },
        {
          text: { en: 'a second replica', zh: '第二个副本' },
          world: { replicas: 2 },
          commands: ['kill A'],
          solves: true,
        },
        {
          text: { en: 'a shorter timeout', zh: '更短的超时' },
          world: { config: { 'cluster-node-timeout': '1000' } },
          commands: ['kill A'],
        },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      waitsS: 12,
      text: { en: '{lost} writes are lost again.', zh: '又有 {lost} 次写入丢失。' },
      orElse: {
        en: 'No writes are lost: the replica with more data is elected.',
        zh: '没有写入丢失：数据更全的副本当选。',
      },
    },
  ],
  knows: {
    en: 'OK means only that the master has the write. Replication is asynchronous.',
    zh: 'OK 只代表主节点已执行写入。主从复制是异步的。',
  },
  goal: {
    all: [
      { figure: 'replaced', atLeast: 1 },
      { figure: 'lost', atMost: 0 },
    ],
  },
  idle: { figure: 'lost', atMost: 0 },
};
