import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { both, action, CLIENTS_RECOVERED, kill } from '../figureSteps.ts';

const ONE_SUSPICION: Lesson = {
  name: 'one-suspicion',
  title: both('One broken link', '一条链路中断'),
  world: { replicas: 0 },
  opensAtS: 8,
  steps: [
    {
      shows: ['mesh'],
      text: both(
        'Each master exchanges heartbeats with the other two.',
        '每个主节点都与另外两个交换心跳。',
      ),
      ...action('Cut the link from A to B', '断开 A 与 B 的链路', 'cut A from B'),
    },
    {
      waits: { event: 'node.pfail', times: 2 },
      stopsAt: 'report',
      text: both(
        'A and B have marked each other PFAIL. Their heartbeats carry that report to C.',
        'A 和 B 互相把对方标记为 PFAIL。心跳把这个报告带给了 C。',
      ),
    },
    {
      waitsS: 10,
      text: both(
        'C reaches both, so no two masters suspect the same node. No node is marked FAIL.',
        'C 能连上双方，所以每个疑似故障都只有一个主节点报告，未过半数。没有节点被标记为 FAIL。',
      ),
    },
  ],
  goal: { not: { any: [{ event: 'node.fail' }, { event: 'client.failing' }] } },
};

const CLUSTER_ELECTION: Lesson = {
  name: 'cluster-election',
  title: both('A failover in a cluster', '集群中的故障转移'),
  world: {},
  opensAtS: 8,
  steps: [
    {
      shows: ['mesh'],
      text: both(
        'The cluster has three masters, each with one replica.',
        '集群有三个主节点，各带一个从节点。',
      ),
      ...kill('A'),
    },
    {
      waitsS: 0.1,
      text: both(
        'No node is told of the crash. Each waits {nodeTimeoutS} for a reply, and then marks A as PFAIL.',
        '没有节点会收到崩溃通知。各节点等待 {nodeTimeoutS} 仍无回复，就把 A 标记为 PFAIL。',
      ),
    },
    {
      waits: { event: 'node.pfail' },
      stopsAt: 'report',
      text: both(
        'A master that suspects A reports that in its next heartbeat.',
        '怀疑 A 的主节点在下一次心跳中报告这一点。',
      ),
    },
    {
      waits: { event: 'node.fail', times: 5 },
      stopsAt: 'fail',
      text: both(
        'A majority of the masters agrees that A has failed. The first node to know that broadcasts FAIL.',
        '过半数主节点认定 A 已故障。收齐报告的节点向所有节点广播 FAIL。',
      ),
    },
    {
      waits: { event: 'failover.started' },
      stopsAt: 'vote',
      text: both(
        'A/1 has waited briefly, and has asked for votes. B and C vote for it.',
        'A/1 稍等片刻后请求了投票。B 和 C 把票投给它。',
      ),
    },
    {
      shows: ['clients', 'opinions'],
      waits: CLIENTS_RECOVERED,
      text: both(
        'A/1 has won {electionVotes} votes and the slots of A. Writes resumed after {lastFailoverOutageS}.',
        'A/1 获得 {electionVotes} 票，接管了 A 的槽。写入在 {lastFailoverOutageS} 后恢复。',
      ),
    },
  ],
  goal: { event: 'failover.won', node: 'A/1' },
};

const SHORT_FREEZE: Lesson = {
  name: 'short-freeze',
  title: both('A master that is only busy', '只是繁忙的主节点'),
  world: {},
  opensAtS: 8,
  steps: [
    {
      shows: ['mesh'],
      text: both('cluster-node-timeout'),
      actions: ['500', '1000', '5000', '15000'].map((timeout) => ({
        text: both(timeout),
        world: { config: { 'cluster-node-timeout': timeout } },
        ...(timeout === '1000' && { solves: true }),
      })),
    },
    {
      text: both(
        'A is about to stop replying for 4 s, as it would during a slow command.',
        'A 即将停止响应 4 s，就像在执行一条慢命令。',
      ),
      ...action('Freeze A for 4 s', '让 A 卡住 4 s', 'pause A for 4 s'),
    },
    {
      waitsS: 0.1,
      text: both(
        'The other nodes cannot tell a busy master from a dead one. They wait {nodeTimeoutS}.',
        '其他节点分不清主节点是繁忙还是宕机，只能等待 {nodeTimeoutS}。',
      ),
    },
    {
      waits: {
        all: [
          { event: 'role.replica', node: 'A' },
          { metric: 'elapsedS', atLeast: 7 },
        ],
      },
      waitsS: 8,
      text: both(
        'A/1 was elected during the freeze. A has woken up, and has become its replica.',
        'A/1 在 A 卡住期间当选。A 恢复后成了它的从节点。',
      ),
      orElse: both(
        'A replied again before the timeout expired, and is still the master.',
        'A 在超时之前恢复了响应，仍然是主节点。',
      ),
    },
  ],
  goal: { metric: 'unnecessaryFailovers', atLeast: 1 },
};

const NO_MAJORITY: Lesson = {
  name: 'no-majority',
  title: both('Two of three masters fail', '三个主节点中有两个故障'),
  world: {},
  opensAtS: 8,
  steps: [
    {
      shows: ['clients', 'opinions'],
      text: both('A and B each have a replica that is in sync.', 'A 和 B 各有一个已同步的从节点。'),
      ...action('Kill A and B', '终止 A 和 B', 'kill A, B'),
    },
    {
      waitsS: 30,
      text: both(
        'After 30 s, no replica is elected, because C alone is not a majority. C rejects requests too.',
        '30 s 后仍没有从节点当选，因为单独一个 C 不构成多数。C 自己也拒绝请求。',
      ),
    },
  ],
  goal: { all: [{ metric: 'unavailableShards', atLeast: 3 }, { not: { event: 'node.fail' } }] },
};

export const ELECTIONS: readonly Lesson[] = [
  ONE_SUSPICION,
  CLUSTER_ELECTION,
  SHORT_FREEZE,
  NO_MAJORITY,
];
