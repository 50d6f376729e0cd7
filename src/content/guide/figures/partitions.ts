import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { both, action } from '../figureSteps.ts';

const HEAL = action('Heal the partition', '恢复网络', 'heal');

const MINORITY_MASTER: Lesson = {
  name: 'minority-master',
  title: both('A master on the minority side', '处于少数派一侧的主节点'),
  world: { workload: { clients: 0 } },
  script: ['6 A> SET order:1045 open', '8 cut A from all'],
  opensAtS: 8.5,
  steps: [
    {
      shows: ['A', 'A/1', 'console', 'keys'],
      text: both(
        'For half a second, A has been cut off from the other five nodes, but not from you.',
        'A 与其他五个节点断开已有半秒，但你仍能连上它。',
      ),
      ...action('Record the payment', '记录付款', 'A> SET order:1045 paid'),
    },
    {
      waits: { reply: 'A', like: 'OK' },
      text: both(
        'A replies OK, because it has not detected the partition yet.',
        'A 返回了 OK，因为它还没有发现网络分区。',
      ),
    },
    {
      waits: { event: 'failover.won', node: 'A/1' },
      text: both(
        'A now rejects requests. The majority has elected A/1, which never received the payment.',
        'A 现在拒绝请求。多数派选出了 A/1，而它从未收到这笔付款。',
      ),
      ...HEAL,
    },
    {
      waits: {
        all: [
          { event: 'repl.loaded', node: 'A' },
          { metric: 'lostWrites', atLeast: 1 },
        ],
      },
      text: both(
        'A has become a replica of A/1, and has discarded its own data. The order is open again.',
        'A 成为 A/1 的从节点，丢弃了自己的数据。订单又回到了未付款状态。',
      ),
    },
  ],
  goal: { metric: 'lostWrites', atLeast: 1, atMost: 1 },
};

const SENTINEL_SPLIT: Lesson = {
  name: 'sentinel-split',
  title: both('Split brain with Sentinel', '哨兵模式下的脑裂'),
  world: {
    kind: 'sentinel',
    replicas: 1,
    config: { 'min-replicas-max-lag': '3' },
    workload: { clients: 2, ratePerSecond: 20, fixedAddress: true },
  },
  opensAtS: 8,
  steps: [
    {
      shows: ['A', 'A/1', 'clients', 'writes'],
      text: both('min-replicas-to-write'),
      actions: ['0', '1'].map((count) => ({
        text: both(count),
        world: { config: { 'min-replicas-to-write': count } },
      })),
    },
    {
      text: both(
        'These clients reach only A. The three Sentinels are not drawn.',
        '这些客户端只能连上 A。图中没有画出三个哨兵。',
      ),
      ...action('Partition A', '隔离 A', 'cut A from all'),
    },
    {
      waitsS: 20,
      text: both(
        'After 20 s there are two masters. The Sentinels have promoted A/1, but they cannot tell A.',
        '20 s 后出现了两个主节点。哨兵已提升 A/1，却无法通知 A。',
      ),
      ...HEAL,
    },
    {
      waits: {
        all: [
          { event: 'repl.loaded', node: 'A' },
          { metric: 'lostWrites', atLeast: 1 },
        ],
      },
      text: both(
        'A Sentinel has made A a replica. {lostWrites} acknowledged writes are lost.',
        '哨兵把 A 改成了从节点。{lostWrites} 次已确认的写入丢失。',
      ),
    },
  ],
  goal: { metric: 'lostWrites', atLeast: 200 },
};

const FULL_COVERAGE: Lesson = {
  name: 'full-coverage',
  title: both('A whole shard is unreachable', '整个分片不可达'),
  world: {},
  opensAtS: 8,
  steps: [
    {
      shows: ['slots', 'opinions'],
      text: both('cluster-require-full-coverage'),
      actions: ['yes', 'no'].map((value) => ({
        text: both(value),
        world: { config: { 'cluster-require-full-coverage': value } },
      })),
    },
    {
      text: both(
        'A and its only replica run in the same rack.',
        'A 和它唯一的从节点在同一个机架上。',
      ),
      ...action('Partition that rack', '隔离这个机架', 'cut A, A/1 from all and clients'),
    },
    {
      waits: {
        all: [
          { metric: 'unavailableShards', atLeast: 3 },
          { metric: 'elapsedS', atLeast: 5 },
        ],
      },
      waitsS: 6,
      text: both(
        'No replica can take over the slots of A, so the majority side stops serving all slots.',
        '没有从节点能接管 A 的槽，于是多数派一侧的所有槽也都停止服务。',
      ),
      orElse: both(
        'The slots of A are unavailable, but B and C keep serving their own.',
        'A 的槽不可用，但 B 和 C 的槽仍可正常访问。',
      ),
    },
  ],
  goal: { event: 'cluster.state', node: 'B', facts: { state: 'fail' } },
};

export const PARTITIONS: readonly Lesson[] = [MINORITY_MASTER, SENTINEL_SPLIT, FULL_COVERAGE];
