import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { both, action, CLIENTS_RECOVERED, send } from '../figureSteps.ts';

const PLANNED_STOP: Lesson = {
  name: 'planned-stop',
  title: both('A graceful shutdown of a master', '主节点的正常关闭'),
  world: {},
  opensAtS: 8,
  steps: [
    {
      shows: ['A', 'A/1', 'clients', 'lag'],
      text: both(
        'A is one of three masters in a cluster, and its machine needs maintenance.',
        'A 是集群的三个主节点之一，它所在的机器需要维护。',
      ),
      ...action('Shut down A', '关闭 A', 'shut down A'),
    },
    {
      waits: { event: 'client.failing' },
      text: both(
        'A has exited, but it did not hand over its slots. The cluster waits for its timeout.',
        'A 已退出，但没有交出它的槽。集群只能等待超时。',
      ),
    },
    {
      waits: CLIENTS_RECOVERED,
      text: both(
        'A/1 is elected. No write is lost, but writes failed for {lastFailoverOutageS}.',
        'A/1 当选。没有写入丢失，但写入中断了 {lastFailoverOutageS}。',
      ),
    },
  ],
  goal: {
    all: [
      { metric: 'lostWrites', atMost: 0 },
      { metric: 'lastFailoverOutageS', atLeast: 2 },
    ],
  },
};

const MANUAL_FAILOVER: Lesson = {
  name: 'manual-failover',
  title: both('A manual failover first', '先做手动故障转移'),
  world: {},
  opensAtS: 8,
  steps: [
    {
      shows: ['A', 'A/1', 'clients', 'lag'],
      text: both(
        'This time, the operator first asks A/1 to take over.',
        '这一次，运维人员先让 A/1 接管。',
      ),
      ...send('A/1', 'CLUSTER FAILOVER'),
    },
    {
      waitsS: 2,
      text: both(
        'A paused its writes until A/1 had caught up and was elected. A is now a replica.',
        'A 暂停写入，直到 A/1 追平并当选。A 现在是从节点。',
      ),
      ...action('Shut down A', '关闭 A', 'shut down A'),
    },
    {
      waitsS: 5,
      text: both(
        'A has stopped. No request failed, and no write is lost.',
        'A 已停止。没有请求失败，也没有写入丢失。',
      ),
    },
  ],
  goal: {
    all: [
      { event: 'failover.won', node: 'A/1' },
      { metric: 'lostWrites', atMost: 0 },
      { not: { event: 'client.failing' } },
    ],
  },
};

const ROLLING_RESTART: Lesson = {
  name: 'rolling-restart',
  title: both('A rolling restart', '滚动重启'),
  world: {
    supervisor: 'kubernetes',
    readiness: 'sync every 2 s',
    'pod-start': '6 s',
    workload: { clients: 4, ratePerSecond: 60 },
  },
  opensAtS: 8,
  steps: [
    {
      shows: ['clients', 'lag'],
      text: both('Before a master stops', '主节点停止之前'),
      actions: [
        { text: both('nothing', '不处理'), script: ['8.1 rolling restart'] },
        { text: both('fail over', '先故障转移'), script: ['8.1 rolling restart with failover'] },
      ],
    },
    {
      text: both(
        'Kubernetes will replace the six pods one at a time. Each needs 6 s to start.',
        'Kubernetes 将逐个替换六个 Pod，每个需要 6 s 启动。',
      ),
      ...action('Start the rollout', '开始滚动重启'),
    },
    {
      waitsS: 1,
      text: both(
        'Kubernetes stops a pod, starts its successor, and waits until that one is ready.',
        'Kubernetes 停止一个 Pod，启动新的 Pod，并等待它就绪。',
      ),
    },
    {
      waits: { all: [{ event: 'rollout.done' }, { not: { event: 'client.failing' } }] },
      waitsS: 58,
      text: both(
        'Every pod is replaced, and no request failed.',
        '所有 Pod 都已替换，没有请求失败。',
      ),
      orElse: both(
        'Every pod is replaced. Each master caused an outage, of up to {longestOutageS}.',
        '所有 Pod 都已替换。每个主节点都造成了一次中断，最长 {longestOutageS}。',
      ),
    },
  ],
  goal: {
    all: [{ event: 'rollout.done' }, { metric: 'completedFailovers', atLeast: 3, atMost: 3 }],
  },
};

const ORDERS = ['3 A> SET order:1040 paid', '4 A> SET order:1041 paid'];

const UPGRADE_ORDER: Lesson = {
  name: 'upgrade-order',
  title: both('Which node to upgrade first', '先升级哪个节点'),
  world: {
    kind: 'replication',
    replicas: 1,
    config: { appendonly: 'yes' },
    workload: { clients: 0 },
  },
  opensAtS: 8,
  steps: [
    {
      shows: ['keys', 'lag', 'version'],
      text: both('Upgrade first', '先升级'),
      actions: [
        { text: both('the master', '主节点'), script: [...ORDERS, '8.1 restart A as redis-8.8'] },
        {
          text: both('the replica', '从节点'),
          script: [...ORDERS, '8.1 restart A/1 as redis-8.8'],
        },
      ],
    },
    {
      text: both(
        'Both nodes run Redis 7.0 with an AOF.',
        '两个节点都运行 Redis 7.0，并开启了 AOF。',
      ),
      ...action('Upgrade to Redis 8.8', '升级到 Redis 8.8'),
    },
    {
      waits: { event: 'repl.failed', node: 'A/1', facts: { reason: 'snapshotUnreadable' } },
      waitsS: 4,
      text: both(
        'A/1 discarded its data for a full sync, and then could not read the newer snapshot.',
        'A/1 为全量同步清空了数据，随后却读不了新格式的快照。',
      ),
      orElse: both(
        'The upgraded replica has read the older snapshot, and is in sync.',
        '升级后的从节点读取了旧格式的快照，已完成同步。',
      ),
    },
  ],
  goal: { metric: 'replicasInSync', atMost: 0 },
};

export const RESTARTS: readonly Lesson[] = [
  PLANNED_STOP,
  MANUAL_FAILOVER,
  ROLLING_RESTART,
  UPGRADE_ORDER,
];
