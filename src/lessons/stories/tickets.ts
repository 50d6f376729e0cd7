import type { Claim } from '../../protocol/claims/Claim.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';

const SALE = ['7 A> SET stock 5', '8 cut A from all', '13 A/1> DECR stock'] as const;

/** The ticket is sold exactly once: A rejects the buyer's write, and A/1 then accepts it. */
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
      text: {
        en: 'A flash sale has five tickets left. A is partitioned from the cluster.',
        zh: '抢购还剩五张票时，发生了网络分区，A 被隔离。',
      },
      prediction: {
        question: { en: 'Can both sides sell ticket 5?', zh: '两侧都能卖出第 5 张票吗？' },
        options: [
          {
            text: { en: 'possible', zh: '可能' },
            isTrue: {
              all: [
                { reply: 'A', like: '4' },
                { reply: 'A/1', like: '4' },
              ],
            },
          },
          {
            text: { en: 'impossible', zh: '不可能' },
            isTrue: {
              not: {
                all: [
                  { reply: 'A', like: '4' },
                  { reply: 'A/1', like: '4' },
                ],
              },
            },
            feedback: {
              en: 'DECR is atomic only on one master. A/1 never received A’s sale, so it started from the same stock.',
              zh: 'DECR 的原子性只在单个主节点上成立。A/1 没有收到 A 的那笔交易，所以从同样的库存开始扣减。',
            },
          },
        ],
      },
      actions: [
        {
          text: { en: 'Sell one on A', zh: '在 A 上卖一张' },
          commands: ['A> DECR stock'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: 'A', like: '4' },
      look: 'console',
      text: {
        en: 'Node A sold ticket 5, so {reply} remain. The others cannot reach A and fail over.',
        zh: 'A 卖出第 5 张票，剩 {reply} 张。其他节点连不上 A，开始故障转移。',
      },
    },
    {
      waits: { reply: 'A/1', like: '4' },
      look: 'console',
      reveals: true,
      text: {
        en: 'A/1 is elected and also sells ticket 5, leaving {reply}: split brain.',
        zh: 'A/1 当选，也卖出了第 5 张票，剩 {reply} 张。这就是脑裂。',
      },
      actions: [
        { text: { en: 'Heal the network', zh: '修复网络' }, commands: ['heal'], solves: true },
      ],
    },
    {
      waits: { metric: 'lostWrites', atLeast: 1 },
      look: 'console',
      text: {
        en: 'Two buyers hold one ticket. A now replicates from A/1, which never saw the first sale.',
        zh: '两人买到同一张票。A 改为从 A/1 复制，而 A/1 没有第一笔交易。',
      },
    },
    {
      again: SALE,
      look: 'console',
      text: {
        en: 'A is partitioned again. Change a setting on A so that no ticket is sold twice.',
        zh: 'A 又被隔离了。请在 A 上改一项配置，别让一张票卖两次。',
      },
      actions: [
        {
          text: { en: 'appendonly yes', zh: 'appendonly yes' },
          commands: ['A> CONFIG SET appendonly yes', 'A> DECR stock'],
        },
        {
          text: { en: 'min-replicas-to-write 2', zh: 'min-replicas-to-write 2' },
          commands: ['A> CONFIG SET min-replicas-to-write 2', 'A> DECR stock'],
          solves: true,
        },
      ],
    },
    {
      waits: ONCE,
      waitsS: 5,
      look: 'console',
      text: {
        en: 'A lacked replicas and rejected the sale (NOREPLICAS). Ticket 5 is sold once, by A/1.',
        zh: '副本不足，A 拒绝了写入（NOREPLICAS）。5 号票只由 A/1 卖出。',
      },
      orElse: {
        en: 'Ticket 5 is sold twice again: A wrote the sale to disk, but no replica received it.',
        zh: '第 5 张票又卖了两次：A 把交易写入了磁盘，但副本没有收到。',
      },
    },
  ],
  knows: {
    en: 'A failover can lose an acknowledged sale. Requiring more replicas than a master has prevents that only by rejecting every write; the usual setting is min-replicas-to-write 1 with min-replicas-max-lag.',
    zh: '故障转移可能丢失已确认的交易。要求的副本数超过实际数量，等于拒绝所有写入；通常的配置是 min-replicas-to-write 1 配合 min-replicas-max-lag。',
  },
  goal: ONCE,
  idle: { not: { reply: 'A', like: '4' } },
};
