import type { Act, Lesson } from '../../formats/lessons/Lesson.ts';

/** The slot of `user:50`: one in the middle of the 4096 that D gets. */
const HALF_WAY = 11_643;

const REBALANCE: Act = {
  says: {
    en: 'rebalance --cluster-use-empty-masters',
    zh: 'rebalance --cluster-use-empty-masters',
  },
  does: ['A> redis-cli --cluster rebalance 10.0.0.1:7000 --cluster-use-empty-masters'],
  solves: true,
};

export const MOVING: Lesson = {
  name: 'moving',
  title: { en: 'Can data move while everybody works?', zh: '能边营业边搬家吗？' },
  world: { replicas: 0, emptyNodes: 1 },
  script: ['6 A> redis-cli --cluster add-node 10.0.0.4:7003 10.0.0.1:7000'],
  opensAtS: 12,
  steps: [
    {
      look: 'slots',
      says: {
        en: 'D has joined and owns nothing. Redis moves nothing by itself.',
        zh: 'D 加入了，却一无所有。Redis 不会自己搬数据。',
      },
      bet: {
        asks: {
          en: 'Slots move. Do commands of clients fail?',
          zh: '搬槽时，客户端的命令会失败吗？',
        },
        options: [
          { says: { en: 'some', zh: '一些' }, isTrue: { event: 'client.failing' } },
          { says: { en: 'none', zh: '一个也没有' }, isTrue: { not: { event: 'client.failing' } } },
        ],
      },
      acts: [REBALANCE],
    },
    {
      waits: { event: 'slot.migrating' },
      look: 'slots',
      says: {
        en: 'redis-cli moves one slot after the other, and key by key within a slot.',
        zh: 'redis-cli 一个槽接一个槽地搬，槽里的键逐个移动。',
      },
    },
    {
      waits: { event: 'client.redirected', facts: { kind: 'moved' } },
      look: 'slots',
      says: {
        en: 'One client was told MOVED: this slot is at D already. From now on it asks D.',
        zh: '有客户端收到 MOVED：这个槽已经到了 D，以后它就去问 D。',
      },
    },
    {
      waits: { event: 'slot.migrating', facts: { slot: HALF_WAY } },
      look: 'slots',
      says: {
        en: 'Half-way: {left} slots are left, and the one of user:50 has just been opened.',
        zh: '到了一半：还剩 {left} 个槽，user:50 的槽刚刚打开。',
      },
      acts: [
        {
          says: { en: 'Now redis-cli dies', zh: '这时 redis-cli 死了' },
          does: ['stop redis-cli'],
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'programs', atMost: 0 },
      look: 'slots',
      says: {
        en: 'That slot stays open, and nobody goes on. Ask C, who had it, for user:50.',
        zh: '这个槽一直开着，没人接着搬。向原来的主人 C 要 user:50。',
      },
      acts: [
        { says: { en: 'GET user:50', zh: 'GET user:50' }, does: ['C> GET user:50'], solves: true },
      ],
    },
    {
      waits: { reply: 'C', like: 'ASK' },
      look: 'slots',
      says: {
        en: '{reply}: C has sent this key to D already. Ask there, just this once. Now mend it.',
        zh: '{reply}：C 已把这个键交给 D，这一次去 D 问。现在修好它。',
      },
      acts: [
        {
          says: { en: 'redis-cli --cluster fix', zh: 'redis-cli --cluster fix' },
          does: ['A> redis-cli --cluster fix 10.0.0.1:7000'],
          solves: true,
        },
      ],
    },
    {
      waits: { figure: 'open', atMost: 0 },
      look: 'slots',
      says: {
        en: 'The slot is whole again. The others stay where they are until somebody goes on.',
        zh: '这个槽又完整了。其余的槽留在原处，等人接着搬。',
      },
      acts: [{ ...REBALANCE, says: { en: 'Rebalance again', zh: '再次 rebalance' } }],
    },
    {
      waits: { figure: 'programs', atMost: 0 },
      reveals: true,
      look: 'slots',
      says: {
        en: 'All is moved. {moved} commands were sent on to the new owner, and answered there.',
        zh: '全部搬完。{moved} 条命令被指到新主人那里，并得到了答复。',
      },
    },
  ],
  knows: {
    en: 'Slots move while clients work: redirections lead them to wherever a key is.',
    zh: '槽可以在客户端工作时迁移：重定向会把它们带到键所在之处。',
  },
  goal: {
    all: [
      { not: { event: 'client.failing' } },
      { figure: 'left', atMost: 0 },
      { figure: 'open', atMost: 0 },
    ],
  },
  idle: { not: { event: 'slot.migrating' } },
};
