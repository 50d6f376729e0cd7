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
          en: 'Does the replica have every acknowledged write?',
          zh: '已确认的写入，副本都有吗？',
        },
        options: [
          { text: { en: 'yes', zh: '都有' }, isTrue: { figure: 'lost', atMost: 0 } },
          { text: { en: 'no', zh: '不都有' }, isTrue: { figure: 'lost', atLeast: 1 } },
        ],
      },
      actions: [{ text: { en: 'Kill A', zh: '终止 A' }, commands: ['kill A'], solves: true }],
    },
    {
      text: {
        en: 'A is down. Its replica had not caught up yet: this gap is called replication lag.',
        zh: 'A 已宕机，而副本还没追上 A。这个差距叫复制延迟。',
      },
    },
    {
      waits: { event: 'failover.won' },
      text: {
        en: 'A/1 is elected, with only the data it had received.',
        zh: 'A/1 当选，但它只有此前已收到的数据。',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      reveals: true,
      text: {
        en: '{lost} acknowledged writes are lost: A replies OK first and replicates afterwards.',
        zh: '{lost} 次已确认的写入丢失：A 先返回 OK，之后才复制。',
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
