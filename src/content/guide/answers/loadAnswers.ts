import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { both, IS_OVERLOADED, QUIET, SALE, SETTLE_S } from '../figureSteps.ts';
import { answerFigure, answerFigureWith, step } from './answerFigure.ts';

const EVICTION = answerFigureWith(
  'eviction',
  { label: both('maxmemory-policy'), values: ['noeviction', 'allkeys-lru'], initial: 'noeviction' },
  (policy) => ({
    world: {
      kind: 'replication',
      replicas: 0,
      serverSize: 'small',
      config: { 'maxmemory-policy': policy },
      workload: {
        ratePerSecond: 20,
        readPercent: 0,
        valueBytes: 20_000,
        traffic: { keys: 'even' },
      },
    },
    opensAtS: 5,
    shows: ['clients', 'load'],
    steps: [
      step(
        ['Room left', '尚有空间'],
        [
          'The clients store pictures, and A has room for more.',
          '客户端正在保存图片，A 还有空间。',
        ],
      ),
      step(
        ['Memory fills', '内存增长'],
        [
          'The clients write faster, and the memory fills up.',
          '客户端加快了写入，内存逐渐被占满。',
        ],
        {
          commands: ['set rate 250 on the clients'],
          waitsS: 1,
        },
      ),
      step(
        ['Full', '内存已满'],
        policy === 'noeviction'
          ? [
              'By default, Redis rejects writes with OOM, and evicts no key.',
              '默认情况下，Redis 以 OOM 错误拒绝写入，不淘汰任何键。',
            ]
          : [
              'With an eviction policy, Redis deletes keys to make room. A has evicted {evictedKeys} so far.',
              '配置了淘汰策略时，Redis 会删除键来腾出空间。A 已经淘汰了 {evictedKeys} 个。',
            ],
        { waitsS: 5 },
      ),
    ],
  }),
);

const HOT_KEY = answerFigure('hot-key', {
  world: {
    replicas: 0,
    serverSize: 'small',
    workload: { ...QUIET, traffic: { keys: 'hot', hotPercent: 90 } },
  },
  opensAtS: 5,
  shows: ['clients', 'load'],
  steps: [
    step(
      ['Quiet', '低负载'],
      ['Most requests are for the same key.', '大多数请求访问的是同一个键。'],
    ),
    step(
      ['More requests', '请求增多'],
      [
        'The traffic has grown, and almost all of it goes to one master.',
        '流量增大了，而且几乎全部落在一个主节点上。',
      ],
      {
        commands: [SALE],
        waitsS: 1.2,
      },
    ),
    step(
      ['Overload', '过载'],
      [
        'No. A key has only one master, which is overloaded while the rest of the cluster is nearly idle.',
        '不能。一个键只有一个主节点，它已经过载，集群的其余部分却几乎空闲。',
      ],
      { waits: IS_OVERLOADED },
    ),
  ],
});

const READ_FROM_REPLICAS = answerFigure('read-from-replicas', {
  world: {
    kind: 'replication',
    replicas: 1,
    serverSize: 'small',
    workload: { ...QUIET, traffic: { keys: 'even' } },
  },
  opensAtS: 3,
  shows: ['clients', 'load'],
  steps: [
    step(
      ['Quiet', '低负载'],
      ['The clients send every request to the master A.', '客户端把所有请求都发给主节点 A。'],
    ),
    step(
      ['Overload', '过载'],
      [
        'The reads have overloaded A, while A/1 is nearly idle.',
        '读请求让 A 过载了，A/1 却几乎空闲。',
      ],
      {
        commands: [SALE],
        waits: IS_OVERLOADED,
      },
    ),
    step(
      ['Shared reads', '分担读请求'],
      [
        'Yes, if stale reads are acceptable. The clients now read from both nodes, and no request times out.',
        '可以，前提是能接受读到旧数据。客户端现在从两个节点读取，不再有请求超时。',
      ],
      { commands: ['set read-from both on the clients'], waitsS: SETTLE_S + 1 },
    ),
  ],
});

const EXPIRY = answerFigure('expiry', {
  world: { kind: 'replication', replicas: 1, workload: { clients: 0 } },
  script: ['3 A> SET session Ada EX 3'],
  opensAtS: 4,
  shows: ['console', 'keys'],
  steps: [
    step(
      ['A key with a TTL', '带 TTL 的键'],
      [
        'Both nodes have a session that expires in 2 s.',
        '两个节点上都有一个会话，它将在 2 s 后过期。',
      ],
    ),
    step(
      ['Expired', '已过期'],
      [
        'A has deleted the expired key. A/1 is cut off, and still stores it.',
        'A 删除了过期的键。A/1 与 A 断开，仍然保存着它。',
      ],
      {
        commands: ['cut A from A/1'],
        waitsS: 2.5,
      },
    ),
    step(
      ['A read from A/1', '从 A/1 读取'],
      ['A/1 answers as if the key did not exist.', 'A/1 的回答就像这个键不存在一样。'],
      {
        commands: ['A/1> GET session'],
        waits: { reply: 'A/1', like: 'nil' },
      },
    ),
    step(
      ['Reconnected', '重新连接'],
      [
        'Only when its master replicates the deletion, as A has now done.',
        '要等主节点把删除操作复制过来。现在 A 已经这样做了。',
      ],
      { commands: ['heal'], waitsS: 3 },
    ),
  ],
});

export const LOAD_ANSWERS: readonly Figure[] = [EVICTION, HOT_KEY, READ_FROM_REPLICAS, EXPIRY];
