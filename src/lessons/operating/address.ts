import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const ADDRESS: Lesson = {
  name: 'address',
  title: { en: 'Whom must a client ask?', zh: '客户端该问谁？' },
  world: {},
  script: ['8 kill B'],
  opensAtS: 9,
  steps: [
    {
      look: 'console',
      says: {
        en: 'user:1 lives at B, and B has just died. Ask A.',
        zh: 'user:1 在 B 上，而 B 刚死。问问 A。',
      },
      bet: {
        asks: { en: 'What does A answer?', zh: 'A 会怎么回答？' },
        options: [
          { says: { en: 'the value', zh: '键的值' }, isTrue: { reply: 'A', like: '"' } },
          {
            says: { en: 'the dead node’s address', zh: '死节点的地址' },
            isTrue: { reply: 'A', like: 'MOVED 10778 10.0.0.2' },
          },
          { says: { en: 'nothing', zh: '不回答' }, isTrue: { not: { reply: 'A', like: ' ' } } },
        ],
      },
      acts: [
        { says: { en: 'GET user:1', zh: 'GET user:1' }, does: ['A> GET user:1'], solves: true },
      ],
    },
    {
      waits: { reply: 'A', like: 'MOVED' },
      look: 'console',
      reveals: true,
      says: {
        en: 'A names B, though B is dead: MOVED tells who owns the key, not who is alive.',
        zh: 'B 已死，A 还是说 B：MOVED 只说键归谁管，不说谁还活着。',
      },
    },
    {
      waits: { event: 'slots.taken', node: 'A' },
      look: 'clients',
      says: {
        en: 'B/1 is elected, and A has heard of it. Ask A again, and go where it sends you.',
        zh: 'B/1 当选，A 也听说了。再问 A 一次，并去它指的地方。',
      },
      acts: [
        {
          says: { en: 'SET user:1 hi, with -c', zh: '带 -c 执行 SET user:1 hi' },
          does: ['A> -c SET user:1 hi'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: '*', like: 'OK' },
      look: 'clients',
      says: {
        en: 'OK. Clients remember who owns what: of {ok} commands {moved} had to be sent on.',
        zh: 'OK。客户端会记住谁管什么：{ok} 条命令中，{moved} 条被转去别处。',
      },
    },
  ],
  knows: {
    en: 'After a failover the master has another address, and clients have to ask for it.',
    zh: '故障转移之后，主节点的地址变了，客户端必须重新询问。',
  },
  goal: { reply: '*', like: 'OK' },
  idle: { not: { reply: '*', like: 'OK' } },
};
