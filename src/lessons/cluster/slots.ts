import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const SLOTS: Lesson = {
  name: 'slots',
  title: { en: 'Where does a key live?', zh: '键住在哪里？' },
  world: {},
  opensAtS: 5,
  steps: [
    {
      look: 'console',
      says: { en: 'Ask A for user:1. It belongs to B.', zh: '向 A 要 user:1。它归 B 管。' },
      bet: {
        asks: { en: 'What does A do?', zh: 'A 会怎么做？' },
        options: [
          { says: { en: 'fetch it', zh: '替你去取' }, isTrue: { reply: 'A', like: '"' } },
          { says: { en: 'name B', zh: '告诉你找 B' }, isTrue: { reply: 'A', like: 'MOVED' } },
          { says: { en: 'say nil', zh: '回答 nil' }, isTrue: { reply: 'A', like: 'nil' } },
        ],
      },
      acts: [
        { says: { en: 'GET user:1', zh: 'GET user:1' }, does: ['A> GET user:1'], solves: true },
      ],
    },
    {
      waits: { reply: 'A', like: 'MOVED' },
      reveals: true,
      look: 'console',
      says: {
        en: '{reply}: A names the owner and does nothing else.',
        zh: '{reply}：A 只说出主人是谁，别的什么也不做。',
      },
    },
    {
      look: 'slots',
      says: {
        en: 'The slot of a key is the CRC16 of its name, modulo 16384. Each master has some {share}.',
        zh: '键名的 CRC16 模 16384 就是槽。每个主节点约有 {share} 个。',
      },
      acts: [
        {
          says: { en: 'MSET a 1 b 2', zh: 'MSET a 1 b 2' },
          does: ['A> MSET a 1 b 2'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: 'A', like: 'CROSSSLOT' },
      look: 'console',
      says: {
        en: 'CROSSSLOT: one command cannot use two slots. Still, store two keys by one command.',
        zh: 'CROSSSLOT：一条命令不能用两个槽。试试用一条命令存两个键。',
      },
      acts: [
        {
          says: { en: 'MSET u1:a 1 u1:b 2', zh: 'MSET u1:a 1 u1:b 2' },
          does: ['A> -c MSET u1:a 1 u1:b 2'],
        },
        {
          says: { en: 'MSET {u1}:a 1 {u1}:b 2', zh: 'MSET {u1}:a 1 {u1}:b 2' },
          does: ['A> -c MSET {u1}:a 1 {u1}:b 2'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: '*', like: 'OK' },
      waitsS: 1,
      look: 'console',
      says: {
        en: 'OK: only what stands between the braces is hashed, so both are in one slot.',
        zh: 'OK：只对花括号里的部分取哈希，所以两个键在同一个槽。',
      },
      orElse: {
        en: 'CROSSSLOT again: still two names, and two slots.',
        zh: '又是 CROSSSLOT：还是两个名字，两个槽。',
      },
    },
  ],
  knows: {
    en: 'The name of a key decides its slot, and the slot its master. Clients go there themselves.',
    zh: '键名决定槽，槽决定主节点。客户端要自己去找它。',
  },
  goal: { reply: '*', like: 'OK' },
  idle: { not: { reply: '*', like: 'OK' } },
};
