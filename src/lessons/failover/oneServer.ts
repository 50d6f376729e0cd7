import type { Lesson } from '../../formats/lessons/Lesson.ts';

/** Nobody but the learner asks anything of the first server. */
const NOBODY = { clients: 0 } as const;
const ONE_CLIENT = { clients: 1, ratePerSecond: 20 } as const;

export const ONE_SERVER: Lesson = {
  name: 'one-server',
  title: { en: 'Why is one server not enough?', zh: '为什么一台服务器不够？' },
  world: { kind: 'plain', replicas: 0, workload: NOBODY },
  opensAtS: 5,
  steps: [
    {
      says: {
        en: 'One server, A, keeps values under keys. You are its client: store a name.',
        zh: '一台服务器 A 按键保存值。你就是它的客户端：存一个名字。',
      },
      task: { en: 'A answers OK', zh: 'A 回答 OK' },
      acts: [
        {
          says: { en: 'SET name Ada', zh: 'SET name Ada' },
          does: ['A> SET name Ada'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: 'A', like: 'OK' },
      says: {
        en: 'It lies in the memory of A now. Ask for it.',
        zh: '它现在存在 A 的内存里。把它取回来。',
      },
      task: { en: 'A answers with your value', zh: 'A 回答你存的值' },
      acts: [{ says: { en: 'GET name', zh: 'GET name' }, does: ['A> GET name'], solves: true }],
    },
    {
      waits: { reply: 'A', like: '"' },
      waitsS: 1,
      orElse: {
        en: 'Nothing is stored under that key: you chose another one.',
        zh: '这个键下面没有值：你用的是另一个键。',
      },
      says: {
        en: '“{reply}”. That is all that Redis does, as long as A lives.',
        zh: '“{reply}”。只要 A 活着，Redis 做的就是这些。',
      },
      acts: [
        {
          says: { en: 'Kill A, and ask again', zh: '杀死 A，再问一次' },
          does: ['kill A', 'A> GET name'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: '*', like: 'onnect' },
      says: {
        en: 'A is dead: nobody answers, and what was in its memory went with it.',
        zh: 'A 已死：没人回答，它内存里的数据也随之消失。',
      },
    },
    {
      again: [],
      world: { replicas: 1, workload: ONE_CLIENT },
      says: {
        en: 'Add a copy: A is the master and takes the writes, and A/1 copies A.',
        zh: '加一个副本：A 当主节点，负责写入；A/1 复制 A。',
      },
      bet: {
        asks: { en: 'If A dies, does A/1 take its place?', zh: 'A 死后，A/1 会接替它吗？' },
        options: [
          { says: { en: 'yes, by itself', zh: '会，自动接替' }, isTrue: { event: 'role.master' } },
          { says: { en: 'no', zh: '不会' }, isTrue: { not: { event: 'role.master' } } },
        ],
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      waits: { event: 'role.master' },
      waitsS: 10,
      reveals: true,
      says: { en: 'Somebody has promoted the copy.', zh: '有人提升了这个副本。' },
      orElse: {
        en: 'A/1 has the data, and waits. Alone it cannot tell a crash from a broken cable.',
        zh: 'A/1 有数据，却只能等：单凭自己，它分不清是宕机还是断线。',
      },
    },
    {
      again: [],
      world: { kind: 'cluster', masters: 3, replicas: 1, workload: ONE_CLIENT },
      says: {
        en: 'Add witnesses: a cluster. Three masters share the keys, and all nodes watch each other.',
        zh: '再加上见证者，组成集群：三个主节点分管键，所有节点互相监视。',
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      waits: { figure: 'outage', atLeast: 0 },
      says: {
        en: 'A/1 is the master after {outage}, and nobody had to help. That is a failover.',
        zh: '{outage} 后 A/1 当主节点，不用任何人帮忙。这就是故障转移。',
      },
    },
  ],
  knows: {
    en: 'A copy keeps the data. It takes over only when others agree that its master has failed.',
    zh: '副本保住数据。只有别人也认定主节点失效，它才会接班。',
  },
  goal: { figure: 'replaced', atLeast: 1 },
  idle: { figure: 'replaced', atMost: 0 },
};
