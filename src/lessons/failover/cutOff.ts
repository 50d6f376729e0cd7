import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const CUT_OFF: Lesson = {
  name: 'cut-off',
  title: {
    en: 'What does a cut-off master do?',
    zh: '失联的主节点会怎么做？',
  },
  world: {},
  opensAtS: 8,
  steps: [
    {
      says: {
        en: 'A will lose the other nodes. Its clients still reach it.',
        zh: 'A 将与其他节点失联，客户端却还连得上它。',
      },
      bet: {
        asks: { en: 'What becomes of new writes at A?', zh: '写到 A 的新数据会怎样？' },
        options: [
          {
            says: { en: 'refused at once', zh: '立即拒绝' },
            isTrue: { figure: 'unreplicated', atMost: 0 },
          },
          {
            says: { en: 'accepted for a while', zh: '先接受一阵' },
            isTrue: { figure: 'unreplicated', atLeast: 1 },
          },
          {
            says: { en: 'passed on to A/1', zh: '转给 A/1' },
            isTrue: { event: 'client.redirected', node: 'A' },
          },
        ],
      },
      acts: [
        {
          says: { en: 'Cut A off', zh: '切断 A' },
          does: ['cut A from all'],
          solves: true,
        },
      ],
    },
    {
      says: {
        en: 'Until A notices that it is alone, it says OK to every write. Nobody copies them.',
        zh: 'A 发现自己落单之前，对每次写入都答 OK，却无人复制。',
      },
    },
    {
      waits: { event: 'cluster.state', node: 'A', facts: { state: 'fail' } },
      reveals: true,
      says: {
        en: 'After {elapsed} A notices that it is alone. From now on A refuses commands.',
        zh: '{elapsed} 后 A 发现自己落单。从现在起 A 拒绝命令。',
      },
    },
    {
      waits: { event: 'failover.started' },
      says: {
        en: 'The others agree that A has failed: its copy A/1 asks them for their votes.',
        zh: '其他节点认定 A 失效：它的副本 A/1 请它们投票。',
      },
    },
    {
      waits: { event: 'failover.won' },
      says: {
        en: 'A/1 is elected, without those writes. A does not know it yet.',
        zh: 'A/1 当选，但没有那些写入。A 还不知道。',
      },
      acts: [{ says: { en: 'Heal the cut', zh: '修复网络' }, does: ['heal'], solves: true }],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      says: {
        en: 'Now A copies A/1, and throws its own data away: {lost} confirmed writes are gone.',
        zh: '现在 A 复制 A/1，丢掉自己的数据：{lost} 次已确认的写入没了。',
      },
    },
    {
      again: ['8 cut A from all', '15.5 heal'],
      look: 'console',
      says: {
        en: 'A is cut off again. You have one command at A, right now. Lose nothing.',
        zh: 'A 又失联了。你可以立刻在 A 上执行一条命令，别丢数据。',
      },
      acts: [
        {
          says: { en: 'ask for a copy: WAIT 1 1000', zh: '询问副本：WAIT 1 1000' },
          does: ['A> WAIT 1 1000'],
        },
        {
          says: {
            en: 'want two copies: min-replicas-to-write 2',
            zh: '要求两个副本：min-replicas-to-write 2',
          },
          does: ['A> CONFIG SET min-replicas-to-write 2'],
          solves: true,
        },
        { says: { en: 'save to disk: BGSAVE', zh: '存盘：BGSAVE' }, does: ['A> BGSAVE'] },
      ],
    },
    {
      waits: { reply: 'A', like: '(integer)' },
      joins: true,
      look: 'console',
      waitsS: 1.1,
      says: {
        en: 'WAIT says {reply}: a copy has all that you wrote here. You wrote nothing, the clients did.',
        zh: 'WAIT 答 {reply}：你在这里写的，副本都有。可写数据的是客户端，不是你。',
      },
      orElse: {
        en: 'A answers “{reply}”. Now see what is left when the cut has healed.',
        zh: 'A 答“{reply}”。看看网络恢复后还剩下什么。',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      look: 'console',
      waitsS: 22,
      says: {
        en: '{lost} writes of the clients are gone: A had said OK to them.',
        zh: '客户端的 {lost} 次写入没了：A 曾对它们答 OK。',
      },
      orElse: {
        en: 'Nothing is lost: A wanted two copies, had one, and so refused every write.',
        zh: '一次没丢：A 要求两个副本，却只有一个，所以当时拒绝了所有写入。',
      },
    },
  ],
  knows: {
    en: 'A master that is cut off says OK until it notices. Those writes are lost if it is replaced.',
    zh: '失联的主节点在察觉之前一直回答 OK。它若被接替，这些写入就会丢失。',
  },
  goal: {
    all: [
      { figure: 'lost', atMost: 0 },
      { figure: 'acked', atLeast: 3_500 },
    ],
  },
  idle: { figure: 'lost', atMost: 0 },
};
