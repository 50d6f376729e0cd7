import type { Lesson } from '../../../formats/lessons/Lesson.ts';
import type { DesignGoal } from '../../../formats/lessons/Challenge.ts';
import { WRITES } from '../commonParts.ts';

function inSites(node: string, sites: readonly number[]): readonly string[] {
  return sites.map((site) => `${node} in site ${site}`);
}

export const SURVIVE_A_SITE: Lesson = {
  name: 'survive-a-site',
  title: { en: 'Survive the loss of a site', zh: '承受一个机房的故障' },
  world: { sites: 3, workload: { ...WRITES, clients: 1, ratePerSecond: 2 } },
  opensAtS: 8,
  steps: [
    {
      text: {
        en: 'A runs in site 1, A/1 in site 2 and B/1 in site 3. Place the other nodes so that the cluster recovers from a power failure in any site.',
        zh: 'A 位于 1 号机房，A/1 位于 2 号机房，B/1 位于 3 号机房。请放置其余节点，使任何一个机房断电后集群都能恢复。',
      },
    },
  ],
  challenge: {
    level: 'design',
    par: 3,
    settings: 'A in site 1; A/1 in site 2; B/1 in site 3',
    decisions: [
      {
        text: { en: 'Site of the master B', zh: '主节点 B 的机房' },
        options: inSites('B', [1, 2, 3]),
      },
      {
        text: { en: 'Site of the master C', zh: '主节点 C 的机房' },
        options: inSites('C', [1, 2, 3]),
      },
      {
        text: { en: 'Site of the replica C/1', zh: '副本 C/1 的机房' },
        options: inSites('C/1', [3, 2, 1]),
      },
    ],
    goals: [1, 2, 3].map((site): DesignGoal => ({
      text: {
        en: `If site ${site} loses power, the outage lasts at most 10 s`,
        zh: `${site} 号机房断电时，中断最多持续 10 秒`,
      },
      faults: [`0 lose site ${site}`],
      metric: 'longestOutageS',
      atMost: 10,
    })),
    hints: [
      {
        en: 'A failover needs the votes of two of the three masters. Replicas do not vote.',
        zh: '故障转移需要三个主节点中两个的投票。副本不参与投票。',
      },
      {
        en: 'Give each master its own site, and keep each replica out of its master’s site.',
        zh: '让每个主节点独占一个机房，并把每个副本放在其主节点所在机房之外。',
      },
      {
        en: 'Choose B in site 2, C in site 3 and C/1 in site 1.',
        zh: '请把 B 放在 2 号机房，C 放在 3 号机房，C/1 放在 1 号机房。',
      },
    ],
  },
  knows: {
    en: 'A cluster survives the loss of a site only if a majority of its masters and one node of every shard are elsewhere. That takes at least three sites. After a failover, check the placement again, because the masters have moved.',
    zh: '只有多数主节点以及每个分片的至少一个节点位于别处，集群才能承受一个机房的故障。这至少需要三个机房。故障转移之后请重新检查布局，因为主节点的位置变了。',
  },
};
