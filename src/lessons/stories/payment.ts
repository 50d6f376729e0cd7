import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const PAYMENT: Lesson = {
  name: 'payment',
  title: { en: 'Has the payment arrived?', zh: '钱到账了吗？' },
  world: {},
  script: ['7.5 A> SET pay open', '8 cut A from all', '8.5 A> SET pay paid'],
  opensAtS: 8.6,
  steps: [
    {
      look: 'console',
      text: {
        en: 'A customer pays while A is partitioned. Redis replies OK.',
        zh: 'A 被隔离时，一位顾客付了款，Redis 返回 OK。',
      },
      prediction: {
        question: { en: 'What do you tell the customer?', zh: '你怎么告诉顾客？' },
        options: [
          {
            text: { en: '“Your payment has arrived.”', zh: '“已收到付款。”' },
            isTrue: { reply: 'A/1', like: 'paid' },
            feedback: {
              en: 'OK means only that A has the write. No replica confirmed it, so a failover could discard it, and this one did.',
              zh: 'OK 只代表 A 已执行写入。没有副本确认过它，故障转移就可能丢弃它，这次正是如此。',
            },
          },
          {
            text: { en: '“We will let you know.”', zh: '“稍后通知。”' },
            isTrue: { reply: 'A/1', like: 'open' },
          },
        ],
      },
      actions: [
        { text: { en: 'WAIT 1 500', zh: 'WAIT 1 500' }, commands: ['A> WAIT 1 500'], solves: true },
      ],
    },
    {
      waits: { reply: 'A', like: '0' },
      look: 'console',
      text: {
        en: 'WAIT returns {reply}: no replica has this client’s last write, the payment.',
        zh: 'WAIT 返回 {reply}：没有副本收到这笔付款的记录。',
      },
    },
    {
      waits: { event: 'failover.won' },
      joins: true,
      look: 'console',
      text: {
        en: 'The other masters cannot reach A, so A/1 is elected.',
        zh: '其他主节点连不上 A，于是 A/1 当选。',
      },
      actions: [
        { text: { en: 'Heal the network', zh: '修复网络' }, commands: ['heal'], solves: true },
      ],
    },
    {
      waits: { event: 'role.replica', node: 'A' },
      look: 'console',
      text: {
        en: 'The partition has healed, and A replicates from A/1. Does A/1 have the payment?',
        zh: '网络已恢复，A 改为从 A/1 复制。A/1 上有这笔付款吗？',
      },
      actions: [
        {
          text: { en: 'GET pay on A/1', zh: '在 A/1 上 GET pay' },
          commands: ['A/1> GET pay'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: 'A/1', like: '"' },
      look: 'console',
      reveals: true,
      text: {
        en: 'The value is “{reply}”: the payment is lost. Pay again, and confirm it.',
        zh: '返回“{reply}”：付款记录丢失了。请重新付款，并确认已复制。',
      },
      actions: [
        {
          text: { en: 'SET pay paid, then WAIT 1 500', zh: 'SET pay paid，再 WAIT 1 500' },
          commands: ['A/1> SET pay paid', 'A/1> WAIT 1 500'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: 'A/1', like: '(integer) 1' },
      look: 'console',
      compare: 'WAIT 1 500',
      text: {
        en: 'WAIT returns {reply}: a replica has the payment. WAIT cannot prevent data loss.',
        zh: 'WAIT 返回 {reply}：副本已收到。WAIT 只报告结果，不能防止丢失。',
      },
    },
  ],
  knows: {
    en: 'A write that no replica has confirmed may or may not survive. Read it again to find out.',
    zh: '未经副本确认的写入，可能保留，也可能丢失，只有再读一次才能确定。',
  },
  goal: { reply: 'A/1', like: '(integer) 1' },
  idle: { not: { reply: 'A/1', like: '(integer) 1' } },
};
