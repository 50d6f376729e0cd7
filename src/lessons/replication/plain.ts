import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const PLAIN: Lesson = {
  name: 'plain',
  title: { en: 'Who replaces a master without Cluster?', zh: '没有 Cluster，谁来接替主节点？' },
  world: { kind: 'plain' },
  opensAtS: 6,
  steps: [
    {
      says: {
        en: 'A takes the writes, two others copy. Write to a copy.',
        zh: 'A 负责写，另外两个复制。试着写副本。',
      },
      acts: [
        {
          says: { en: 'SET user:1 x at A/1', zh: '在 A/1 上 SET user:1 x' },
          does: ['A/1> SET user:1 x'],
          solves: true,
        },
      ],
    },
    {
      waits: { reply: 'A/1', like: 'READONLY' },
      says: {
        en: 'READONLY: a copy takes no writes, and does not pass them on to A either.',
        zh: 'READONLY：副本不接受写入，也不会替你转给 A。',
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      waits: { event: 'client.failing' },
      says: {
        en: 'A is dead, and its clients cannot write.',
        zh: 'A 已死，客户端无法写入。',
      },
      bet: {
        asks: { en: 'Who is elected?', zh: '谁会当选？' },
        options: [
          { says: { en: 'A/1', zh: 'A/1' }, isTrue: { event: 'role.master', node: 'A/1' } },
          { says: { en: 'A/2', zh: 'A/2' }, isTrue: { event: 'role.master', node: 'A/2' } },
          { says: { en: 'nobody', zh: '没有人' }, isTrue: { not: { event: 'role.master' } } },
        ],
      },
    },
    {
      waits: { event: 'role.master' },
      waitsS: 20,
      reveals: true,
      says: { en: 'Somebody has promoted a copy.', zh: '有人提升了一个副本。' },
      orElse: {
        en: 'Nothing happens, however long you wait. Promote A/1 yourself.',
        zh: '等多久都没有动静。自己动手提升 A/1。',
      },
      acts: [
        {
          says: { en: 'Promote A/1, send A/2 after it', zh: '提升 A/1，让 A/2 跟随它' },
          does: ['A/1> REPLICAOF NO ONE', 'A/2> REPLICAOF 10.0.0.2 7001'],
          solves: true,
        },
      ],
    },
    {
      waits: { event: 'repl.continue', node: 'A/2' },
      says: {
        en: 'A/2 copies A/1 now, and goes on where it stood: no full copy is needed.',
        zh: 'A/2 现在复制 A/1，从原处继续：不必全量复制。',
      },
    },
    {
      waits: { event: 'client.recovered' },
      says: {
        en: 'The clients have found A/1, and write again.',
        zh: '客户端也找到了 A/1，又能写了。',
      },
    },
  ],
  knows: {
    en: 'Without Cluster or Sentinels a copy stays a copy, until somebody promotes it.',
    zh: '没有 Cluster 或 Sentinel，副本就一直是副本，直到有人提升它。',
  },
  goal: { event: 'client.recovered' },
  idle: { not: { event: 'role.master' } },
};
