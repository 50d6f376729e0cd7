import type { Claim } from '../../protocol/claims/Claim.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';

/** Whichever of them hears of the other first. */
const MET: Claim = {
  any: [
    { event: 'node.met', node: 'B', facts: { subject: 'C' } },
    { event: 'node.met', node: 'C', facts: { subject: 'B' } },
  ],
};

export const STRANGERS: Lesson = {
  name: 'strangers',
  title: { en: 'How do six strangers become a cluster?', zh: '六个陌生人怎样组成集群？' },
  world: { strangers: true, workload: { clients: 0 } },
  script: [
    '3 A> CLUSTER SET-CONFIG-EPOCH 1',
    '3 B> CLUSTER SET-CONFIG-EPOCH 2',
    '3 C> CLUSTER SET-CONFIG-EPOCH 3',
    '3 A/1> CLUSTER SET-CONFIG-EPOCH 4',
    '3 B/1> CLUSTER SET-CONFIG-EPOCH 5',
    '3 C/1> CLUSTER SET-CONFIG-EPOCH 6',
  ],
  opensAtS: 3.1,
  steps: [
    {
      says: {
        en: 'Six nodes, each knows only itself. Introduce five of them to A.',
        zh: '六个节点，各自只认识自己。把五个介绍给 A。',
      },
      bet: {
        asks: {
          en: 'B and C were never introduced. Will they meet?',
          zh: '没人介绍 B 和 C。它们会认识吗？',
        },
        options: [
          {
            says: { en: 'no', zh: '不会' },
            isTrue: { not: MET },
          },
          {
            says: { en: 'yes', zh: '会' },
            isTrue: MET,
          },
        ],
      },
      acts: [
        {
          says: { en: 'CLUSTER MEET, five times', zh: 'CLUSTER MEET，五次' },
          does: [
            'B> CLUSTER MEET 10.0.0.1 7000',
            'C> CLUSTER MEET 10.0.0.1 7000',
            'A/1> CLUSTER MEET 10.0.0.1 7000',
            'B/1> CLUSTER MEET 10.0.0.1 7000',
            'C/1> CLUSTER MEET 10.0.0.1 7000',
          ],
          solves: true,
        },
      ],
    },
    {
      waits: { event: 'node.met' },
      says: {
        en: 'A tells each of them about a few others. That is gossip.',
        zh: 'A 向每个节点提起另外几个。这就是 gossip。',
      },
    },
    {
      waits: MET,
      reveals: true,
      says: {
        en: 'After {elapsed} B and C have met, though nobody introduced them.',
        zh: '{elapsed} 后 B 和 C 认识了，并没有人介绍它们。',
      },
      acts: [
        { says: { en: 'Write: SET a 1', zh: '写入：SET a 1' }, does: ['A> SET a 1'], solves: true },
      ],
    },
    {
      waits: { reply: 'A', like: 'CLUSTERDOWN' },
      says: {
        en: 'CLUSTERDOWN: the nodes know each other, but no node has any slots for keys yet.',
        zh: 'CLUSTERDOWN：节点互相认识了，却还没有一个节点分到放键的槽。',
      },
      acts: [
        {
          says: { en: 'Share out the slots', zh: '分配槽' },
          does: [
            'A> CLUSTER ADDSLOTSRANGE 0 5460',
            'B> CLUSTER ADDSLOTSRANGE 5461 10922',
            'C> CLUSTER ADDSLOTSRANGE 10923 16383',
          ],
          solves: true,
        },
      ],
    },
    {
      waits: { event: 'cluster.state', facts: { state: 'ok' }, times: 6 },
      says: {
        en: 'Each slot has a master, and all six nodes know it: the cluster takes commands.',
        zh: '每个槽都有了主节点，六个节点都知道：集群可以接受命令了。',
      },
    },
  ],
  knows: {
    en: 'Each node needs to meet only one other: gossip introduces the rest.',
    zh: '每个节点只需认识另一个：其余的由 gossip 介绍。',
  },
  goal: { event: 'cluster.state', facts: { state: 'ok' } },
  idle: { not: { event: 'node.met' } },
};
