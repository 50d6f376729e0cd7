import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { both, CLIENTS_RECOVERED, logged } from '../figureSteps.ts';
import { answerFigure, answerFigureWith, CRASH, step } from './answerFigure.ts';

const MONITORED = { kind: 'sentinel', replicas: 1 } as const;

const WHAT_IS_SENTINEL = answerFigure('what-is-sentinel', {
  world: MONITORED,
  opensAtS: 8,
  shows: ['clients', 'opinions'],
  steps: [
    step(
      ['Healthy', '正常'],
      [
        'The clients write to A, which three Sentinels monitor.',
        '客户端向 A 写入，三个哨兵监控着它。',
      ],
    ),
    step(
      CRASH,
      ['A has crashed. Each Sentinel waits for its timeout.', 'A 宕机了。每个哨兵都在等待超时。'],
      {
        commands: ['kill A'],
        waitsS: 1,
      },
    ),
    step(
      ['Election', '选举'],
      [
        'The Sentinels agree that A is down, and have elected a leader.',
        '哨兵一致认为 A 已下线，并选出了领导者。',
      ],
      {
        waits: logged('+elected-leader'),
      },
    ),
    step(
      ['A/1 takes over', 'A/1 接替'],
      [
        'It promotes a replica, and gives the clients its address. Writes resumed after {lastFailoverOutageS}.',
        '它会提升一个从节点，并把新地址告诉客户端。写入在 {lastFailoverOutageS} 后恢复。',
      ],
      { waits: CLIENTS_RECOVERED },
    ),
  ],
});

const REPLICA_SELECTION = answerFigureWith(
  'replica-selection',
  {
    label: both('replica-priority of A/1', 'A/1 的 replica-priority'),
    values: [100, 10],
    initial: 100,
  },
  (priority) => ({
    world: {
      ...MONITORED,
      replicas: 2,
      workload: { clients: 2, ratePerSecond: 20, readPercent: 0 },
    },
    script: [`3 A/1> CONFIG SET replica-priority ${priority}`, '6 delay replication to A/1 by 1 s'],
    opensAtS: 8,
    shows: ['A', 'A/1', 'A/2', 'lag'],
    steps: [
      step(
        ['A/1 lags', 'A/1 落后'],
        [
          'A/1 lags behind. A/2 is in sync, and has the default priority of 100.',
          'A/1 落后于主节点。A/2 保持同步，优先级是默认的 100。',
        ],
      ),
      step(
        CRASH,
        [
          'A has crashed, and the Sentinels must choose a replica.',
          'A 宕机了，哨兵必须挑选一个从节点。',
        ],
        {
          commands: ['kill A'],
          waitsS: 0.5,
        },
      ),
      step(
        ['Promotion', '提升'],
        priority === 100
          ? [
              'It compares the priorities, and then the data. The priorities are equal, so A/2 wins with more data.',
              '先比较优先级，再比较数据。优先级相同，所以数据更新的 A/2 胜出。',
            ]
          : [
              'The lowest priority number wins. Sentinel chose A/1 although it lagged, and {lostWrites} writes are lost.',
              '优先级数值最小的胜出。哨兵选择了落后的 A/1，{lostWrites} 次写入丢失。',
            ],
        { waits: { all: [logged('+switch-master'), { metric: 'elapsedS', atLeast: 6 }] } },
      ),
    ],
  }),
);

const MASTER_DISCOVERY = answerFigureWith(
  'master-discovery',
  {
    label: both('The clients know', '客户端配置的是'),
    values: ['sentinels', 'fixed'],
    initial: 'sentinels',
    nameOf: (known) =>
      known === 'fixed'
        ? both('only A’s address', 'A 的地址')
        : both('the Sentinels', '哨兵的地址'),
  },
  (known) => ({
    world: { ...MONITORED, workload: known === 'fixed' ? { fixedAddress: true } : {} },
    opensAtS: 8,
    shows: ['clients'],
    steps: [
      step(
        ['Healthy', '正常'],
        [
          'The clients connect straight to A. Sentinel is not a proxy.',
          '客户端直接连接 A。哨兵不是代理。',
        ],
      ),
      step(
        CRASH,
        [
          'A has crashed, and the clients have lost their connections.',
          'A 宕机了，客户端的连接断开。',
        ],
        {
          commands: ['kill A'],
          waitsS: 1,
        },
      ),
      step(
        ['After the failover', '故障转移之后'],
        known === 'fixed'
          ? [
              'They must ask a Sentinel. These clients keep trying A, although A/1 is now the master.',
              '必须询问哨兵。这些客户端仍在尝试连接 A，尽管主节点已经是 A/1。',
            ]
          : [
              'They ask a Sentinel for the master’s address when they reconnect, and now write to A/1.',
              '它们重连时会向哨兵询问主节点的地址，现在已经改为向 A/1 写入。',
            ],
        { waitsS: 6 },
      ),
    ],
  }),
);

const OLD_MASTER = answerFigure('old-master', {
  world: { ...MONITORED, workload: { clients: 2, ratePerSecond: 20 } },
  script: ['8 kill A'],
  opensAtS: 14,
  shows: ['A', 'A/1', 'lag'],
  steps: [
    step(
      ['After a failover', '故障转移之后'],
      ['A crashed, and the Sentinels promoted A/1.', 'A 宕机之后，哨兵提升了 A/1。'],
    ),
    step(
      ['A restarts', 'A 重启'],
      [
        'A starts as a master, because it knows nothing of the failover.',
        'A 以主节点身份启动，因为它不知道发生过故障转移。',
      ],
      {
        commands: ['restart A'],
        waitsS: 1,
      },
    ),
    step(
      ['A becomes a replica', 'A 成为从节点'],
      [
        'It becomes a replica. A Sentinel has told A to copy A/1, which stays the master.',
        '它会成为从节点。哨兵让 A 从 A/1 复制数据，A/1 继续担任主节点。',
      ],
      {
        waits: {
          all: [
            { event: 'repl.loaded', node: 'A' },
            { metric: 'replicasInSync', atLeast: 1 },
          ],
        },
      },
    ),
  ],
});

export const SENTINEL_ANSWERS: readonly Figure[] = [
  WHAT_IS_SENTINEL,
  REPLICA_SELECTION,
  MASTER_DISCOVERY,
  OLD_MASTER,
];
