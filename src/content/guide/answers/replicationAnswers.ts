import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { both, logged } from '../figureSteps.ts';
import { answerFigure, answerFigureWith, CRASH, step, type AnswerScene } from './answerFigure.ts';

const PAIR = { kind: 'replication', replicas: 1 } as const;
const TYPED = { ...PAIR, workload: { clients: 0 } } as const;
const WRITING = { clients: 2, ratePerSecond: 50, readPercent: 0 } as const;
const IN_SYNC = { metric: 'replicasInSync', atLeast: 1 } as const;
const DELAY = both('Replication delay', '复制延迟');

const CONSISTENCY = answerFigureWith(
  'consistency',
  { label: DELAY, values: [100, 250, 500, 1_000], initial: 500, nameOf: (ms) => both(`${ms} ms`) },
  (delayMs) => ({
    world: { kind: 'sentinel', replicas: 1, workload: WRITING },
    script: [`5 delay replication by ${delayMs} ms`],
    opensAtS: 8,
    shows: ['A', 'A/1', 'lag'],
    steps: [
      step(
        ['Writes wait', '写入等待复制'],
        [
          'A replies OK at once. The squares are writes that A/1 does not have yet.',
          'A 立即返回 OK。方块是 A/1 还没有收到的写入。',
        ],
      ),
      step(CRASH, ['A has crashed before it could send them.', 'A 还没来得及发送它们就宕机了。'], {
        commands: ['kill A'],
        waitsS: 0.3,
      }),
      step(
        ['A/1 takes over', 'A/1 接替'],
        [
          'Yes. A replied OK to {lostWrites} writes, and crashed before A/1 had them.',
          '会。A 对 {lostWrites} 次写入返回了 OK，却在 A/1 收到它们之前宕机了。',
        ],
        { waits: logged('+switch-master') },
      ),
    ],
  }),
);

const MASTER_CRASH = answerFigure('master-crash', {
  world: { ...PAIR, workload: WRITING },
  opensAtS: 8,
  shows: ['clients', 'lag'],
  steps: [
    step(
      ['Replication', '主从复制'],
      [
        'The clients write to A, and A/1 has a copy. There is no Sentinel.',
        '客户端向 A 写入，A/1 复制这些数据。这里没有哨兵。',
      ],
    ),
    step(CRASH, ['A has crashed, and the writes fail.', 'A 宕机了，写入开始失败。'], {
      commands: ['kill A'],
      waitsS: 1,
    }),
    step(
      ['A minute later', '一分钟后'],
      [
        'No. A minute later, A/1 is still a replica. Automatic failover needs Sentinel or Cluster.',
        '不会。一分钟后 A/1 仍是从节点。自动故障转移需要哨兵或集群。',
      ],
      { waitsS: 60 },
    ),
  ],
});

const REPLICATION_LAG = answerFigureWith(
  'replication-lag',
  { label: DELAY, values: [0.5, 3], initial: 3, nameOf: (seconds) => both(`${seconds} s`) },
  (delayS) => ({
    world: TYPED,
    script: ['3 A> SET stock 9', `5 delay replication by ${delayS} s`],
    opensAtS: 6,
    shows: ['console', 'keys', 'lag'],
    steps: [
      step(['In sync', '已同步'], ['Both nodes have a stock of 9.', '两个节点上的库存都是 9。']),
      step(
        ['A write to A', '向 A 写入'],
        [
          'A has replied OK to the new value, without waiting for A/1.',
          'A 对新值返回了 OK，并没有等待 A/1。',
        ],
        { commands: ['A> SET stock 8'], waitsS: 0.1 },
      ),
      step(
        ['One second later', '一秒后'],
        delayS > 1
          ? ['The write has not reached A/1 yet.', '这次写入还没有到达 A/1。']
          : ['The write has reached A/1.', '这次写入已经到达 A/1。'],
        { waitsS: 1 },
      ),
      step(
        ['A read from A/1', '从 A/1 读取'],
        delayS > 1
          ? [
              'Replication is asynchronous. A/1 returned the old 9, because the read arrived before the write.',
              '复制是异步的。读请求比写入先到，所以 A/1 返回了旧值 9。',
            ]
          : [
              'A read is stale only while the replica lags. The write arrived first, so A/1 returned 8.',
              '只有从节点落后时才会读到旧值。这次写入先到，所以 A/1 返回了 8。',
            ],
        { commands: ['A/1> GET stock'], waitsS: 0.01 },
      ),
    ],
  }),
);

const EMPTY_MASTER = answerFigureWith(
  'empty-master',
  {
    label: both('Persistence', '持久化'),
    values: ['no', 'yes'],
    initial: 'no',
    nameOf: (appendonly) => (appendonly === 'yes' ? both('AOF') : both('none', '关闭')),
  },
  (appendonly) => ({
    world: { ...TYPED, config: { save: '', appendonly } },
    script: ['7 A> SET order:1 paid', '8 A> SET order:2 paid', '9 A> SET order:3 paid'],
    opensAtS: 10,
    shows: ['keys', 'lag'],
    steps: [
      step(
        ['In sync', '已同步'],
        ['Both nodes have all three orders.', '两个节点都有全部三笔订单。'],
      ),
      step(
        CRASH,
        ['A has crashed, and A/1 still has the orders.', 'A 宕机了，A/1 上的订单还在。'],
        {
          commands: ['kill A'],
          waitsS: 0.2,
        },
      ),
      step(
        ['A restarts', 'A 重启'],
        appendonly === 'yes'
          ? [
              'A has restarted as the master, and has loaded its AOF.',
              'A 重启后仍是主节点，并且加载了 AOF。',
            ]
          : [
              'A has restarted as the master, with no data.',
              'A 重启后仍是主节点，但没有任何数据。',
            ],
        { commands: ['restart A'], waitsS: 0.1 },
      ),
      step(
        ['A/1 syncs', 'A/1 同步'],
        appendonly === 'yes'
          ? [
              'No. A/1 copies whatever A has, so the orders survived only because of the AOF.',
              '不可以。A 有什么，A/1 就复制什么，订单能保住全靠 AOF。',
            ]
          : [
              'No. A came back empty, and the full sync erased A/1 too. All {lostWrites} orders are lost.',
              '不可以。A 重启后是空的，全量同步又清空了 A/1，{lostWrites} 笔订单全部丢失。',
            ],
        { waits: { all: [{ event: 'repl.loaded' }, IN_SYNC] } },
      ),
    ],
  }),
);

/** A replica is about to start with no data, and the link is slow enough to watch its full sync. */
const NEW_REPLICA: Omit<AnswerScene, 'steps'> = {
  world: {
    ...PAIR,
    config: { 'enable-debug-command': 'yes', 'repl-diskless-sync': 'no', rdbcompression: 'no' },
    network: { bandwidthBps: 16_000_000 },
    workload: { ...WRITING, ratePerSecond: 10 },
  },
  script: ['2 stop A/1', '3 A> DEBUG POPULATE 16000  item 200'],
  opensAtS: 5,
  shows: ['lag'],
};
const START_REPLICA = { commands: ['restart A/1 without files'], waitsS: 1.2 };

const HOW_REPLICATION_WORKS = answerFigure('how-replication-works', {
  ...NEW_REPLICA,
  steps: [
    step(
      ['One server', '一台服务器'],
      [
        'A has the data. Its replica A/1 is about to start empty.',
        '数据在 A 上。它的从节点 A/1 即将启动，里面没有数据。',
      ],
    ),
    step(
      ['Full sync', '全量同步'],
      ['A sends a snapshot of all its data to A/1.', 'A 把全部数据的快照发送给 A/1。'],
      START_REPLICA,
    ),
    step(['Loaded', '加载完成'], ['A/1 has loaded the snapshot.', 'A/1 已加载快照。'], {
      waits: { event: 'repl.loaded' },
    }),
    step(
      ['Stream', '命令传播'],
      [
        'A replica gets one snapshot, and then each write as a stream, which the master does not wait for.',
        '从节点先收到一份快照，之后逐条收到写命令，而主节点不会等待它。',
      ],
      { waitsS: 2 },
    ),
  ],
});

const PERIODIC_SYNC = answerFigure('periodic-sync', {
  ...NEW_REPLICA,
  steps: [
    step(
      ['Start', '启动'],
      ['A new replica, A/1, is about to connect to A.', '新的从节点 A/1 即将连接 A。'],
    ),
    step(
      ['Full sync', '全量同步'],
      ['A/1 has no data, so it needs a full sync.', 'A/1 没有数据，所以需要全量同步。'],
      START_REPLICA,
    ),
    step(
      ['Stream', '命令传播'],
      ['A/1 is in sync, and receives each new write.', 'A/1 已同步，之后逐条接收新的写入。'],
      {
        waits: { all: [{ event: 'repl.loaded' }, IN_SYNC] },
      },
    ),
    step(
      ['Two minutes later', '两分钟后'],
      [
        'No. In two more minutes, A/1 has received only new writes, and no further full sync.',
        '不会。又过了两分钟，A/1 只收到了新的写入，没有再次全量同步。',
      ],
      { waitsS: 120 },
    ),
  ],
});

/** The link is down for some seconds, in each of which the clients write about 8 kB. */
function disconnection(
  backlog: string,
  downS: number,
  answer: readonly [string, string],
): AnswerScene {
  return {
    world: {
      ...PAIR,
      config: {
        'repl-backlog-size': backlog,
        'repl-timeout': '3',
        'repl-ping-replica-period': '1',
        rdbcompression: 'no',
      },
      network: { bandwidthBps: 800_000 },
      workload: { clients: 1, ratePerSecond: 8, readPercent: 0, valueBytes: 1_000 },
    },
    opensAtS: 6,
    shows: ['backlog'],
    steps: [
      step(
        ['In sync', '已同步'],
        [
          'Each square is a write. A keeps the newest ones in its backlog.',
          '每个方块是一次写入。A 把最新的写入保存在积压缓冲区中。',
        ],
      ),
      step(
        ['Link down', '链路断开'],
        [
          `The link has been down for ${downS} s, and A/1 has missed these writes.`,
          `链路已断开 ${downS} s，A/1 错过了这段时间的写入。`,
        ],
        { commands: ['cut A from A/1'], waitsS: downS },
      ),
      step(['Reconnected', '重新连接'], answer, {
        commands: ['heal'],
        waits: { all: [{ any: [{ event: 'repl.continue' }, { event: 'repl.loaded' }] }, IN_SYNC] },
      }),
    ],
  };
}

const PSYNC = answerFigureWith(
  'psync',
  {
    label: both('Disconnection', '断开时长'),
    values: [5, 20],
    initial: 5,
    nameOf: (seconds) => both(`${seconds} s`),
  },
  (downS) =>
    disconnection(
      '96kb',
      downS,
      downS === 5
        ? [
            'No. The missed writes were still in the backlog, so A sent only those {partialResyncBytes}.',
            '不一定。错过的写入还在积压缓冲区中，所以 A 只补发了这 {partialResyncBytes}。',
          ]
        : [
            'Only if the missed writes have left the backlog, as these had. A sent all its data again.',
            '错过的写入已不在积压缓冲区中时才需要。这次 A 重新发送了全部数据。',
          ],
    ),
);

const BACKLOG = answerFigureWith(
  'backlog-and-buffer',
  { label: both('repl-backlog-size'), values: ['16kb', '1mb'], initial: '16kb' },
  (size) =>
    disconnection(
      size,
      5,
      size === '1mb'
        ? [
            'It lets a replica resume. This one still had the missed writes, so A sent only those.',
            '它让从节点可以续传。这次错过的写入都还在，所以 A 只补发了它们。',
          ]
        : [
            'It lets a replica resume. This one was too small for the missed writes, so A/1 needed a full sync.',
            '它让从节点可以续传。这次它装不下错过的写入，A/1 只好全量同步。',
          ],
    ),
);

export const REPLICATION_ANSWERS: readonly Figure[] = [
  CONSISTENCY,
  MASTER_CRASH,
  REPLICATION_LAG,
  EMPTY_MASTER,
  HOW_REPLICATION_WORKS,
  PERIODIC_SYNC,
  PSYNC,
  BACKLOG,
];
