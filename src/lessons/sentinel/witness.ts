import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const WITNESS: Lesson = {
  name: 'witness',
  title: { en: 'Who may call a master dead?', zh: '谁能宣布主节点已死？' },
  world: { kind: 'watched' },
  opensAtS: 8,
  steps: [
    {
      look: 'sentinels',
      says: {
        en: 'Three Sentinels watch A. They found its copies and each other.',
        zh: '三个哨兵看着 A。副本和彼此都是它们自己发现的。',
      },
      bet: {
        asks: { en: 'S1 alone loses sight of A. What happens?', zh: '只有 S1 看不到 A。会怎样？' },
        options: [
          {
            says: { en: 'a failover', zh: '故障转移' },
            isTrue: { event: 'sentinel.event', facts: { event: '+switch-master' } },
          },
          {
            says: { en: 'nothing', zh: '什么也不会' },
            isTrue: { not: { event: 'sentinel.event', facts: { event: '+odown' } } },
          },
          {
            says: { en: 'A stops', zh: 'A 停止服务' },
            isTrue: { event: 'client.failing' },
          },
        ],
      },
      acts: [
        {
          says: { en: 'Cut S1 off from A', zh: '切断 S1 与 A' },
          does: ['cut S1 from A'],
          solves: true,
        },
      ],
    },
    {
      waits: { event: 'sentinel.event', facts: { event: '+sdown' } },
      says: {
        en: 'S1 hears nothing from A and calls it down (SDOWN). That is its own opinion only.',
        zh: 'S1 听不到 A，判断它下线（SDOWN）。这只是 S1 自己的看法。',
      },
    },
    {
      waits: { event: 'sentinel.event', facts: { event: '+odown' } },
      waitsS: 6,
      reveals: true,
      says: { en: 'Another Sentinel agrees.', zh: '另一个哨兵也同意了。' },
      orElse: {
        en: 'Nothing else happens: two Sentinels would have to agree. Now let A really die.',
        zh: '此外什么也没发生：要两个哨兵都同意才行。现在让 A 真的死掉。',
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      waits: { event: 'sentinel.event', facts: { event: '+odown' } },
      says: {
        en: 'A is dead, and two Sentinels agree on it: now A counts as down (ODOWN).',
        zh: 'A 已死，两个哨兵都同意：现在 A 算是下线了（ODOWN）。',
      },
    },
    {
      waits: { event: 'sentinel.event', facts: { event: '+elected-leader' } },
      says: {
        en: 'The Sentinels have elected one of them to lead. It chooses the new master.',
        zh: '哨兵们选出了其中一个来主持，由它挑选新的主节点。',
      },
    },
    {
      waits: { event: 'sentinel.event', facts: { event: '+selected-slave' } },
      says: {
        en: 'It takes the copy with the best priority; if they are equal, that with the most data.',
        zh: '它选优先级最高的副本；优先级相同，就选数据最多的。',
      },
    },
    {
      waits: { event: 'client.recovered' },
      says: {
        en: 'Clients asked a Sentinel where the new master is, and write again.',
        zh: '客户端向哨兵问到了新主节点的地址，又能写了。',
      },
    },
  ],
  knows: {
    en: 'One Sentinel has an opinion. It takes a quorum to call a master down.',
    zh: '一个 Sentinel 只有自己的看法。要达到法定人数，才能宣布主节点下线。',
  },
  goal: { event: 'client.recovered' },
  idle: { not: { event: 'sentinel.event', facts: { event: '+sdown' } } },
};
