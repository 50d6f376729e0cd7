import type { Lesson } from '../../formats/lessons/Lesson.ts';

const FAILS = ['11.5 power off A', '12 power on A'] as const;

export const LOG: Lesson = {
  name: 'log',
  title: { en: 'What does the append-only file save?', zh: 'AOF 能保住哪些数据？' },
  world: {
    kind: 'plain',
    replicas: 0,
    config: { appendonly: 'yes', appendfsync: 'everysec', save: '' },
  },
  opensAtS: 8,
  steps: [
    {
      text: {
        en: 'Each write goes to the append-only file (AOF), flushed to disk once a second.',
        zh: '每次写入都追加到 AOF 文件，每秒落盘一次。',
      },
      prediction: {
        question: { en: 'Which loses more?', zh: '哪种情况丢得更多？' },
        options: [
          {
            text: { en: 'kill -9', zh: 'kill -9' },
            isTrue: { figure: 'lost', atMost: -1 },
            feedback: {
              en: 'kill -9 gives Redis no time to flush, but Redis had already passed each write to the kernel, which keeps running.',
              zh: 'kill -9 确实不给 Redis 落盘的时间，但每次写入都已交给内核，而内核仍在运行。',
            },
          },
          { text: { en: 'a power failure', zh: '断电' }, isTrue: { figure: 'lost', atLeast: 1 } },
          {
            text: { en: 'both lose the same', zh: '丢得一样多' },
            isTrue: { figure: 'lost', atMost: 0 },
            feedback: {
              en: 'A write reaches the kernel’s page cache before the disk. That cache survives a killed process, but not a power failure.',
              zh: '写入先进入内核的页缓存，之后才落盘。进程被终止时缓存还在，断电时则保不住。',
            },
          },
        ],
      },
      actions: [
        {
          text: { en: 'kill -9, then restart A', zh: 'kill -9，再重启 A' },
          commands: ['kill A'],
          script: ['8.5 restart A'],
          solves: true,
        },
      ],
    },
    {
      // Wait long enough after the last flush to disk that some writes have not been flushed yet.
      waits: { all: [{ event: 'client.recovered' }, { figure: 'elapsed', atLeast: 3_500_000 }] },
      text: {
        en: 'No writes are lost: only the process ended, and the kernel still had its writes.',
        zh: '没有写入丢失：终止的只是进程，数据还在内核缓存里。',
      },
      actions: [
        {
          text: { en: 'Power A off and on', zh: '断电，再通电' },
          commands: ['power off A', 'power on A'],
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      reveals: true,
      look: 'disk',
      text: {
        en: 'This time the kernel’s cache was wiped too: {lost} writes since the last flush are lost.',
        zh: '这次内核缓存也被清空：上次落盘之后的 {lost} 次写入丢失。',
      },
    },
    {
      again: FAILS,
      look: 'disk',
      text: {
        en: 'The power will fail again. Prevent the loss of writes, and see what that costs.',
        zh: '即将再次断电。请设法避免丢失写入，并观察代价。',
      },
      actions: [
        {
          text: { en: 'appendfsync no', zh: 'appendfsync no' },
          commands: ['A> CONFIG SET appendfsync no'],
        },
        {
          text: { en: 'appendfsync always', zh: 'appendfsync always' },
          commands: ['A> CONFIG SET appendfsync always'],
          solves: true,
        },
      ],
    },
    {
      waitsS: 3,
      look: 'disk',
      text: {
        en: 'The median command latency is now {latency}. Next, the power fails.',
        zh: '现在命令延迟的中位数是 {latency}。接下来断电。',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      waitsS: 4,
      look: 'disk',
      text: { en: '{lost} writes are lost.', zh: '{lost} 次写入丢失。' },
      orElse: {
        en: 'No writes are lost: every write was flushed to disk before its OK.',
        zh: '没有写入丢失：每次写入都先落盘，再返回 OK。',
      },
    },
  ],
  knows: {
    en: 'The AOF survives a killed process. After a power failure, only the part flushed to disk remains.',
    zh: '进程被终止时，AOF 完好；断电时，只有已落盘的部分能保留。',
  },
  goal: { figure: 'lost', atMost: 0 },
  idle: { figure: 'lost', atMost: 0 },
};
