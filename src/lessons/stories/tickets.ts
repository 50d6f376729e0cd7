import type { Claim } from '../../protocol/claims/Claim.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';

const SALE = ['7 A> SET stock 5', '8 cut A from all', '13 A/1> DECR stock'] as const;

/** A turns the buyer away whom A/1 then serves. */
const ONCE: Claim = {
  all: [
    { reply: 'A', like: 'NOREPLICAS' },
    { reply: 'A/1', like: '4' },
  ],
};

export const TICKETS: Lesson = {
  name: 'tickets',
  title: { en: 'Can one ticket be sold twice?', zh: '一张票能卖两次吗？' },
  world: {},
  script: SALE,
  opensAtS: 8.5,
  steps: [
    {
      look: 'console',
      says: {
        en: 'Flash sale, five tickets left, and A is cut off from the cluster.',
        zh: '抢购中，还剩五张票，A 与集群失联。',
      },
      bet: {
        asks: { en: 'Can both sides sell ticket 5?', zh: '两边能都卖出第 5 张票吗？' },
        options: [
          {
            says: { en: 'impossible', zh: '不可能' },
            isTrue: {
              not: {
                all: [
                  { reply: 'A', like: '4' },
                  { reply: 'A/1', like: '4' },
                ],
              },
            },
          },
          {
            says: { en: 'possible', zh: '可能' },
            isTrue: {
              all: [
                { reply: 'A', like: '4' },
                { reply: 'A/1', like: '4' },
              ],
            },
          },
        ],
      },
      acts: [
        { says: { en: 'Sell one at A', zh: '在 A 卖一张' }, does: ['A> DECR stock'], solves: true },
      ],
    },
    {
      waits: { reply: 'A', like: '4' },
      look: 'console',
      says: {
        en: 'A has sold ticket 5: {reply} left. The others miss A, and replace it.',
        zh: 'A 卖出第 5 张票：剩 {reply} 张。其他节点找不到 A，换掉了它。',
      },
    },
    {
      waits: { reply: 'A/1', like: '4' },
      look: 'console',
      reveals: true,
      says: {
        en: 'A/1 is elected, and has sold ticket 5, too: {reply} left.',
        zh: 'A/1 当选，也卖出了第 5 张票：剩 {reply} 张。',
      },
      acts: [{ says: { en: 'Heal the cut', zh: '修复网络' }, does: ['heal'], solves: true }],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      look: 'console',
      says: {
        en: 'Two buyers have one ticket. A copies A/1 now, which knows nothing of the first.',
        zh: '两个买家，一张票。A 现在复制 A/1，而 A/1 不知道第一个买家。',
      },
    },
    {
      again: SALE,
      look: 'console',
      says: {
        en: 'A is cut off again. Set something there, so that no ticket is sold twice.',
        zh: 'A 又失联了。趁买家还没来，在 A 上改个设置：一张票都别卖两次。',
      },
      acts: [
        {
          says: { en: 'appendonly yes', zh: 'appendonly yes' },
          does: ['A> CONFIG SET appendonly yes', 'A> DECR stock'],
        },
        {
          says: { en: 'min-replicas-to-write 2', zh: 'min-replicas-to-write 2' },
          does: ['A> CONFIG SET min-replicas-to-write 2', 'A> DECR stock'],
          solves: true,
        },
      ],
    },
    {
      waits: ONCE,
      waitsS: 5,
      look: 'console',
      says: {
        en: 'A had no copies and refused its buyer (NOREPLICAS): ticket 5 is sold once, by A/1.',
        zh: 'A 没副本，拒绝了买家（NOREPLICAS）。第 5 张票只由 A/1 卖出。',
      },
      orElse: {
        en: 'Ticket 5 is sold twice again: A wrote the sale to its disk, but told nobody.',
        zh: '第 5 张票又卖了两次：A 把交易写进了自己的磁盘，却没告诉别人。',
      },
    },
  ],
  knows: {
    en: 'A failover can forget a write that was confirmed, and so the same thing can be sold again.',
    zh: '故障转移可能忘掉已确认的写入，于是同一样东西可以再卖出去。',
  },
  goal: ONCE,
  idle: { not: { reply: 'A', like: '4' } },
};
