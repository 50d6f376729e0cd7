import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const NEWCOMER: Lesson = {
  name: 'newcomer',
  title: { en: 'What does a new copy cost?', zh: '新副本的代价是什么？' },
  world: {
    kind: 'plain',
    replicas: 1,
    config: { 'enable-debug-command': 'yes' },
    network: { bandwidthBps: 40_000_000 },
  },
  script: ['3 A> DEBUG POPULATE 300000 item 200', '8 kill A/1'],
  opensAtS: 9,
  steps: [
    {
      says: {
        en: 'A holds 300,000 keys. A/1 will start with an empty disk.',
        zh: 'A 有 30 万个键。A/1 将从空磁盘启动。',
      },
      bet: {
        asks: { en: 'What do A’s clients notice?', zh: 'A 的客户端会感觉到什么？' },
        options: [
          { says: { en: 'nothing', zh: '没有感觉' }, isTrue: { figure: 'rate', atLeast: 250 } },
          { says: { en: 'slowness', zh: '变慢' }, isTrue: { figure: 'rate', atMost: 249 } },
          {
            says: { en: 'refusals', zh: '被拒绝' },
            isTrue: { event: 'client.failing', facts: { error: 'LOADING' } },
          },
        ],
      },
      acts: [
        {
          says: { en: 'Start A/1', zh: '启动 A/1' },
          does: ['restart A/1 without files'],
          solves: true,
        },
      ],
    },
    {
      waits: { event: 'repl.psyncSent' },
      says: {
        en: 'A/1 asks A for everything: PSYNC ? -1 means “I have nothing”.',
        zh: 'A/1 向 A 要全部数据：PSYNC ? -1 的意思是“我什么都没有”。',
      },
    },
    {
      waits: { event: 'repl.saveStarted' },
      says: {
        en: 'A has started a child process, which sends a snapshot of this moment.',
        zh: 'A 启动了一个子进程，把这一刻的快照发过去。',
      },
    },
    {
      waits: { event: 'repl.saveEnded' },
      reveals: true,
      says: {
        en: 'The snapshot filled the line: clients got {rate} answers a second.',
        zh: '快照占满了网络：客户端每秒只得到 {rate} 个答复。',
      },
    },
    {
      waits: { event: 'repl.loaded' },
      says: {
        en: 'A/1 copies A now. It also gets what was written meanwhile, then each new write.',
        zh: 'A/1 现在复制 A，还会补上期间的写入，之后收到每次新写入。',
      },
    },
  ],
  knows: {
    en: 'A new copy begins with all of the data, and its master pays for sending it.',
    zh: '新副本从全部数据开始，发送的代价由主节点承担。',
  },
  goal: { event: 'repl.loaded', node: 'A/1' },
  idle: { not: { event: 'repl.loaded' } },
};
