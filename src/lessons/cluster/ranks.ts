import type { Lesson } from '../../formats/lessons/Lesson.ts';

const BEFORE = ['7 A/2> CONFIG SET replica-priority 1', '8 cut A from A/2', '19 heal'] as const;

export const RANKS: Lesson = {
  name: 'ranks',
  title: { en: 'Which copy wins?', zh: '哪个副本会当选？' },
  world: { replicas: 2 },
  script: BEFORE,
  opensAtS: 9.5,
  steps: [
    {
      says: {
        en: 'A/2 has the best priority, A/1 the newest data. A will die.',
        zh: 'A/2 优先级最高，A/1 数据最新。A 将死去。',
      },
      bet: {
        asks: { en: 'Who replaces it?', zh: '谁来接替它？' },
        options: [
          { says: { en: 'A/2', zh: 'A/2' }, isTrue: { event: 'failover.won', node: 'A/2' } },
          { says: { en: 'A/1', zh: 'A/1' }, isTrue: { event: 'failover.won', node: 'A/1' } },
        ],
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      waits: { event: 'failover.scheduled', node: 'A/2' },
      says: {
        en: 'A/2 knows of a copy with newer data, and lets it go first: A/2 waits 1 s longer.',
        zh: 'A/2 知道有数据更新的副本，让它先来：自己多等 1 秒。',
      },
    },
    {
      waits: { event: 'failover.won' },
      reveals: true,
      says: {
        en: 'A/1 is elected. Cluster never looks at the priority; Sentinel does.',
        zh: 'A/1 当选。Cluster 从不看优先级，Sentinel 才看。',
      },
    },
    {
      waits: { event: 'repl.continue', node: 'A/2' },
      says: {
        en: 'A/2 copies A/1 now: it only needed the {bytes} that it had missed.',
        zh: 'A/2 现在复制 A/1：只需补上错过的 {bytes}。',
      },
    },
    {
      again: BEFORE,
      says: {
        en: 'Now make A/2 win, and see the price. Then A dies.',
        zh: '现在想办法让 A/2 赢，看看代价。然后 A 死去。',
      },
      acts: [
        {
          says: { en: 'A/2: replica-priority 100', zh: 'A/2：replica-priority 100' },
          does: ['A/2> CONFIG SET replica-priority 100', 'kill A'],
        },
        {
          says: {
            en: 'A/1: cluster-replica-no-failover yes',
            zh: 'A/1：cluster-replica-no-failover yes',
          },
          does: ['A/1> CONFIG SET cluster-replica-no-failover yes', 'kill A'],
          solves: true,
        },
      ],
    },
    {
      waits: { event: 'failover.won' },
      says: {
        en: 'One of the copies is elected. What did it cost?',
        zh: '有副本当选了。代价是什么？',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      waitsS: 12,
      says: {
        en: 'A/2 is elected, and {lost} writes that it never got are gone.',
        zh: 'A/2 当选，它没收到过的 {lost} 次写入没了。',
      },
      orElse: {
        en: 'Nothing is lost: A/1 is elected again, whatever the priority.',
        zh: '一次没丢：不管优先级如何，又是 A/1 当选。',
      },
    },
  ],
  knows: {
    en: 'In a cluster the copy with the newest data asks first. Its priority plays no part.',
    zh: '在集群里，数据最新的副本先请求投票。优先级不起作用。',
  },
  goal: { event: 'failover.won', node: 'A/2' },
  idle: { not: { event: 'failover.won' } },
};
