import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const QUORUM: Lesson = {
  name: 'quorum',
  title: { en: 'Is a quorum a majority?', zh: '法定人数就是多数吗？' },
  world: { kind: 'watched', sentinels: { quorum: 1, failoverTimeoutMs: 5_000 } },
  script: ['8 kill S1, S2'],
  opensAtS: 12,
  steps: [
    {
      look: 'sentinels',
      says: {
        en: 'Two of three Sentinels are dead. With a quorum of 1, one may call a master down.',
        zh: '三个哨兵死了两个。法定人数是 1：一个哨兵就能认定主节点下线。',
      },
      bet: {
        asks: { en: 'Now A dies. Is it replaced?', zh: '现在 A 死了。它会被换掉吗？' },
        options: [
          {
            says: { en: 'yes', zh: '会' },
            isTrue: { event: 'sentinel.event', facts: { event: '+elected-leader' } },
          },
          {
            says: { en: 'no', zh: '不会' },
            isTrue: { event: 'sentinel.event', facts: { event: '-failover-abort-not-elected' } },
          },
        ],
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      waits: { event: 'sentinel.event', facts: { event: '+odown' } },
      says: {
        en: 'A is dead, and S3 alone was enough to call it down (ODOWN).',
        zh: 'A 已死，S3 一个哨兵就足以认定它下线（ODOWN）。',
      },
    },
    {
      waits: { event: 'sentinel.event', facts: { event: '-failover-abort-not-elected' } },
      reveals: true,
      says: {
        en: 'But S3 alone may not replace A: that takes two of the three Sentinels, running or not.',
        zh: '但 S3 无权独自换掉 A：三个哨兵不管是否在运行，都要其中两个同意。',
      },
      acts: [{ says: { en: 'Start S1', zh: '启动 S1' }, does: ['restart S1'], solves: true }],
    },
    {
      waits: { event: 'sentinel.event', facts: { event: '+switch-master' } },
      says: {
        en: 'S1 and S3 agreed, two of three: they made a copy the master.',
        zh: 'S1 和 S3 都同意，三个中的两个：它们让一个副本当了主节点。',
      },
      acts: [
        { says: { en: 'Start A again', zh: '重新启动 A' }, does: ['restart A'], solves: true },
      ],
    },
    {
      waits: { event: 'role.replica', node: 'A' },
      says: {
        en: 'A came back as a second master. After ten seconds a Sentinel made it a copy.',
        zh: 'A 回来时又是主节点。十秒后，哨兵把它改成了副本。',
      },
    },
  ],
  knows: {
    en: 'A quorum calls a master down. Replacing it takes a majority of all Sentinels, too.',
    zh: '法定人数可以宣布主节点下线。要换掉它，还需要全部 Sentinel 中的多数。',
  },
  goal: { event: 'sentinel.event', facts: { event: '+convert-to-slave' } },
  idle: { not: { event: 'sentinel.event', facts: { event: '+odown' } } },
};
