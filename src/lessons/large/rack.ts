import type { Claim } from '../../protocol/claims/Claim.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';

const REPLACED: Claim = { figure: 'replaced', atLeast: 40 };
/** A state, not an event: in a run in which all win at once it has come before the last step waits for it. */
const SERVES: Claim = { all: [REPLACED, { figure: 'rate', atLeast: 1 }] };

export const RACK: Lesson = {
  name: 'rack',
  title: { en: 'What if 40 masters die at once?', zh: '40 个主节点同时死去会怎样？' },
  world: { masters: 120, sites: 3, settled: true, config: { 'cluster-node-timeout': '15000' } },
  opensAtS: 4,
  steps: [
    {
      says: {
        en: '240 nodes in three racks, drawn as sites. Each master has its copy in the next rack.',
        zh: '240 个节点分在三个机架，画作机房。每个主节点的副本在下一个机架。',
      },
      bet: {
        asks: {
          en: 'A rack with 40 masters loses power. When are all replaced?',
          zh: '有 40 个主节点的机架断电。多久才全部被换掉？',
        },
        options: [
          {
            says: { en: 'in under a minute', zh: '一分钟以内' },
            isTrue: { figure: 'elapsed', atMost: 59_999_999 },
          },
          {
            says: { en: 'in over a minute', zh: '一分钟以上' },
            isTrue: { figure: 'elapsed', atLeast: 60_000_000 },
          },
        ],
      },
      acts: [
        {
          says: { en: 'Cut the power of site 3', zh: '让机房 3 断电' },
          does: ['power off site 3'],
          solves: true,
        },
      ],
    },
    {
      // One or two are often found out seconds before the others.
      waits: { event: 'failover.scheduled', times: 30 },
      quickly: true,
      says: {
        en: 'After {elapsed} most of the 40 are FAIL. The masters of the other two racks are a majority.',
        zh: '{elapsed} 后，40 个大多已被判定 FAIL。另两个机架的主节点构成多数。',
      },
    },
    {
      waits: { event: 'failover.started' },
      quickly: true,
      says: {
        en: 'Their copies ask for votes, most in the same moments. A master has one vote in each epoch.',
        zh: '它们的副本大多同时请求投票。主节点每个纪元只有一票。',
      },
    },
    {
      waits: REPLACED,
      waitsS: 5,
      quickly: true,
      says: {
        en: 'This time they were lucky: all {replaced} have won, one after the other.',
        zh: '这次很走运：{replaced} 个一个接一个全都赢了。',
      },
      orElse: {
        en: '{replaced} have won. {waiting} asked at the same moment as another, and got too few votes.',
        zh: '{replaced} 个赢了。{waiting} 个和别人同时请求，票数太少。',
      },
    },
    {
      says: {
        en: 'While a single shard has no master, the whole cluster refuses: all masters are pale.',
        zh: '只要一个分片没有主节点，整个集群就拒绝服务：主节点全都变淡。',
      },
    },
    {
      says: {
        en: 'A loser may ask again only after four node timeouts. At the default of 15 s, a minute.',
        zh: '落选者要过四个节点超时才能再请求。默认 15 秒，也就是一分钟。',
      },
    },
    {
      waits: SERVES,
      waitsS: 200,
      quickly: true,
      reveals: true,
      says: {
        en: 'After {elapsed} all 40 are replaced, and clients are served again. Nobody had to help.',
        zh: '{elapsed} 后，40 个全部换掉，客户端又得到服务。无需人帮忙。',
      },
      orElse: {
        en: 'After {elapsed} only {replaced} are replaced. The other copies are too old: that takes a person.',
        zh: '{elapsed} 后只换掉 {replaced} 个。其余副本数据太旧，得靠人了。',
      },
    },
  ],
  knows: {
    en: 'Elections at the same moment spoil each other, and losers wait four timeouts. With cluster-require-full-coverage no, only their shards wait with them.',
    zh: '同时进行的选举互相干扰，落选者要等四个超时。设为 cluster-require-full-coverage no，就只有它们的分片跟着等。',
  },
  goal: REPLACED,
  idle: { not: { event: 'node.pfail' } },
};
