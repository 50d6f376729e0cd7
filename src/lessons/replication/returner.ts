import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const RETURNER: Lesson = {
  name: 'returner',
  title: { en: 'What is sent again after a cut?', zh: '断线之后要重传什么？' },
  world: {
    kind: 'plain',
    replicas: 1,
    config: { 'repl-timeout': '3', 'repl-backlog-size': '16kb' },
  },
  opensAtS: 6,
  steps: [
    {
      says: { en: 'A/1 will lose its master for five seconds.', zh: 'A/1 将与主节点断开五秒。' },
      bet: {
        asks: { en: 'What is sent to it afterwards?', zh: '之后要传给它什么？' },
        options: [
          { says: { en: 'everything', zh: '全部' }, isTrue: { event: 'repl.fullresync' } },
          { says: { en: 'what it missed', zh: '错过的部分' }, isTrue: { event: 'repl.continue' } },
        ],
      },
      acts: [
        {
          says: { en: 'Cut the line', zh: '切断线路' },
          does: ['cut A from A/1'],
          script: ['11 heal'],
          solves: true,
        },
      ],
    },
    {
      waits: { event: 'repl.lost' },
      says: {
        en: 'A keeps the last {backlog} of its stream in memory: the backlog.',
        zh: 'A 在内存里留着最近 {backlog} 的命令流：复制积压缓冲区。',
      },
    },
    {
      waits: { event: 'repl.fullresync' },
      reveals: true,
      says: {
        en: 'A/1 asks for byte {offset}, but the backlog begins later: A sends everything.',
        zh: 'A/1 要从第 {offset} 字节继续，缓冲区里却已没有：A 全部重传。',
      },
    },
    {
      again: ['6 cut A from A/1', '11 heal'],
      look: 'console',
      says: {
        en: 'The same cut has just begun. Change one setting at A.',
        zh: '同样的断线刚刚开始。在 A 上改一个设置。',
      },
      acts: [
        {
          says: { en: 'repl-timeout 60', zh: 'repl-timeout 60' },
          does: ['A> CONFIG SET repl-timeout 60'],
        },
        {
          says: { en: 'repl-backlog-size 256kb', zh: 'repl-backlog-size 256kb' },
          does: ['A> CONFIG SET repl-backlog-size 262144'],
          solves: true,
        },
        {
          says: { en: 'maxmemory 1gb', zh: 'maxmemory 1gb' },
          does: ['A> CONFIG SET maxmemory 1073741824'],
        },
      ],
    },
    {
      waits: { event: 'repl.continue' },
      waitsS: 15,
      says: {
        en: '+CONTINUE: A sends only the {bytes} that A/1 missed.',
        zh: '+CONTINUE：A 只补发 A/1 错过的 {bytes}。',
      },
      orElse: { en: 'No: everything was sent once more.', zh: '不行：又全部重传了一次。' },
    },
  ],
  knows: {
    en: 'A copy gets only what it missed, as long as that still fits into the backlog. Else it gets everything.',
    zh: '只要错过的内容还在积压缓冲区里，副本就只补这部分；否则全部重传。',
  },
  goal: { event: 'repl.continue' },
  idle: { not: { event: 'repl.fullresync' } },
};
