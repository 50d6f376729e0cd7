import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { both, CLIENTS_RECOVERED } from '../figureSteps.ts';
import { answerFigure, answerFigureWith, CRASH, step } from './answerFigure.ts';

const CLUSTER_FAILOVER = answerFigureWith(
  'cluster-failover',
  {
    label: both('cluster-node-timeout'),
    values: [2, 5, 15],
    initial: 2,
    nameOf: (seconds) => both(`${seconds} s`),
  },
  (timeoutS) => ({
    world: { config: { 'cluster-node-timeout': `${timeoutS * 1_000}` } },
    opensAtS: 8,
    shows: ['clients'],
    steps: [
      step(
        ['Healthy', '正常'],
        ['Each of the three masters has a replica.', '三个主节点各有一个从节点。'],
      ),
      step(
        CRASH,
        [
          'A has crashed. The other nodes wait {nodeTimeoutS} for a reply.',
          'A 宕机了。其他节点要等待回复 {nodeTimeoutS}。',
        ],
        {
          commands: ['kill A'],
          waitsS: timeoutS / 2,
        },
      ),
      step(
        ['Election', '选举'],
        [
          'A majority of the masters has marked A as FAIL, and A/1 requests their votes.',
          '多数主节点已把 A 标记为 FAIL，A/1 向它们请求投票。',
        ],
        {
          waits: { event: 'failover.started' },
        },
      ),
      step(
        ['A/1 takes over', 'A/1 接替'],
        [
          'The other masters detect the failure and elect a replica. Writes resumed after {lastFailoverOutageS}.',
          '其他主节点发现故障，并选举出一个从节点。写入在 {lastFailoverOutageS} 后恢复。',
        ],
        { waits: CLIENTS_RECOVERED },
      ),
    ],
  }),
);

const THREE_MASTERS = answerFigureWith(
  'three-masters',
  { label: both('Masters', '主节点数量'), values: [2, 3], initial: 2 },
  (masters) => ({
    world: { masters },
    opensAtS: 8,
    shows: ['mesh'],
    steps: [
      step(
        ['Healthy', '正常'],
        [
          `This cluster has ${masters} masters. Only masters vote.`,
          `这个集群有 ${masters} 个主节点。只有主节点可以投票。`,
        ],
      ),
      step(
        CRASH,
        ['A has crashed, and the first node suspects it.', 'A 宕机了，已经有节点开始怀疑它。'],
        {
          commands: ['kill A'],
          waits: { event: 'node.pfail' },
        },
      ),
      step(
        ['Ten seconds later', '十秒后'],
        masters === 2
          ? [
              'A failover needs a majority of the masters. B is only one of two, so A/1 is not elected.',
              '故障转移需要多数主节点同意。B 只是两个中的一个，所以 A/1 没有当选。',
            ]
          : [
              'A failover needs a majority of the masters. B and C are two of three, and have elected A/1.',
              '故障转移需要多数主节点同意。B 和 C 是三个中的两个，它们选出了 A/1。',
            ],
        { waitsS: 10 },
      ),
    ],
  }),
);

const CLUSTER_PRIORITY = answerFigure('cluster-priority', {
  world: { replicas: 2, workload: { clients: 3, ratePerSecond: 60, readPercent: 0 } },
  script: ['4 delay replication to A/2 by 3 s', '7 A/2> CONFIG SET replica-priority 1'],
  opensAtS: 8,
  shows: ['A', 'A/1', 'A/2', 'opinions'],
  steps: [
    step(
      ['A/2 lags', 'A/2 落后'],
      ['A/2 has the better priority, but it lags behind.', 'A/2 的优先级更高，但它的数据落后。'],
    ),
    step(
      CRASH,
      [
        'A has crashed. Its replicas will rank themselves by their data.',
        'A 宕机了。它的从节点将按各自的数据排名。',
      ],
      {
        commands: ['kill A'],
        waitsS: 0.5,
      },
    ),
    step(
      ['Election', '选举'],
      [
        'No. A/1 was elected because it had more data. Only Sentinel reads replica-priority.',
        '不会。A/1 当选是因为它的数据更新。只有哨兵才读取 replica-priority。',
      ],
      { waits: { all: [{ event: 'failover.won' }, { metric: 'elapsedS', atLeast: 5 }] } },
    ),
  ],
});

const FULL_COVERAGE = answerFigureWith(
  'full-coverage',
  { label: both('cluster-require-full-coverage'), values: ['yes', 'no'], initial: 'yes' },
  (value) => ({
    world: { config: { 'cluster-require-full-coverage': value } },
    opensAtS: 8,
    shows: ['clients'],
    steps: [
      step(
        ['Healthy', '正常'],
        ['Each shard serves a third of the slots.', '每个分片负责三分之一的槽。'],
      ),
      step(
        ['A shard fails', '一个分片故障'],
        [
          'A and its only replica have crashed. No node has detected that yet.',
          'A 和它唯一的从节点都宕机了。还没有节点发现这一点。',
        ],
        {
          commands: ['kill A, A/1'],
          waitsS: 1,
        },
      ),
      step(
        ['After the timeout', '超时之后'],
        value === 'yes'
          ? [
              'Yes. By default, B and C reject all requests too, because no node serves the slots of A.',
              '会。A 的槽没有节点负责，默认情况下 B 和 C 也会拒绝所有请求。',
            ]
          : [
              'Not with this value. The slots of A are unavailable, but B and C keep serving their own.',
              '这个取值下不会。A 的槽不可用，但 B 和 C 继续为各自的槽提供服务。',
            ],
        { waitsS: 5 },
      ),
    ],
  }),
);

const GOSSIP = answerFigure('gossip', {
  world: { masters: 3, replicas: 0, unjoined: true, workload: { clients: 0 } },
  script: ['1 B> CLUSTER MEET 10.0.0.3 7002'],
  opensAtS: 3,
  shows: ['mesh'],
  steps: [
    step(
      ['A is new', 'A 是新节点'],
      ['B and C know each other. A knows no other node.', 'B 和 C 互相认识。A 不认识任何节点。'],
    ),
    step(['MEET', 'MEET'], ['An operator tells A to meet B.', '运维人员让 A 与 B 握手。'], {
      commands: ['A> CLUSTER MEET 10.0.0.2 7001'],
      waitsS: 0.05,
      stopsAt: 'meet',
    }),
    step(
      ['Gossip', 'Gossip'],
      [
        'A heartbeat of B names a node that its receiver did not know.',
        'B 的心跳提到了一个接收方还不认识的节点。',
      ],
      {
        waitsS: 1,
        stopsAt: 'gossip',
      },
    ),
    step(
      ['All joined', '全部加入'],
      [
        'They gossip: each heartbeat names other nodes. A met only B, and now knows C too.',
        '靠 Gossip：每个心跳都会提到其他节点。A 只与 B 握过手，现在也认识了 C。',
      ],
      { waitsS: 3 },
    ),
  ],
});

export const ELECTION_ANSWERS: readonly Figure[] = [
  CLUSTER_FAILOVER,
  THREE_MASTERS,
  CLUSTER_PRIORITY,
  FULL_COVERAGE,
  GOSSIP,
];
