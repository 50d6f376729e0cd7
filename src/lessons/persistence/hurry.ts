import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const HURRY: Lesson = {
  name: 'hurry',
  title: { en: 'Should a crashed master start again at once?', zh: '崩溃的主节点该立刻重启吗？' },
  world: {},
  script: ['8 kill A'],
  opensAtS: 8.5,
  steps: [
    {
      says: {
        en: 'A crashed half a second ago. A watchdog could restart it now.',
        zh: 'A 半秒前崩溃了。守护进程现在就能重启它。',
      },
      bet: {
        asks: { en: 'Restart it now: what is lost?', zh: '现在重启：会丢什么？' },
        options: [
          { says: { en: 'nothing', zh: '什么也不丢' }, isTrue: { figure: 'lost', atMost: 0 } },
          {
            says: { en: 'its last second', zh: '最后一秒' },
            isTrue: { figure: 'lost', atLeast: 1, atMost: 99 },
          },
          {
            says: { en: 'all it ever had', zh: '它的全部数据' },
            isTrue: { figure: 'lost', atLeast: 100 },
          },
        ],
      },
      acts: [{ says: { en: 'Restart A', zh: '重启 A' }, does: ['restart A'], solves: true }],
    },
    {
      says: {
        en: 'Nobody had missed A: it is still the master, but its memory is empty.',
        zh: '没人发现 A 离开过：它仍是主节点，内存却是空的。',
      },
    },
    {
      waits: { event: 'repl.fullresync', node: 'A/1' },
      says: {
        en: 'A/1 had all the data. But it copies its master, and so it becomes empty, too.',
        zh: 'A/1 本来有全部数据，可它要复制主节点，于是也变空了。',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      reveals: true,
      says: {
        en: '{lost} writes are gone, because A came back before A/1 could replace it.',
        zh: '{lost} 次写入没了，因为 A 回来得太早，A/1 还没接替它。',
      },
    },
    {
      again: ['8 kill A'],
      says: {
        en: 'A has crashed again. Have it back and lose nothing.',
        zh: 'A 又崩溃了。让它回来，一次写入都不丢。',
      },
      acts: [
        {
          says: { en: 'restart it, but with an empty disk', zh: '清空磁盘后重启' },
          does: ['restart A without files'],
        },
        {
          says: { en: 'wait 3 s, then restart it', zh: '等 3 秒再重启' },
          script: ['8 kill A', '11.5 restart A'],
          solves: true,
        },
        {
          says: { en: 'restart it faster', zh: '重启得更快' },
          script: ['8 kill A', '8.1 restart A'],
        },
      ],
    },
    {
      waits: { event: 'role.replica', node: 'A' },
      waitsS: 15,
      says: {
        en: 'After the election A copies A/1, not the other way round.',
        zh: '选举之后，是 A 复制 A/1，而不是反过来。',
      },
      orElse: {
        en: 'Too soon: nobody had replaced A yet, and it came back without data.',
        zh: '太早了：还没有节点接替 A，它却已经空着回来。',
      },
    },
  ],
  knows: {
    en: 'A master that comes back empty before it is replaced empties its copies, too.',
    zh: '主节点若在被接替之前空着回来，也会清空它的副本。',
  },
  goal: {
    all: [
      { figure: 'lost', atMost: 0 },
      { event: 'role.replica', node: 'A' },
    ],
  },
  idle: {
    all: [
      { event: 'failover.won', node: 'A/1' },
      { figure: 'lost', atMost: 0 },
    ],
  },
};
