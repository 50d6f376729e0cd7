import type { Lesson } from '../../formats/lessons/Lesson.ts';

/** A tenth of what was written until the power failed. */
const LOST_MAX = 170;

export const SNAPSHOT: Lesson = {
  name: 'snapshot',
  title: { en: 'What is left after a power cut?', zh: '断电之后还剩什么？' },
  world: { kind: 'plain', replicas: 0 },
  opensAtS: 11.5,
  steps: [
    {
      says: {
        en: 'One server, default settings, eleven seconds of writes. The power fails.',
        zh: '一台服务器，默认设置，写了十一秒。要断电了。',
      },
      bet: {
        asks: { en: 'What comes back with the power?', zh: '来电后什么会回来？' },
        options: [
          { says: { en: 'everything', zh: '全部' }, isTrue: { figure: 'lost', atMost: 0 } },
          {
            says: { en: 'all but the last second', zh: '除最后一秒外的全部' },
            isTrue: { figure: 'lost', atLeast: 1, atMost: 400 },
          },
          { says: { en: 'nothing', zh: '什么也没有' }, isTrue: { figure: 'lost', atLeast: 401 } },
        ],
      },
      acts: [
        {
          says: { en: 'Cut the power', zh: '断电' },
          does: ['power off A'],
          script: ['12 power on A'],
          solves: true,
        },
      ],
    },
    {
      waitsS: 2,
      reveals: true,
      says: {
        en: '{lost} writes are gone: by default the first snapshot comes after a minute or more.',
        zh: '{lost} 次写入没了：默认至少一分钟后才有第一份快照。',
      },
    },
    {
      again: [],
      says: {
        en: 'The same again. Which setting, made at second 5, would have kept 9 writes out of 10?',
        zh: '再来一次。在第 5 秒改哪个设置，能留住十分之九的写入？',
      },
      acts: [
        {
          says: { en: 'maxmemory 1gb', zh: 'maxmemory 1gb' },
          script: ['5 A> CONFIG SET maxmemory 1073741824', '12 power on A'],
          does: ['power off A'],
        },
        {
          says: { en: 'save "1 1"', zh: 'save "1 1"' },
          script: ['5 A> CONFIG SET save "1 1"', '12 power on A'],
          does: ['power off A'],
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: LOST_MAX + 1 },
      waitsS: 2,
      says: {
        en: 'There was no snapshot yet: {lost} writes are gone again.',
        zh: '还没有快照：又有 {lost} 次写入没了。',
      },
      orElse: {
        en: 'Each second brought a snapshot: only the {lost} writes after the last are gone.',
        zh: '每秒都有快照：只有最后一份之后的 {lost} 次写入没了。',
      },
    },
  ],
  knows: {
    en: 'What was written after the last snapshot is lost with the power.',
    zh: '上一次快照之后写入的内容，会随断电而丢失。',
  },
  goal: { figure: 'lost', atLeast: 1, atMost: LOST_MAX },
  idle: { figure: 'lost', atMost: 0 },
};
