import type { Lesson } from '../../formats/lessons/Lesson.ts';

const FAILS = ['11.5 power off A', '12 power on A'] as const;

export const LOG: Lesson = {
  name: 'log',
  title: { en: 'What does the append-only log save?', zh: 'AOF 能救回什么？' },
  world: {
    kind: 'plain',
    replicas: 0,
    config: { appendonly: 'yes', appendfsync: 'everysec', save: '' },
  },
  opensAtS: 8,
  steps: [
    {
      look: 'disk',
      says: {
        en: 'Each write goes into a log, which is flushed to disk once a second.',
        zh: '每次写入都记入日志，每秒落盘一次。',
      },
      bet: {
        asks: { en: 'Which loses more?', zh: '哪种情况丢得更多？' },
        options: [
          { says: { en: 'kill -9', zh: 'kill -9' }, isTrue: { figure: 'lost', atMost: -1 } },
          { says: { en: 'a power cut', zh: '断电' }, isTrue: { figure: 'lost', atLeast: 1 } },
          { says: { en: 'both the same', zh: '一样多' }, isTrue: { figure: 'lost', atMost: 0 } },
        ],
      },
      acts: [
        {
          says: { en: 'kill -9, then start it again', zh: 'kill -9，再启动' },
          does: ['kill A'],
          script: ['8.5 restart A'],
          solves: true,
        },
      ],
    },
    {
      // Long enough after the last flush that there is something to lose.
      waits: { all: [{ event: 'client.recovered' }, { figure: 'elapsed', atLeast: 3_500_000 }] },
      look: 'disk',
      says: {
        en: 'Nothing is lost: only the process died, and the kernel kept what it had written.',
        zh: '一次没丢：只是进程死了，内核还留着它写过的内容。',
      },
      acts: [
        {
          says: { en: 'Cut the power, and start it again', zh: '断电，再启动' },
          does: ['power off A', 'power on A'],
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      reveals: true,
      look: 'disk',
      says: {
        en: 'Now the kernel lost its memory, too: {lost} writes since the last flush are gone.',
        zh: '这次内核的内存也没了：最近一次落盘之后的 {lost} 次写入没了。',
      },
    },
    {
      again: FAILS,
      look: 'disk',
      says: {
        en: 'The power will fail again. Lose nothing, and look at the price.',
        zh: '又要断电了。什么都不丢，再看看代价。',
      },
      acts: [
        {
          says: { en: 'appendfsync no', zh: 'appendfsync no' },
          does: ['A> CONFIG SET appendfsync no'],
        },
        {
          says: { en: 'appendfsync always', zh: 'appendfsync always' },
          does: ['A> CONFIG SET appendfsync always'],
          solves: true,
        },
      ],
    },
    {
      waitsS: 3,
      look: 'disk',
      says: {
        en: 'Half of all commands take longer than {latency} now. Next, the power fails.',
        zh: '现在一半的命令要花 {latency} 以上。接下来断电。',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      waitsS: 4,
      look: 'disk',
      says: { en: '{lost} writes are gone.', zh: '{lost} 次写入没了。' },
      orElse: {
        en: 'Nothing is lost: every write waited for the disk before its OK.',
        zh: '一次没丢：每次写入都先等磁盘，再答 OK。',
      },
    },
  ],
  knows: {
    en: 'The log outlives a killed process. It outlives a power cut only as far as it was flushed.',
    zh: '日志能挺过进程被杀；断电时，只有已刷盘的部分能留下。',
  },
  goal: { figure: 'lost', atMost: 0 },
  idle: { figure: 'lost', atMost: 0 },
};
