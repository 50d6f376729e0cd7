import type { Act, Lesson } from '../../formats/lessons/Lesson.ts';

function machines(masters: number, solves: boolean): Act {
  return {
    says: { en: String(masters), zh: `${masters} 台` },
    world: { masters },
    ...(solves ? { solves } : {}),
  };
}

export const LIBRARY: Lesson = {
  name: 'library',
  title: { en: 'What if the data outgrows the machine?', zh: '数据装不下了怎么办？' },
  world: {
    masters: 1,
    replicas: 0,
    config: { maxmemory: '4mb' },
    workload: { readPercent: 0, keySpace: 2_000, valueBytes: 3_000 },
  },
  opensAtS: 3,
  steps: [
    {
      says: {
        en: '2,000 films, 3 kB each, and one machine with 4 MB.',
        zh: '两千部影片资料，每份 3 kB，一台 4 MB 的机器。',
      },
      bet: {
        asks: { en: 'What happens when memory is full?', zh: '内存满了会怎样？' },
        options: [
          {
            says: { en: 'old films go', zh: '旧影片被删' },
            isTrue: { not: { event: 'client.failing' } },
          },
          {
            says: { en: 'writes are refused', zh: '拒绝写入' },
            isTrue: { event: 'client.failing', facts: { error: 'OOM' } },
          },
          { says: { en: 'it crashes', zh: '崩溃' }, isTrue: { event: 'node.exited' } },
        ],
      },
    },
    {
      waits: { event: 'client.failing' },
      reveals: true,
      says: {
        en: 'OOM: by default a full Redis refuses writes, and deletes nothing.',
        zh: 'OOM：内存满了，Redis 默认拒绝写入，但什么也不删。',
      },
    },
    {
      again: [],
      says: {
        en: 'From the start once more. How many machines does it take?',
        zh: '从头再来。需要几台机器？',
      },
      acts: [machines(2, false), machines(3, true)],
    },
    {
      waits: { event: 'client.failing' },
      waitsS: 20,
      says: { en: 'OOM again: not enough.', zh: '又是 OOM：还不够。' },
      orElse: {
        en: 'Enough: each machine has {share} slots, and with them its share of the films.',
        zh: '够了：每台机器有 {share} 个槽，也就分到一份影片。',
      },
    },
  ],
  knows: {
    en: 'A full server refuses writes, or drops keys. Copies add no room.',
    zh: '内存满了，服务器要么拒绝写入，要么丢弃键。副本不会增加容量。',
  },
  goal: { not: { event: 'client.failing' } },
  idle: { event: 'client.failing' },
};
