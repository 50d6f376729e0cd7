import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const SWITCH_OVER: Lesson = {
  name: 'switch',
  title: { en: 'How does one change masters on purpose?', zh: '怎样有计划地换主？' },
  world: { kind: 'plain' },
  opensAtS: 8,
  steps: [
    {
      says: {
        en: 'A needs a new disk. A/1 is promoted, and a second later A is told.',
        zh: 'A 要换磁盘。先提升 A/1，一秒后才通知 A。',
      },
      bet: {
        asks: { en: 'Nothing breaks. What is lost?', zh: '没有故障。会丢什么？' },
        options: [
          { says: { en: 'nothing', zh: '什么也不丢' }, isTrue: { figure: 'lost', atMost: 0 } },
          {
            says: { en: 'that second', zh: '那一秒的写入' },
            isTrue: { figure: 'lost', atLeast: 1, atMost: 400 },
          },
          { says: { en: 'everything', zh: '全部' }, isTrue: { figure: 'lost', atLeast: 401 } },
        ],
      },
      acts: [
        {
          says: { en: 'Promote A/1', zh: '提升 A/1' },
          does: ['A/1> REPLICAOF NO ONE'],
          solves: true,
        },
      ],
    },
    {
      waitsS: 1,
      says: {
        en: 'For a second A/1 has been a master, too. The clients still write to A.',
        zh: 'A/1 当主节点已经一秒了，客户端却还在写 A。',
      },
      acts: [
        {
          says: { en: 'Tell A and A/2 to copy A/1', zh: '让 A 和 A/2 复制 A/1' },
          does: ['A> REPLICAOF 10.0.0.2 7001', 'A/2> REPLICAOF 10.0.0.2 7001'],
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      reveals: true,
      says: {
        en: 'A copies A/1 now: the {lost} writes of that second are gone, and nothing was broken.',
        zh: 'A 现在复制 A/1：那一秒的 {lost} 次写入没了，虽然什么都没坏。',
      },
    },
    {
      again: [],
      says: { en: 'Change them again, and lose nothing.', zh: '再换一次，一次写入都别丢。' },
      acts: [
        {
          says: { en: 'promote, tell A after 0.1 s', zh: '先提升，0.1 秒后通知 A' },
          does: ['A/1> REPLICAOF NO ONE'],
          script: ['8.1 A> REPLICAOF 10.0.0.2 7001', '8.1 A/2> REPLICAOF 10.0.0.2 7001'],
        },
        {
          says: { en: 'tell A first, then promote', zh: '先通知 A，再提升' },
          does: ['A> REPLICAOF 10.0.0.2 7001'],
          script: ['8.5 A/1> REPLICAOF NO ONE', '8.5 A/2> REPLICAOF 10.0.0.2 7001'],
        },
        {
          says: { en: 'stop the writes first', zh: '先停住写入' },
          does: ['A> CLIENT PAUSE 3000 WRITE'],
          script: [
            '8.1 A/1> REPLICAOF NO ONE',
            '8.1 A> REPLICAOF 10.0.0.2 7001',
            '8.1 A/2> REPLICAOF 10.0.0.2 7001',
            '8.1 A> CLIENT UNPAUSE',
          ],
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      waitsS: 12,
      says: { en: '{lost} writes are gone again.', zh: '又有 {lost} 次写入没了。' },
      orElse: {
        en: 'Nothing is lost: A refused writes (READONLY) until its clients turned to A/1.',
        zh: '一次没丢：客户端转向 A/1 之前，A 拒绝了写入（READONLY）。',
      },
    },
  ],
  knows: {
    en: 'Before a planned switch the master has to stop taking writes, so that its copy can catch up.',
    zh: '有计划地换主之前，主节点要先暂停写入，让副本追上来。',
  },
  goal: {
    all: [
      { figure: 'lost', atMost: 0 },
      { figure: 'acked', atLeast: 2_800 },
    ],
  },
  idle: { figure: 'lost', atMost: 0 },
};
