import type { Lesson } from '../../formats/lessons/Lesson.ts';

/** Redis's default. */
const PATIENT = { 'cluster-node-timeout': '15000' };
const NODES = 1_000;
/** Heartbeats a second between the answers of the first bet: twice and four times those of the first step. */
const [TWICE, FOURFOLD] = [70_000, 140_000];

export const GOSSIP: Lesson = {
  name: 'gossip',
  title: { en: 'What do 1000 nodes talk about?', zh: '1000 个节点在聊什么？' },
  world: { masters: NODES / 2, sites: 3, settled: true, config: PATIENT, workload: { clients: 0 } },
  opensAtS: 2,
  steps: [
    {
      says: {
        en: 'Node timeout 15 s. No client, yet {heartbeats} heartbeats a second, of {heartbeat} each.',
        zh: '节点超时 15 秒。没有客户端，每秒 {heartbeats} 次心跳，各 {heartbeat}。',
      },
      bet: {
        asks: {
          en: 'And at a timeout of 5 s?',
          zh: '超时改为 5 秒，心跳会有多少？',
        },
        options: [
          {
            says: { en: 'about as many', zh: '大致一样' },
            isTrue: { figure: 'heartbeats', atMost: TWICE },
          },
          {
            says: { en: 'about three times', zh: '大约三倍' },
            isTrue: { figure: 'heartbeats', atLeast: TWICE + 1, atMost: FOURFOLD },
          },
          {
            says: { en: 'over four times', zh: '超过四倍' },
            isTrue: { figure: 'heartbeats', atLeast: FOURFOLD + 1 },
          },
        ],
      },
      acts: [
        {
          says: { en: 'Set the timeout to 5 s', zh: '把超时设为 5 秒' },
          world: { config: { 'cluster-node-timeout': '5000' } },
          solves: true,
        },
      ],
    },
    {
      waitsS: 2,
      quickly: true,
      reveals: true,
      says: {
        en: 'Now {heartbeats} on average. Each node sends {gossip} a second before any client asks.',
        zh: '平均 {heartbeats} 次。客户端还没开口，每个节点每秒已发出 {gossip}。',
      },
    },
    {
      says: {
        en: 'A node pings whom it has not heard of for half the timeout, directly or by gossip.',
        zh: '半个超时没有谁的消息（直接的或 gossip 捎来的），节点就 PING 谁。',
      },
    },
    {
      says: {
        en: 'Gossip takes seconds to go round: within 7.5 s it spares most pings, within 2.5 s fewer.',
        zh: 'gossip 几秒才传遍：7.5 秒内能省下多数 PING，2.5 秒内省得少。',
      },
    },
    {
      again: [],
      world: { config: PATIENT },
      says: {
        en: 'Back to 15 s. A master will die, and 999 nodes have to learn of it.',
        zh: '回到 15 秒。一个主节点将死去，999 个节点都得知道。',
      },
      bet: {
        asks: {
          en: 'One calls it FAIL. When do all?',
          zh: '第一个节点判定 FAIL 之后，多久才全都判定？',
        },
        options: [
          {
            says: { en: 'within 0.1 s', zh: '0.1 秒以内' },
            isTrue: { figure: 'sinceFail', atMost: 99_999 },
          },
          {
            says: { en: 'in about a second', zh: '大约一秒' },
            isTrue: { figure: 'sinceFail', atLeast: 100_000, atMost: 3_000_000 },
          },
          {
            says: { en: 'in many seconds', zh: '好几秒' },
            isTrue: { figure: 'sinceFail', atLeast: 3_000_001 },
          },
        ],
      },
      acts: [{ says: { en: 'Kill A', zh: '杀死 A' }, does: ['kill A'], solves: true }],
    },
    {
      waits: { event: 'node.pfail' },
      quickly: true,
      says: {
        en: 'After {silence} the first node suspects A. Suspicions travel with the heartbeats.',
        zh: '{silence} 后，第一个节点怀疑 A。怀疑随心跳传开。',
      },
    },
    {
      waits: { event: 'node.fail' },
      says: {
        en: 'After {elapsed} one node knows of {quorum} masters that suspect A: that makes it FAIL.',
        zh: '{elapsed} 后，一个节点得知 {quorum} 个主节点怀疑 A：判定 FAIL。',
      },
    },
    {
      // All but the dead one and the first.
      waits: { event: 'node.fail', times: NODES - 2 },
      reveals: true,
      says: {
        en: 'FAIL is sent straight to every node: {sinceFail} later all know it, and stop serving (pale).',
        zh: 'FAIL 直接发给每个节点：{sinceFail} 后全都知道，并停止服务（变淡）。',
      },
    },
    {
      says: {
        en: 'The copy A/1 has heard it, too. It waits a moment, then asks 499 masters for their votes.',
        zh: '副本 A/1 也听到了。它稍等片刻，再向 499 个主节点请求投票。',
      },
    },
    {
      // Not the election itself: then only the winner knows, and all others are still pale.
      waits: { event: 'cluster.state', facts: { state: 'ok' }, times: NODES - 1 },
      quickly: true,
      says: {
        en: 'After {elapsed} A/1 is elected and all serve again. Agreeing was slow, telling all quick.',
        zh: '{elapsed} 后 A/1 当选，全部恢复服务。商定很慢，通知大家很快。',
      },
    },
  ],
  knows: {
    en: 'In a large cluster a third of the timeout costs far more than three times the heartbeats. Bad news is slow to be agreed on, and quick to spread.',
    zh: '在大集群里，超时缩到三分之一，心跳远远超过三倍。坏消息商定得慢，传开得快。',
  },
  goal: { event: 'failover.won' },
  idle: { not: { event: 'node.pfail' } },
};
