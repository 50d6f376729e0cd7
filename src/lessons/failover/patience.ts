import type { Claim } from '../../protocol/claims/Claim.ts';
import type { Act, Lesson, Said } from '../../formats/lessons/Lesson.ts';

function wait(
  seconds: string,
  solves: boolean,
  says: Said = { en: `${seconds} s`, zh: `${seconds} 秒` },
): Act {
  const config = { 'cluster-node-timeout': String(Number(seconds) * 1_000) };
  return { says, world: { config }, does: ['kill A'], ...(solves ? { solves } : {}) };
}

/** Too little for a node that is only busy for a moment. */
const HASTY = { 'cluster-node-timeout': '500' };

/** A dead master is replaced soon, a healthy one never. */
const BOTH: Claim = {
  all: [
    { figure: 'timeout', atMost: 3_000_000 },
    { figure: 'replaced', atMost: 0 },
  ],
};

export const PATIENCE: Lesson = {
  name: 'patience',
  title: { en: 'How long should one wait?', zh: '该等多久？' },
  world: { config: HASTY },
  opensAtS: 8,
  steps: [
    {
      says: {
        en: 'These nodes wait only 0.5 s for an answer. A will freeze for 1.5 s.',
        zh: '这些节点只等 0.5 秒。A 将卡住 1.5 秒。',
      },
      bet: {
        asks: { en: 'What becomes of A?', zh: 'A 会怎样？' },
        options: [
          {
            says: { en: 'it goes on as master', zh: '继续当主节点' },
            isTrue: { figure: 'replaced', atMost: 0 },
          },
          {
            says: { en: 'it is replaced', zh: '被换掉' },
            isTrue: { figure: 'replaced', atLeast: 1 },
          },
        ],
      },
      acts: [
        {
          says: { en: 'Freeze A', zh: '让 A 卡住' },
          does: ['pause A'],
          script: ['9.5 resume A'],
          solves: true,
        },
      ],
    },
    {
      waits: {
        all: [
          { event: 'role.replica', node: 'A' },
          { figure: 'outage', atLeast: 0 },
        ],
      },
      reveals: true,
      says: {
        en: 'A is well, and only a copy now. Too short a wait replaces a healthy master.',
        zh: 'A 好好的，却成了副本。等得太短，健康的主节点也会被换掉。',
      },
    },
    {
      again: [],
      world: { config: { 'cluster-node-timeout': '15000' } },
      look: 'timeout',
      says: {
        en: 'Choose a wait: if A dies, writes work again within 4 s; if it freezes, it stays master.',
        zh: '选等待时间：A 死后 4 秒内恢复写入；A 只是卡住，就不换主。',
      },
      acts: [
        wait('0.5', false),
        wait('1', false),
        wait('2', true),
        wait('5', false),
        wait('15', false, { en: '15 s, as by default', zh: '15 秒（默认）' }),
      ],
    },
    {
      waits: { figure: 'outage', atLeast: 0 },
      quickly: true,
      says: {
        en: 'Writes failed for {outage}: {silence} of waiting, then {rest} to agree and vote.',
        zh: '写入中断 {outage}：等待 {silence}，商定和投票 {rest}。',
      },
    },
    {
      again: ['8 pause A', '9.5 resume A'],
      says: {
        en: 'The same wait, but A only freezes for 1.5 s, as before.',
        zh: '等待时间不变，但这次 A 又只是卡住 1.5 秒。',
      },
    },
    {
      waits: { event: 'failover.won' },
      waitsS: 10,
      says: {
        en: 'Still too short: a healthy master is replaced again.',
        zh: '还是太短：健康的主节点又被换掉了。',
      },
      orElse: {
        en: 'The wait was longer than the freeze: nobody was replaced.',
        zh: '等待时间比卡住的时间长：没有换主。',
      },
    },
    {
      waits: BOTH,
      waitsS: 0,
      says: {
        en: 'Solved: {timeout} is short enough for a death, and long enough for a freeze.',
        zh: '成功：{timeout} 对死亡来说够短，对卡住来说够长。',
      },
      orElse: {
        en: 'But it has to pass both tests: with {timeout} it fails one.',
        zh: '但两项都要通过：等 {timeout}，有一项不合格。',
      },
    },
  ],
  knows: {
    en: 'A short wait replaces healthy masters; a long one prolongs every outage. Choose it longer than your longest freeze.',
    zh: '等得短，会换掉健康的主节点；等得长，每次中断都更久。应比最长的卡顿更长。',
  },
  goal: BOTH,
  idle: { figure: 'replaced', atMost: 0 },
};
