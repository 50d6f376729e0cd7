import type { Lesson } from '../../formats/lessons/Lesson.ts';

const CONGESTED = '7 lose 60 % from A to A/1';

export const LAST_WRITES: Lesson = {
  name: 'last-writes',
  title: { en: 'Does OK mean "copied"?', zh: 'OK 就代表已复制吗？' },
  world: {},
  script: [CONGESTED],
  opensAtS: 8,
  steps: [
    {
      says: {
        en: 'The line to the copy is congested. A answers as fast as ever.',
        zh: '通往副本的网络拥塞，A 照样很快答复。',
      },
      bet: {
        asks: {
          en: 'Has the copy every write that got an OK?',
          zh: '得到 OK 的写入，副本都有吗？',
        },
        options: [
          { says: { en: 'yes', zh: '都有' }, isTrue: { figure: 'lost', atMost: 0 } },
          { says: { en: 'no', zh: '不都有' }, isTrue: { figure: 'lost', atLeast: 1 } },
        ],
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      says: {
        en: 'A is dead. It had no time to send again what got lost on the way.',
        zh: 'A 已死，没来得及重传路上丢掉的部分。',
      },
    },
    {
      waits: { event: 'failover.won' },
      says: {
        en: 'A/1 is elected, with as much data as it had got.',
        zh: 'A/1 当选，带着它已收到的数据。',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      reveals: true,
      says: {
        en: '{lost} writes are gone, though A said OK to them: it answers first and copies later.',
        zh: '{lost} 次写入没了，虽然得到过 OK：A 先答复，后复制。',
      },
    },
    {
      again: [CONGESTED],
      says: { en: 'Once more. What would have kept them?', zh: '再来一次。怎样才能留住它们？' },
      acts: [
        {
          says: { en: 'a bigger backlog', zh: '更大的积压缓冲区' },
          world: { config: { 'repl-backlog-size': '100mb' } },
          does: ['kill A'],
        },
        {
          says: { en: 'a second copy', zh: '第二个副本' },
          world: { replicas: 2 },
          does: ['kill A'],
          solves: true,
        },
        {
          says: { en: 'a shorter time-out', zh: '更短的超时' },
          world: { config: { 'cluster-node-timeout': '1000' } },
          does: ['kill A'],
        },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      waitsS: 12,
      says: { en: '{lost} writes are gone again.', zh: '又有 {lost} 次写入没了。' },
      orElse: {
        en: 'Nothing is lost: the copy that has more is elected.',
        zh: '一次没丢：数据更全的副本当选。',
      },
    },
  ],
  knows: {
    en: 'OK means that the master has it. It answers first and copies later.',
    zh: 'OK 只代表主节点有了。它先回答，后复制。',
  },
  goal: {
    all: [
      { figure: 'replaced', atLeast: 1 },
      { figure: 'lost', atMost: 0 },
    ],
  },
  idle: { figure: 'lost', atMost: 0 },
};
