import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import type { Claim } from '../../../model/protocol/claims/Claim.ts';
import { both, action, IS_OVERLOADED, QUIET, SALE, SETTLE_S } from '../figureSteps.ts';

const RAISE_RATE = action('Start the sale', '开始大促', SALE);
const KEEPS_UP: Claim = { metric: 'currentUnservedPercent', atMost: 0 };

const MORE_REQUESTS: Lesson = {
  name: 'more-requests',
  title: both('More requests than a server can handle', '请求超过了服务器的处理能力'),
  world: {
    masters: 1,
    replicas: 0,
    serverSize: 'small',
    workload: { ...QUIET, traffic: { keys: 'even' } },
  },
  opensAtS: 5,
  steps: [
    {
      shows: ['clients', 'load'],
      text: both(
        'The shop is quiet, and all its keys are equally popular.',
        '商店的流量不大，所有键的访问量都差不多。',
      ),
      ...RAISE_RATE,
    },
    {
      waits: IS_OVERLOADED,
      text: both(
        'A serves {commandsPerSecond} requests per second. The others time out while they wait.',
        'A 每秒完成 {commandsPerSecond} 个请求，其余请求在等待中超时。',
      ),
      actions: [
        {
          text: both('Repeat it with three masters', '用三个主节点再试一次'),
          world: { masters: 3 },
          commands: [SALE],
        },
      ],
    },
    {
      waitsS: SETTLE_S,
      text: both(
        'The masters share the keys and their requests, and no request times out.',
        '主节点分担了键和请求，没有请求超时。',
      ),
    },
  ],
  goal: KEEPS_UP,
};

const HOT_KEY: Lesson = {
  name: 'hot-key',
  title: both('One key gets most requests', '大部分请求访问同一个键'),
  world: { serverSize: 'small', workload: { ...QUIET, traffic: { keys: 'hot', hotPercent: 90 } } },
  opensAtS: 5,
  steps: [
    {
      shows: ['clients', 'load'],
      text: both('Most customers look at the same product.', '大多数顾客都在看同一件商品。'),
      ...RAISE_RATE,
    },
    {
      waits: IS_OVERLOADED,
      text: both(
        'The key’s master is overloaded, while the other nodes are nearly idle.',
        '这个键的主节点过载了，其他节点却几乎空闲。',
      ),
      ...action('Read from replicas too', '也在从节点上读取', 'set read-from both on the clients'),
    },
    {
      waitsS: SETTLE_S,
      text: both(
        'The master and its replica share the reads, and requests no longer time out.',
        '主节点和它的从节点分担了读取，请求不再超时。',
      ),
    },
  ],
  goal: KEEPS_UP,
};

const IS_REJECTING: Claim = { event: 'client.failing', facts: { error: 'OOM' } };

const FULL_MEMORY: Lesson = {
  name: 'full-memory',
  title: both('More data than a server can hold', '数据超过了服务器的容量'),
  world: {
    kind: 'replication',
    replicas: 0,
    serverSize: 'small',
    workload: { ratePerSecond: 20, readPercent: 0, valueBytes: 20_000, traffic: { keys: 'even' } },
  },
  opensAtS: 5,
  steps: [
    {
      shows: ['clients', 'load'],
      text: both('maxmemory-policy'),
      actions: ['noeviction', 'allkeys-lru', 'volatile-lru'].map((policy, at) => ({
        text: both(policy),
        world: { config: { 'maxmemory-policy': policy } },
        ...(at === 0 && { solves: true }),
      })),
    },
    {
      text: both(
        'The clients store pictures, without a TTL.',
        '客户端正在存入图片，没有设置 TTL。',
      ),
      ...action('Upload the catalogue', '上传全部商品图片', 'set rate 250 on the clients'),
    },
    {
      waits: IS_REJECTING,
      waitsS: 5,
      text: both(
        'A has no key that it may evict, so it rejects writes with OOM.',
        'A 没有可以淘汰的键，所以用 OOM 错误拒绝写入。',
      ),
      orElse: both(
        'A accepts every write, and has evicted {evictedKeys} keys to make room.',
        'A 接受了所有写入，并为此淘汰了 {evictedKeys} 个键。',
      ),
    },
  ],
  goal: IS_REJECTING,
};

export const OUTGROWING: readonly Lesson[] = [MORE_REQUESTS, HOT_KEY, FULL_MEMORY];
