import type { Lesson } from '../../formats/lessons/Lesson.ts';

const BOTH = ['kill A', 'kill B'] as const;

export const HOW_MANY: Lesson = {
  name: 'how-many',
  title: { en: 'How many masters may die?', zh: '最多能死几个主节点？' },
  world: {},
  opensAtS: 8,
  steps: [
    {
      says: {
        en: 'Two of three masters are about to die at once. Each has a copy.',
        zh: '三个主节点将同时死两个，它们各有一个副本。',
      },
      bet: {
        asks: {
          en: 'How much of the data can be used then?',
          zh: '之后还有多少数据可用？',
        },
        options: [
          { says: { en: 'all of it', zh: '全部' }, isTrue: { figure: 'served', atLeast: 3 } },
          {
            says: { en: 'a third', zh: '三分之一' },
            isTrue: { figure: 'served', atLeast: 1, atMost: 1 },
          },
          { says: { en: 'none', zh: '一点也没有' }, isTrue: { figure: 'served', atMost: 0 } },
        ],
      },
      acts: [{ says: { en: 'Kill A and B', zh: '杀死 A 和 B' }, does: BOTH, solves: true }],
    },
    {
      waits: { event: 'node.pfail', times: 8 },
      says: {
        en: 'Four nodes suspect them, but only masters count: one of three. No election.',
        zh: '四个节点都怀疑它们，但只有主节点算数：三个中剩一个，无法选举。',
      },
    },
    {
      waits: { figure: 'served', atMost: 0 },
      reveals: true,
      says: {
        en: 'C sees no majority either, and refuses its own keys.',
        zh: 'C 也看不到多数，连自己的键也拒绝服务。',
      },
    },
    {
      again: ['8 kill A, A/1'],
      says: {
        en: 'Now A and A/1 are dead instead: a majority lives, but no copy of A is left to elect.',
        zh: '这次换成 A 和 A/1 都死了：多数还在，A 却没有副本可选了。',
      },
    },
    {
      again: [],
      says: {
        en: 'A and B will die again. What saves you?',
        zh: 'A 和 B 又要死了。什么能救你？',
      },
      acts: [
        {
          says: { en: 'two copies each', zh: '每个两个副本' },
          world: { replicas: 2 },
          does: BOTH,
        },
        {
          says: { en: 'five masters', zh: '五个主节点' },
          world: { masters: 5 },
          does: BOTH,
          solves: true,
        },
        {
          says: { en: '5 s between the deaths', zh: '两次死亡相隔 5 秒' },
          world: {},
          does: ['kill A'],
          script: ['13 kill B'],
        },
      ],
    },
    {
      waits: {
        all: [
          { figure: 'replaced', atLeast: 2 },
          { figure: 'unserved', atMost: 0 },
        ],
      },
      waitsS: 20,
      says: {
        en: 'Each time a majority of the masters was left, and replaced the dead: all data is served.',
        zh: '每次都还剩多数主节点，它们选出了接替者：全部数据可用。',
      },
      orElse: {
        en: 'More copies, but no more masters: one of three is no majority.',
        zh: '副本多了，主节点却没多：三个中的一个不是多数。',
      },
    },
  ],
  knows: {
    en: 'A majority of the masters must be left, and a copy of each dead one. More copies make no majority.',
    zh: '须剩下多数主节点，且每个死者都有副本。副本再多也凑不成多数。',
  },
  goal: {
    all: [
      { figure: 'replaced', atLeast: 2 },
      { figure: 'unserved', atMost: 0 },
    ],
  },
  idle: { figure: 'replaced', atMost: 0 },
};
