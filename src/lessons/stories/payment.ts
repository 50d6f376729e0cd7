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
      says: {
        en: 'Somebody has paid while A is cut off. Redis said OK.',
        zh: 'A 失联时有人付款，Redis 答了 OK。',
      },
      bet: {
        asks: { en: 'What do you tell the customer?', zh: '你怎么告诉顾客？' },
        options: [
          { says: { en: '“Paid.”', zh: '“已付款。”' }, isTrue: { reply: 'A/1', like: 'paid' } },
          {
            says: { en: '“We will let you know.”', zh: '“稍后通知。”' },
            isTrue: { reply: 'A/1', like: 'open' },
          },
        ],
      },
      acts: [
        { says: { en: 'WAIT 1 500', zh: 'WAIT 1 500' }, does: ['A> WAIT 1 500'], solves: true },
      ],
    },
    {
      waits: { reply: 'A', like: '0' },
      look: 'console',
      says: {
        en: 'WAIT says {reply}: no copy has what this console wrote last, the payment.',
        zh: 'WAIT 答 {reply}：这个控制台最后写的是付款，没有副本收到它。',
      },
    },
    {
      waits: { event: 'failover.won' },
      joins: true,
      look: 'console',
      says: {
        en: 'A/1 is elected, and has not heard of the payment.',
        zh: 'A/1 当选，它没听说过这笔付款。',
      },
      acts: [{ says: { en: 'Heal the cut', zh: '修复网络' }, does: ['heal'], solves: true }],
    },
    {
      waits: { event: 'role.replica', node: 'A' },
      look: 'console',
      says: {
        en: 'The cut has healed, and A copies A/1. What does A/1 know of the payment?',
        zh: '网络恢复了，A 复制 A/1。A/1 知道这笔付款吗？',
      },
      acts: [
        {
          says: { en: 'GET pay at A/1', zh: '在 A/1 上 GET pay' },
          does: ['A/1> GET pay'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: 'A/1', like: '"' },
      look: 'console',
      reveals: true,
      says: {
        en: 'It says “{reply}”: the payment is gone. Pay again, and ask for proof.',
        zh: '它答“{reply}”：付款没了。重新付款，并要一份证明。',
      },
      acts: [
        {
          says: { en: 'SET pay paid, then WAIT 1 500', zh: 'SET pay paid，再 WAIT 1 500' },
          does: ['A/1> SET pay paid', 'A/1> WAIT 1 500'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: 'A/1', like: '(integer) 1' },
      look: 'console',
      says: {
        en: 'WAIT says {reply}: a copy has the payment. WAIT tells you so, but saves nothing itself.',
        zh: 'WAIT 答 {reply}：有副本收到了付款。WAIT 只告诉你，不救数据。',
      },
    },
  ],
  knows: {
    en: 'A write that is not confirmed may have happened, or not. Only looking again tells.',
    zh: '未确认的写入可能生效了，也可能没有。只有再查才知道。',
  },
  goal: { reply: 'A/1', like: '(integer) 1' },
  idle: { not: { reply: 'A/1', like: '(integer) 1' } },
};
