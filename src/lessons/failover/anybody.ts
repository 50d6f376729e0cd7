import type { Claim } from '../../protocol/claims/Claim.ts';
import type { Lesson, LessonWorld, Said, Step } from '../../formats/lessons/Lesson.ts';

const ELECTED: Claim = { event: 'failover.won' };

/** A cluster that no lesson before has shown, what dies in it, and why it ends as it does. */
interface Case {
  readonly world: LessonWorld;
  /** Before the question is asked. */
  readonly script: readonly string[];
  readonly says: Said;
  readonly kill: Said;
  readonly does: readonly string[];
  readonly after: Said;
}

const FIRST_WORLD: LessonWorld = { masters: 2, replicas: 3 };
const KILL_A = { kill: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'] } as const;

const CASES: readonly Case[] = [
  {
    world: FIRST_WORLD,
    script: [],
    says: {
      en: 'Two masters, each with three copies. A will die.',
      zh: '两个主节点，各有三个副本。A 将死去。',
    },
    ...KILL_A,
    after: {
      en: 'Seven nodes run, but only masters vote, and one of two is no majority.',
      zh: '七个节点还在运行，但只有主节点投票，两个中的一个不是多数。',
    },
  },
  {
    world: { masters: 3, replicas: 1 },
    script: ['7 kill B/1, C/1'],
    says: {
      en: 'B/1 and C/1 are dead. With A, half of all nodes will be.',
      zh: 'B/1 和 C/1 已死。再加上 A，将死掉一半节点。',
    },
    ...KILL_A,
    after: {
      en: 'A/1 is elected: two of three masters vote, and copies never do.',
      zh: 'A/1 当选：三个主节点中有两个投票，副本从不投票。',
    },
  },
  {
    world: { masters: 4, replicas: 1 },
    script: [],
    says: {
      en: 'Four masters, each with a copy. A and B will die at once.',
      zh: '四个主节点，各有一个副本。A 和 B 将同时死去。',
    },
    kill: { en: 'Kill A and B', zh: '杀死 A 和 B' },
    does: ['kill A', 'kill B'],
    after: {
      en: 'Half is no majority: it takes three of four masters, dead ones counted.',
      zh: '一半不是多数：四个主节点要三个同意，死去的也算在总数里。',
    },
  },
];

function stepsOf({ world, script, says, kill, does, after }: Case): readonly Step[] {
  const options = [
    { says: { en: 'yes', zh: '有' }, isTrue: ELECTED },
    { says: { en: 'no', zh: '没有' }, isTrue: { not: ELECTED } },
  ];
  return [
    {
      again: script,
      world,
      says,
      bet: { asks: { en: 'Does anybody take over?', zh: '有人接班吗？' }, options },
      acts: [{ says: kill, does, solves: true }],
    },
    { waits: ELECTED, waitsS: 15, reveals: true, says: after },
  ];
}

export const ANYBODY: Lesson = {
  name: 'anybody',
  title: { en: 'Does anybody take over?', zh: '有人接班吗？' },
  world: FIRST_WORLD,
  opensAtS: 8,
  steps: CASES.flatMap(stepsOf),
  knows: {
    en: 'Count masters, not nodes: more than half of them must be left, and a copy of the dead one.',
    zh: '要数主节点，而不是节点：须剩下过半的主节点，以及死者的一个副本。',
  },
  goal: { not: ELECTED },
  idle: { not: ELECTED },
};
