import type { Lesson } from '../../../formats/lessons/Lesson.ts';
import { WRITES } from '../commonParts.ts';

export const DEFEAT_MIN_REPLICAS: Lesson = {
  name: 'defeat-min-replicas',
  title: { en: 'Cause a lasting split brain', zh: '制造持续的脑裂' },
  world: {
    kind: 'sentinel',
    replicas: 3,
    sentinels: { failoverTimeoutMs: 5_000 },
    config: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '2' },
    workload: WRITES,
  },
  opensAtS: 8,
  steps: [
    {
      text: {
        en: 'With min-replicas-to-write 1, an isolated master stops accepting writes within seconds. Partition the network so that clients keep writing to a master that the Sentinels have replaced.',
        zh: '在 min-replicas-to-write 1 下，被隔离的主节点几秒内就会停止接受写入。请制造网络分区，让客户端持续写入一个已被 Sentinel 替换的主节点。',
      },
    },
  ],
  challenge: {
    level: 'break',
    par: 1,
    allows: ['link.cut', 'link.heal'],
    settlesS: 30,
    goals: [
      {
        text: {
          en: 'The Sentinels replace a master that is still running',
          zh: 'Sentinel 替换了一个仍在运行的主节点',
        },
        isTrue: { figure: 'unnecessary', atLeast: 1 },
      },
      {
        text: {
          en: 'At least 600 acknowledged writes (20 s of traffic) are at risk',
          zh: '至少 600 次已确认的写入（20 秒的流量）面临风险',
        },
        isTrue: { figure: 'atRisk', atLeast: 600 },
      },
    ],
    hints: [
      {
        en: 'A keeps accepting writes while it can reach one replica. A failover needs two Sentinels and another replica.',
        zh: '只要还能连通一个副本，A 就会继续接受写入。故障转移需要两个 Sentinel 和另一个副本。',
      },
      {
        en: 'The clients ask S1 for the master’s address. They leave A as soon as S1 learns of the failover.',
        zh: '客户端向 S1 查询主节点的地址。S1 一得知故障转移，客户端就会离开 A。',
      },
      {
        en: 'Select A, A/1 and S1, and isolate them together. Leave the partition in place.',
        zh: '选中 A、A/1 和 S1，把它们一起隔离，并保持这个分区。',
      },
    ],
  },
  knows: {
    en: 'min-replicas-to-write counts replicas, and does not require a majority. A master that is partitioned together with enough replicas keeps accepting writes after it has been replaced. In your run, {atRisk} writes would be lost when the network heals.',
    zh: 'min-replicas-to-write 只统计副本数量，并不要求多数。主节点与足够多的副本一起被分区时，即使已被替换，也会继续接受写入。在本次运行中，网络恢复时将丢失 {atRisk} 次写入。',
  },
};
