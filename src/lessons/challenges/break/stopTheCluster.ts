import type { Lesson } from '../../../formats/lessons/Lesson.ts';

export const STOP_THE_CLUSTER: Lesson = {
  name: 'stop-the-cluster',
  title: { en: 'Stop the cluster', zh: '让集群停止服务' },
  world: {},
  opensAtS: 8,
  steps: [
    {
      text: {
        en: 'This cluster recovers from any single crash. Stop it with as few faults as you can.',
        zh: '任何一个节点宕机，这个集群都能恢复。请用尽量少的故障让它停止服务。',
      },
    },
  ],
  challenge: {
    level: 'break',
    par: 2,
    allows: ['node.kill', 'node.pause'],
    goals: [
      {
        text: { en: 'All three shards reject writes', zh: '三个分片都拒绝写入' },
        isTrue: { figure: 'unavailable', atLeast: 3 },
      },
    ],
    hints: [
      {
        en: 'A failover needs a replica to promote, and the votes of a majority of the masters.',
        zh: '故障转移需要一个可提升的副本，以及多数主节点的投票。',
      },
    ],
  },
  knows: {
    en: 'Two faults are enough: a master with its only replica, or two of the three masters.',
    zh: '两个故障就够了：一个主节点和它唯一的副本，或者三个主节点中的两个。',
  },
};
