import type { Lesson } from '../../formats/lessons/Lesson.ts';

/**
 * Maximum acceptable number of lost writes: a tenth of the writes made before the power failure.
 */
const LOST_MAX = 170;

export const SNAPSHOT: Lesson = {
  name: 'snapshot',
  title: { en: 'What survives a power failure?', zh: '断电之后还剩什么？' },
  world: { kind: 'plain', replicas: 0 },
  opensAtS: 11.5,
  steps: [
    {
      text: {
        en: 'A server with default settings has accepted writes for 11 s. It is about to lose power.',
        zh: '一台默认配置的服务器，已持续写入 11 秒。它即将断电。',
      },
      prediction: {
        question: { en: 'Which writes survive?', zh: '哪些写入能保留下来？' },
        options: [
          { text: { en: 'nothing', zh: '全都不能' }, isTrue: { figure: 'lost', atLeast: 401 } },
          {
            text: { en: 'all but the last second', zh: '除最后一秒外的全部' },
            isTrue: { figure: 'lost', atLeast: 1, atMost: 400 },
            feedback: {
              en: 'That is what appendfsync everysec gives you, but only with the append-only file, which is off by default.',
              zh: '那是 appendfsync everysec 的效果，但前提是开启 AOF，而 AOF 默认是关闭的。',
            },
          },
          {
            text: { en: 'everything', zh: '全部' },
            isTrue: { figure: 'lost', atMost: 0 },
            feedback: {
              en: 'OK means only that the write is in memory. By default, the append-only file is off, and no snapshot was due yet.',
              zh: 'OK 只代表写入已进入内存。AOF 默认关闭，而且还没到保存快照的时间。',
            },
          },
        ],
      },
      actions: [
        {
          text: { en: 'Power off A', zh: '断电' },
          commands: ['power off A'],
          script: ['12 power on A'],
          solves: true,
        },
      ],
    },
    {
      waitsS: 2,
      reveals: true,
      text: {
        en: '{lost} writes are lost. By default, the first RDB snapshot comes after a minute or more.',
        zh: '{lost} 次写入丢失：默认至少一分钟后，才保存第一份快照（RDB）。',
      },
    },
    {
      again: [],
      text: {
        en: 'Try again. Which setting, changed at 5 s, would have saved 9 out of 10 writes?',
        zh: '再来一次。在第 5 秒修改哪项配置，能保住十分之九的写入？',
      },
      actions: [
        {
          text: { en: 'maxmemory 1gb', zh: 'maxmemory 1gb' },
          script: ['5 A> CONFIG SET maxmemory 1073741824', '12 power on A'],
          commands: ['power off A'],
        },
        {
          text: { en: 'save "1 1"', zh: 'save "1 1"' },
          script: ['5 A> CONFIG SET save "1 1"', '12 power on A'],
          commands: ['power off A'],
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: LOST_MAX + 1 },
      waitsS: 2,
      text: {
        en: 'There was no snapshot yet: {lost} writes are lost again.',
        zh: '还没有快照：又有 {lost} 次写入丢失。',
      },
      orElse: {
        en: 'A snapshot was saved every second. Only the {lost} writes after the last one are lost.',
        zh: '每秒都保存快照：只有最后一次快照后的 {lost} 次写入丢失。',
      },
    },
  ],
  knows: {
    en: 'A power failure loses everything written since the last snapshot.',
    zh: '断电会丢失上一次快照之后的所有写入。',
  },
  goal: { figure: 'lost', atLeast: 1, atMost: LOST_MAX },
  idle: { figure: 'lost', atMost: 0 },
};
